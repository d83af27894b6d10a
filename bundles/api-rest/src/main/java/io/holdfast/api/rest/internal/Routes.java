package io.holdfast.api.rest.internal;

import static io.holdfast.api.engine.Query.cid;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.api.engine.ListQuery;
import io.holdfast.api.engine.OpenApiRoute;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Router;
import io.holdfast.api.engine.SmallBody;
import io.holdfast.api.engine.StatusFeed;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.api.engine.Timer;
import io.holdfast.api.engine.TokenRoute;
import io.holdfast.api.engine.add.AddQuery;
import io.holdfast.api.engine.add.AddUpload;
import io.holdfast.api.engine.add.ContentType;
import io.holdfast.api.engine.add.Discard;
import io.holdfast.api.engine.add.PinQuery;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.PinTypeFilter;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.json.Json;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What each route does: reads the request strictly, asks the cluster, hands the answer to its writer. */
final class Routes {
    private final Cluster cluster;
    private final Clock clock;
    private final Access access;
    private final Timer timer;
    private final EventStreams events;
    private final PlacementRoutes placement;
    private final OpenBulks bulks = new OpenBulks();

    Routes(Cluster cluster, Clock clock, Access access, Timer timer, EventStreams events, PlacementRoutes placement) {
        this.cluster = cluster;
        this.clock = clock;
        this.access = access;
        this.timer = timer;
        this.events = events;
        this.placement = placement;
    }

    /** The table. Routes whose component this node does not have are absent, so they are 404. */
    Router router(Router own) {
        // ours first: which wrong method is 405 and which is 404 depends on what stands behind a route
        return placement.own(new ClaimRoutes(cluster, clock).addTo(own))
                .add("GET", "/id", (x, v) -> x.object(cluster.id(), Wire::id))
                .add("GET", "/version", (x, v) -> x.json(200, "{\"version\":\"" + Node.COMPATIBLE_VERSION + "\"}\n"))
                .add("GET", "/peers", (x, v) -> x.lines(cluster.peers(), JsonLine.ID))
                .add("POST", "/peers", (x, v) -> SmallBody.read(x, timer, body -> x.object(cluster.peerAdd(PeerQuery.parse(body)), Wire::id)))
                .add("DELETE", "/peers/{peer}", (x, v) -> placement.remove(x, PeerQuery.peer(v.get(0))))
                .add("POST", "/add", (x, v) -> add(x))
                .add("GET", "/allocations", (x, v) -> allocations(x))
                .add("GET", "/allocations/{hash}", (x, v) -> allocation(x, cid(v.get(0))))
                .add("GET", "/pins", (x, v) -> statusAll(x))
                .add("POST", "/pins", (x, v) -> bulk(x, quiet -> BulkUpload.pins(x, quiet, Map.of(), cluster::pinAll)))
                .add("DELETE", "/pins", (x, v) -> bulk(x, quiet -> BulkUpload.cids(x, quiet, Map.of(), cluster::unpinAll)))
                .add("POST", "/pins/recover", (x, v) -> x.lines(cluster.recoverAll(query(x).isTrue("local")), JsonLine.STATUS))
                .add("POST", "/pins/sync", (x, v) -> x.array(cluster.syncAll(query(x).isTrue("local")), JsonLine.STATUS))
                .add("GET", "/pins/count", (x, v) -> counts(x))
                .add("GET", "/pins/{hash}", (x, v) -> status(x, cid(v.get(0))))
                .add("POST", "/pins/{hash}", (x, v) -> x.object(cluster.pin(pin(cid(v.get(0)), query(x))), Wire::pin))
                .add("POST", "/pins/{hash}/recover",
                        (x, v) -> x.object(cluster.recover(cid(v.get(0)), query(x).isTrue("local")), Wire::status))
                .add("POST", "/pins/{hash}/sync",
                        (x, v) -> x.object(cluster.sync(cid(v.get(0)), query(x).isTrue("local")), Wire::status))
                .add("POST", "/pins/{keyType}/{path}", (x, v) -> pinPath(x, path(v), PinQuery.parse(query(x), clock)))
                .add("DELETE", "/pins/{hash}", (x, v) -> x.object(cluster.unpin(cid(v.get(0))), Wire::pin))
                .add("DELETE", "/pins/{keyType}/{path}", (x, v) -> x.object(resolve(x, path(v)).thenCompose(cluster::unpin), Wire::pin))
                .add("POST", "/ipfs/gc", (x, v) -> GcAnswer.collect(x, cluster, query(x).isTrue("local")))
                .add("GET", "/health/graph", (x, v) -> x.object(cluster.connectGraph(), Wire::graph))
                .add("GET", "/health/alerts", placement.alerts())
                .add("GET", "/health/bandwidth", (x, v) -> x.json(200, Wire.bandwidth(cluster.bandwidth())))
                .add("GET", "/monitor/metrics/{name}", placement.metrics())
                .add("GET", "/monitor/metrics", placement.metricNames())
                .add("POST", "/token", new TokenRoute(access, RestApi.SLOT))
                .add("GET", Readiness.PATH,
                        (x, v) -> Readiness.answer(x, cluster.obstacles(), PinsetHealth.warnings(cluster.pinsetComparison())))
                .add("GET", "/health/pinset", (x, v) -> x.json(200, PinsetHealth.comparison(cluster.pinsetComparison())))
                .add("GET", "/unpins", (x, v) -> PinsetHealth.unpins(x, cluster, Cluster::heldUnpins))
                .add("POST", "/unpins/confirm", (x, v) -> PinsetHealth.unpins(x, cluster, Cluster::releaseUnpins))
                .add("GET", "/events", (x, v) -> events(x))
                .add("GET", "/health", (x, v) -> x.empty())
                .add("GET", OpenApiRoute.PATH, new OpenApiRoute(RestApi.class));
    }

    /** Goes on with what another Api has begun: a listing, or changes that come as lines. */
    void resume(Exchange x, Map<String, Object> state) {
        if (ClaimRoutes.resume(x, state) || StreamAnswer.resume(x, state)) {
            return;
        }
        boolean quiet = bulks.enterAgain(x, query(x));
        if (x.request.getMethod().equals("POST")) {
            BulkUpload.pins(x, quiet, state, cluster::pinAll);
        } else {
            BulkUpload.cids(x, quiet, state, cluster::unpinAll);
        }
    }

    private static Query query(Exchange x) {
        return Query.parse(x.request.getQueryString());
    }

    /** As in IPFS Cluster, a pin by CID is recursive whatever its mode says; only the path route pins directly. */
    private Pin pin(Cid cid, Query q) {
        PinOptions options = PinQuery.parse(q, clock);
        Pin pin = Pin.of(cid, options);
        return new Pin(cid, options, PinType.DATA, pin.allocations(), -1, null, pin.timestamp());
    }

    private void pinPath(Exchange x, String path, PinOptions options) {
        x.object(resolve(x, path).thenCompose(cid -> cluster.pin(Pin.of(cid, options))), Wire::pin);
    }

    private CompletionStage<Cid> resolve(Exchange x, String path) {
        return x.whileClientWaits(cluster.resolve(path));
    }

    /** {@code /ipfs/<cid>/a/b} and its like; the root of an immutable path is checked here. */
    private static String path(List<String> values) {
        String path = "/" + values.get(0) + "/" + values.get(1);
        String root = values.get(1).split("/", 2)[0];
        if (!values.get(0).equals("ipns")) {
            try {
                Cid.parse(root);
            } catch (IllegalArgumentException e) {
                throw new ClusterException.Invalid("error parsing path: invalid path \"" + path + "\": " + e.getMessage());
            }
        }
        return path;
    }

    private static Set<PinType> types(String filter) {
        try {
            return PinTypeFilter.parse(filter);
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid(e.getMessage());
        }
    }

    private void allocations(Exchange x) {
        Query q = query(x);
        Set<PinType> types = types(q.get("filter"));
        ListQuery list = ListQuery.parse(q);
        x.lines(list(q, () -> cluster.allocations(types, list.pins(), list.after())), list.limit(), JsonLine.PIN, Pin::cid);
    }

    private void allocation(Exchange x, Cid cid) {
        x.object(read(query(x), () -> cluster.allocation(cid)), Wire::pin);
    }

    private void status(Exchange x, Cid cid) {
        Query q = query(x);
        x.object(read(q, () -> cluster.status(cid, q.isTrue("local"))), Wire::status);
    }

    /** With {@code consistent} a read waits until this peer knows all that anybody was told of the pinset before. */
    private <T> CompletionStage<T> read(Query q, Supplier<CompletionStage<T>> read) {
        return q.bool("consistent", false) ? cluster.waitForSync().thenCompose(v -> read.get()) : read.get();
    }

    private <T> Feed<T> list(Query q, Supplier<Feed<T>> read) {
        return q.bool("consistent", false) ? Feeds.later(cluster.waitForSync().thenApply(v -> read.get())) : read.get();
    }

    private void statusAll(Exchange x) {
        Query q = query(x);
        if (q.bool("short", false)) {
            if (!ListQuery.parse(q).isEmpty() || !q.get("cids").isEmpty() || !q.get("filter").isEmpty()) {
                throw new ClusterException.Invalid(
                        "parameter short: expected none of name, prefix, meta.<key>, allocation, after, limit, cids, filter beside it");
            }
            placement.shortOfCopies(x);
            return;
        }
        boolean local = q.isTrue("local");
        ListQuery list = ListQuery.parse(q);
        String cids = q.get("cids");
        if (!cids.isEmpty()) {
            if (!list.isEmpty()) {
                throw new ClusterException.Invalid("parameter cids: expected none of name, prefix, meta.<key>, allocation, after, limit beside it");
            }
            List<Cid> asked = new ArrayList<>();
            for (String text : cids.split(",", -1)) {
                asked.add(cid(text));
            }
            x.lines(list(q, () -> new StatusFeed(asked, c -> cluster.status(c, local))), JsonLine.STATUS);
            return;
        }
        StatusFilter filter = statuses(q.get("filter"));
        StatusQuery wanted = new StatusQuery(filter, list.pins(), list.after());
        x.lines(list(q, () -> cluster.statusAll(wanted, local)), list.limit(), JsonLine.STATUS, GlobalPinInfo::cid);
    }

    private static StatusFilter statuses(String text) {
        StatusFilter filter = text.isEmpty() ? StatusFilter.ALL : StatusFilter.parse(text);
        if (!text.isEmpty() && filter.bits() == 0) {
            throw new ClusterException.Invalid("invalid filter value");
        }
        return filter;
    }

    private void counts(Exchange x) {
        Query q = query(x);
        StatusFilter filter = statuses(q.get("filter"));
        x.object(read(q, () -> cluster.counts(q.isTrue("local"))), counts -> Wire.counts(counts, filter));
    }

    private void add(Exchange x) {
        try {
            AddQuery q = AddQuery.parse(query(x), clock);
            String boundary = ContentType.boundary(x.request.getContentType());
            new AddUpload(x, q, boundary, timer, Json::write).start(cluster);
        } catch (ClusterException refused) {
            Discard.refuse(x, timer, refused);
        }
    }

    private void bulk(Exchange x, Consumer<Boolean> begin) {
        boolean quiet;
        try {
            quiet = bulks.enter(x, query(x));
            x.reserve(BulkUpload.RESERVED);
        } catch (ClusterException refused) {
            Discard.refuse(x, timer, refused);
            return;
        }
        begin.accept(quiet);
    }

    private void events(Exchange x) {
        x.reserve(0);
        x.endWithClient();
        events.answer(x, query(x));
    }
}
