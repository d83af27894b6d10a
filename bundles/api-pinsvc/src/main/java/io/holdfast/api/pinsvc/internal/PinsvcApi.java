package io.holdfast.api.pinsvc.internal;

import io.holdfast.api.engine.ApiConfig;
import io.holdfast.api.engine.ApiEngine;
import io.holdfast.api.engine.ApiSettings;
import io.holdfast.api.engine.DocumentAnswer;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.OpenApiRoute;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Router;
import io.holdfast.api.engine.SmallBody;
import io.holdfast.api.engine.TokenRoute;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/** The Pinning Service API 1.0.0. Source: ipfs/pinning-services-api-spec; the other routes are those of IPFS Cluster 1.1.6. */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.api.pinsvcapi",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = {Parts.VARIANT + "=pinsvc", Parts.SLOT + "=" + PinsvcApi.SLOT, "service.ranking:Integer=100"})
public final class PinsvcApi implements Api {
    static final String SLOT = "pinsvc";
    /** Bytes of a pin: 1,000 notes have room. */
    private static final int MOST_BODY = 256 * 1024;

    private final ApiEngine engine;
    private final PinsvcAnswers answers;
    final Router router;

    /** Answers once {@link #start} was called. */
    @Activate
    public PinsvcApi(ApiConfig config, @Reference Cluster cluster, @Reference Node node, @Reference Parts parts, @Reference Access access)
            throws IOException {
        this(ApiSettings.of(config), cluster, node, Clock.systemUTC(), parts, access);
    }

    PinsvcApi(ApiSettings settings, Cluster cluster, Node node, Clock clock, Parts parts, Access access) throws IOException {
        engine = new ApiEngine(parts.part(Api.class, SLOT), this, new PinsvcError(), node.data(), clock, settings);
        answers = new PinsvcAnswers(cluster, clock);
        router = new Router()
                .add("GET", "/pins", (x, v) -> list(x))
                .add("POST", "/pins", (x, v) -> read(x, answers::add))
                .add("GET", "/pins/{requestid}", (x, v) -> answer(x, answers.get(v.get(0))))
                .add("POST", "/pins/{requestid}", (x, v) -> read(x, body -> answers.replace(v.get(0), body)))
                .add("DELETE", "/pins/{requestid}", (x, v) -> answer(x, answers.remove(v.get(0))))
                .add("POST", "/token", new TokenRoute(access, SLOT))
                .add("GET", "/health", (x, v) -> x.empty())
                .add("GET", OpenApiRoute.PATH, new OpenApiRoute(PinsvcApi.class));
    }

    /** Begins to look after open answers. */
    @Activate
    public void start() {
        engine.start();
    }

    @Modified
    void modified(ApiConfig config) {
        engine.change(config);
    }

    /** Ends what is open; idempotent. */
    @Deactivate
    public void stop() {
        engine.stop();
    }

    @Override
    public boolean isOpen(HttpServletRequest request) {
        return request.getMethod().equals("GET") && request.getRequestURI().equals("/health");
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return engine.answer(request, response, router::route);
    }

    @Override
    public CompletionStage<Void> refuse(HttpServletRequest request, HttpServletResponse response, int status, String reason) {
        return engine.refuse(request, response, status, reason);
    }

    private static Map<String, List<String>> parameters(Exchange x) {
        Query query = Query.parse(x.request.getQueryString());
        Map<String, List<String>> all = new HashMap<>();
        query.all().keySet().forEach(name -> all.put(name, query.every(name)));
        return all;
    }

    private void list(Exchange x) {
        answers.list(parameters(x), x::whileClientWaits).whenComplete((results, e) -> {
            if (e != null) {
                x.error(e);
            } else {
                DocumentAnswer.send(x, results.heldBytes(), results.parts());
            }
        });
    }

    private void read(Exchange x, Function<byte[], CompletionStage<Answer>> handler) {
        SmallBody.read(x, engine.timer(), MOST_BODY, body -> answer(x, handler.apply(body)));
    }

    private static void answer(Exchange x, CompletionStage<Answer> stage) {
        stage.whenComplete((answer, e) -> {
            if (e != null) {
                x.error(e);
            } else {
                x.json(answer.status(), answer.body());
            }
        });
    }
}
