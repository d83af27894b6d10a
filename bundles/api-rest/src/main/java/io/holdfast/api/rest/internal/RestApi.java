package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.ApiConfig;
import io.holdfast.api.engine.ApiEngine;
import io.holdfast.api.engine.ApiSettings;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.Router;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Listeners;
import io.holdfast.spi.api.Unfinished;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.event.Events;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.transfer.ContentTransfers;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.concurrent.CompletionStage;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** The REST API of IPFS Cluster 1.1.6, and what Holdfast adds to it. */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.api.restapi",
        property = {Parts.VARIANT + "=rest", Parts.SLOT + "=" + RestApi.SLOT, "service.ranking:Integer=100"})
public final class RestApi implements Api {
    static final String SLOT = "rest";
    private static final long BEAT_MILLIS = 1000;

    private final EventStreams events = new EventStreams();
    private final TransferRoutes transfers = new TransferRoutes();
    private final ApiEngine engine;
    private final Routes routes;
    final Router router;

    @Activate
    public RestApi(ApiConfig config, @Reference Cluster cluster, @Reference Node node, @Reference Parts parts, @Reference Access access)
            throws IOException {
        this(ApiSettings.of(config), cluster, node, Clock.systemUTC(), parts, access);
    }

    RestApi(ApiSettings settings, Cluster cluster, Node node, Clock clock, Parts parts, Access access) throws IOException {
        engine = new ApiEngine(parts.part(Api.class, SLOT), this, Failure::json, node.data(), clock, settings);
        routes = new Routes(cluster, clock, access, engine.timer(), events, new PlacementRoutes(cluster, parts.part(Monitor.class)));
        router = transfers.addTo(routes.router(new CopyRoutes(cluster, parts).own(new Router())));
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addEvents(Events added) {
        events.came(added);
    }

    void removeEvents(Events removed) {
        events.left(removed);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addFront(Listeners added) {
        events.came(added);
    }

    void removeFront(Listeners removed) {
        events.left(removed);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addTransfers(ContentTransfers added) {
        transfers.bind(added);
    }

    void removeTransfers(ContentTransfers removed) {
        transfers.unbind(removed);
    }

    @Activate
    public void start() {
        engine.start();
        engine.timer().every(BEAT_MILLIS, () -> beat(System.nanoTime()));
    }

    /** Keeps the answers without an end alive. */
    void beat(long now) {
        events.beat(now);
    }

    @Modified
    public void modified(ApiConfig config) {
        engine.change(config);
    }

    void change(ApiSettings settings) throws IOException {
        engine.change(settings);
    }

    @Deactivate
    public void stop() {
        engine.stop();
    }

    /** Whoever starts nodes, or spreads requests over them, asks how this one is without a password. */
    @Override
    public boolean isOpen(HttpServletRequest request) {
        String path = request.getRequestURI();
        return request.getMethod().equals("GET") && (path.equals("/health") || path.equals(Readiness.PATH)) || isBrowserAtRoot(request);
    }

    private static boolean isBrowserAtRoot(HttpServletRequest request) {
        return request.getMethod().equals("GET") && request.getRequestURI().equals("/")
                && String.valueOf(request.getHeader("Accept")).contains("text/html");
    }

    private static void toWebConsole(Exchange x) {
        x.response.setHeader("Location", "ui/");
        x.bare(HttpServletResponse.SC_FOUND);
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return engine.answer(request, response, isBrowserAtRoot(request) ? RestApi::toWebConsole : router::route);
    }

    @Override
    public CompletionStage<Void> refuse(HttpServletRequest request, HttpServletResponse response, int status, String reason) {
        return engine.refuse(request, response, status, reason);
    }

    @Override
    public CompletionStage<Void> resume(HttpServletRequest request, HttpServletResponse response, Unfinished begun) {
        return engine.answer(request, response, x -> routes.resume(x, begun.state()));
    }
}
