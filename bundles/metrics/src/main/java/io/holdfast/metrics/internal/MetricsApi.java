package io.holdfast.metrics.internal;

import io.holdfast.model.GoDuration;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.tracker.PinTracker;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code GET /metrics}: asks every source there is, when somebody asks it. A source that fails costs its own figures only. */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.observations.metrics",
        property = {Parts.VARIANT + "=prometheus", Parts.SLOT + "=metrics", "service.ranking:Integer=100"})
public final class MetricsApi implements Api {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsApi.class);
    private static final String TEXT = "text/plain; charset=utf-8";

    private final List<MetricSource> sources = new CopyOnWriteArrayList<>();
    private final List<MetricSource> own;
    private final TroubleCount trouble;
    private final Set<String> complained = ConcurrentHashMap.newKeySet();
    private volatile Host host;

    @Activate
    public MetricsApi(@Reference Parts parts, @Reference Node node, MetricsConfig config) {
        this.trouble = new TroubleCount(parts.part(PinTracker.class), interval(config));
        this.own = List.of(new JvmFigures(), new ProcessFigures(), new PartFigures(parts, node.id()), trouble, sink -> {
            Host h = host;
            if (h != null) {
                HostFigures.collect(h, sink);
            }
        });
    }

    private static Duration interval(MetricsConfig config) {
        String text = config.reporting__interval();
        try {
            Duration interval = GoDuration.parse(text);
            if (!interval.isNegative() && !interval.isZero()) {
                return interval;
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("reporting_interval: '" + text + "': expected a duration such as 30s", e);
        }
        throw new IllegalArgumentException("reporting_interval: '" + text + "': expected more than 0s");
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addSource(MetricSource source) {
        sources.add(source);
    }

    void removeSource(MetricSource source) {
        sources.remove(source);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addHost(Host added) {
        host = added;
    }

    void removeHost(Host removed) {
        if (host == removed) {
            host = null;
        }
    }

    @Modified
    void modified(MetricsConfig config) {
        try {
            trouble.interval(interval(config));
        } catch (IllegalArgumentException e) {
            LOG.error("the metrics stay as they were: {}", e.getMessage());
        }
    }

    @Deactivate
    void stop() {
        trouble.stop();
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        if (!request.getRequestURI().equals("/metrics")) {
            return Answer.send(response, HttpServletResponse.SC_NOT_FOUND, TEXT, "404 not found: expected /metrics\n".getBytes(StandardCharsets.US_ASCII));
        }
        if (!request.getMethod().equals("GET")) {
            response.setHeader("Allow", "GET");
            return Answer.send(response, HttpServletResponse.SC_METHOD_NOT_ALLOWED, TEXT, "405 expected GET\n".getBytes(StandardCharsets.US_ASCII));
        }
        return refresh().thenCompose(done -> Answer.send(response, HttpServletResponse.SC_OK, TextSink.CONTENT_TYPE, collect()));
    }

    /** A source that fails or is late reports its previous figures. */
    private CompletableFuture<?> refresh() {
        return CompletableFuture.allOf(sources.stream()
                .map(source -> CompletableFuture.completedFuture(source).thenCompose(each -> each.refresh().thenApply(done -> true)))
                .toArray(CompletableFuture[]::new)).orTimeout(1, TimeUnit.SECONDS).exceptionally(e -> null);
    }

    private byte[] collect() {
        TextSink sink = new TextSink();
        own.forEach(source -> collect(source, sink));
        sources.forEach(source -> collect(source, sink));
        return sink.bytes();
    }

    private void collect(MetricSource source, TextSink sink) {
        try {
            source.collect(sink);
        } catch (RuntimeException e) {
            // once for each source: it will be asked again in some seconds
            if (complained.add(source.getClass().getName())) {
                LOG.warn("{} could not tell its figures", source.getClass().getName(), e);
            }
        }
    }
}
