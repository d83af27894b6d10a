package io.holdfast.api.proxy.internal;

import io.holdfast.api.engine.ApiEngine;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.proxy.internal.command.CommandRunner;
import io.holdfast.api.proxy.internal.command.KuboCommand;
import io.holdfast.api.proxy.internal.command.KuboRequest;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Unfinished;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kubo's RPC API in front of a kubo. Commands that concern pins, added content and the repository act on the whole cluster; all others are
 * passed on. Source: IPFS Cluster 1.1.6, api/ipfsproxy.
 */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.api.ipfsproxy",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = {Parts.VARIANT + "=proxy", Parts.SLOT + "=" + ProxyApi.SLOT, "service.ranking:Integer=100"})
public final class ProxyApi implements Api {
    static final String SLOT = "proxy";
    private static final Set<String> METHODS = Set.of("POST", "GET", "PUT");
    private static final Logger LOG = LoggerFactory.getLogger(ProxyApi.class);

    private final ApiEngine engine;
    private final Cluster cluster;
    private final CommandRunner commands;
    private final KuboNode node;
    private final KuboHeaders headers;
    private volatile ProxySettings settings;

    @Activate
    public ProxyApi(ProxyConfig config, @Reference Cluster cluster, @Reference Node node, @Reference Parts parts) throws IOException {
        this(ProxySettings.of(config), cluster, node, parts);
    }

    ProxyApi(ProxySettings settings, Cluster cluster, Node self, Parts parts) throws IOException {
        this.settings = settings;
        this.cluster = cluster;
        engine = new ApiEngine(parts.part(Api.class, SLOT), this, new KuboError(), self.data(), Clock.systemUTC(), settings.answers());
        commands = new CommandRunner(cluster, engine.timer());
        node = new KuboNode(() -> this.settings.node());
        headers = new KuboHeaders(node, () -> this.settings);
    }

    @Activate
    public void start() throws Exception {
        node.start();
        engine.start();
    }

    /** Takes a changed configuration for the requests to come; a bad one changes nothing. */
    @Modified
    void modified(ProxyConfig config) {
        try {
            ProxySettings changed = ProxySettings.of(config);
            engine.change(changed.answers());
            settings = changed;
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("the IPFS proxy stays as it was: {}", e.getMessage());
        }
    }

    @Deactivate
    public void stop() throws Exception {
        engine.stop();
        node.close();
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return engine.answer(request, response, x -> {
            if (BrowserGuard.refuses(request)) {
                x.error(new Failure(HttpServletResponse.SC_FORBIDDEN, BrowserGuard.reason(request), 0));
                return;
            }
            try {
                route(x, parse(request));
            } catch (ClusterException e) {
                commands.refuse(x, e);
            }
        });
    }

    private static @Nullable KuboRequest parse(HttpServletRequest request) {
        return METHODS.contains(request.getMethod()) ? KuboRequest.parse(request.getRequestURI(), request.getQueryString()) : null;
    }

    private void route(Exchange x, @Nullable KuboRequest command) {
        String query = x.request.getQueryString();
        if (command == null || command.isOnlyForKubo()) {
            forward(x, query, new Copy(x));
        } else if (command.command().isRunByKubo()) {
            command.requireSupported();
            // kubo would pin the node without fetching what it links to, and the tracker would then take it for complete
            boolean isNode = command.command() == KuboCommand.DAG_PUT;
            forward(x, isNode ? command.queryWith(Map.of("pin", "false")) : query, new PinnedPut(x, cluster));
        } else {
            x.response.setHeader("Server", "ipfs-cluster/ipfsproxy/" + Node.COMPATIBLE_VERSION);
            headers.copyTo(x).thenAccept(isOriginAllowed -> {
                if (Access.isOtherSite(x.request) && !isOriginAllowed) {
                    x.bare(HttpServletResponse.SC_FORBIDDEN);
                } else {
                    commands.run(x, command);
                }
            });
        }
    }

    private void forward(Exchange x, @Nullable String query, Forwarding.Receiver receiver) {
        new Forwarding(x, node, x.request.getRequestURI() + (query == null ? "" : "?" + query), receiver).start();
    }

    @Override
    public CompletionStage<Void> resume(HttpServletRequest request, HttpServletResponse response, Unfinished begun) {
        return engine.answer(request, response, x -> {
            KuboRequest command = parse(request);
            if (command == null || !CommandRunner.resume(x, command, begun.state())) {
                x.done.completeExceptionally(new IOException("no listing of ours"));
            }
        });
    }
}
