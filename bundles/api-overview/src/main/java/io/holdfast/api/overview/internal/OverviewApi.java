package io.holdfast.api.overview.internal;

import io.holdfast.api.engine.ApiConfig;
import io.holdfast.api.engine.ApiEngine;
import io.holdfast.api.engine.ApiSettings;
import io.holdfast.api.engine.Failure;
import io.holdfast.api.engine.ListQuery;
import io.holdfast.api.engine.OpenApiRoute;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Router;
import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.api.overview.internal.peers.Question;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Modified;
import org.osgi.service.component.annotations.Reference;

/** The routes below {@code /overview} on the REST listener. */
@Component(service = Api.class, immediate = false, configurationPid = "io.holdfast.api.restapi",
        property = {Parts.VARIANT + "=overview", Parts.SLOT + "=rest", Api.PATH + "=" + OverviewApi.ROOT, "service.ranking:Integer=100"})
public final class OverviewApi implements Api {
    static final String ROOT = "/overview";
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 1000;
    /** The maximum number of copies that each member lists. */
    private static final int MAX_COPIES = 50;

    final Router router = new Router();
    private final ApiEngine engine;

    @Activate
    public OverviewApi(ApiConfig config, @Reference Overview overview, @Reference Node node, @Reference Parts parts) throws IOException {
        this(ApiSettings.of(config), overview, parts, node.data());
    }

    OverviewApi(ApiSettings settings, Overview overview, Parts parts, Path folder) throws IOException {
        engine = new ApiEngine(parts.part(Api.class, "rest" + ROOT), this, Failure::json, folder, Clock.systemUTC(), settings);
        route("GET", "", (q, path) -> overview.summary());
        route("GET", "/history", (q, path) -> CompletableFuture.completedFuture(overview.history()));
        router.add("GET", ROOT + "/pins", (x, path) -> {
            Query q = Query.parse(x.request.getQueryString());
            ListQuery list = ListQuery.parse(q);
            CopyQuery query = CopyFields.query(list, q.get("status"), peer(q));
            x.object(x.whileClientWaits(overview.census().search(query, limit(list, MAX_LIMIT))), page -> CopyFields.of(page).toBytes());
        });
        route("GET", "/pins/{hash}", (q, path) -> overview.pin(Query.cid(path.get(0))));
        route("GET", "/copies", (q, path) -> overview.copies(limit(ListQuery.parse(q), MAX_COPIES)));
        route("GET", "/events", (q, path) -> overview.events(q.value("cid", "a CID", Cid::parse), limit(ListQuery.parse(q), MAX_LIMIT)));
        route("GET", "/parts", (q, path) -> overview.ask(peer(q), Question.PARTS, new Fields()));
        route("POST", "/parts",
                (q, path) -> overview.ask(peer(q), Question.SWAP,
                        new Fields().put("part", q.get("part")).put("variant", q.get("variant"))));
        router.add("GET", ROOT + OpenApiRoute.PATH, new OpenApiRoute(OverviewApi.class));
    }

    private void route(String method, String pattern, BiFunction<Query, List<String>, CompletionStage<Fields>> answer) {
        router.add(method, ROOT + pattern, (x, path) -> {
            x.reserve(0);
            x.object(answer.apply(Query.parse(x.request.getQueryString()), path), Fields::toBytes);
        });
    }

    private static @Nullable PeerId peer(Query q) {
        return q.value("peer", "a peer ID", PeerId::parse);
    }

    private static int limit(ListQuery list, int max) {
        if (list.limit() > max) {
            throw new ClusterException.Invalid("parameter limit: found " + list.limit() + ", expected at most " + max);
        }
        return list.limit() == 0 ? DEFAULT_LIMIT : list.limit();
    }

    @Activate
    void start() {
        engine.start();
    }

    @Modified
    void modified(ApiConfig config) {
        engine.change(config);
    }

    @Deactivate
    void stop() {
        engine.stop();
    }

    @Override
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        return engine.answer(request, response, router::route);
    }

    @Override
    public CompletionStage<Void> refuse(HttpServletRequest request, HttpServletResponse response, int status, String reason) {
        return engine.refuse(request, response, status, reason);
    }
}
