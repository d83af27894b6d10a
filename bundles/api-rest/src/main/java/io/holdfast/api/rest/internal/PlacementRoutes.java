package io.holdfast.api.rest.internal;

import static io.holdfast.api.engine.Query.cid;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Router;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.placement.Placement;
import io.holdfast.spi.stream.Feeds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The routes about the members' metrics, which are IPFS Cluster's, and about where pins are. */
@NullMarked
final class PlacementRoutes {
    private final Cluster cluster;
    private final Part<Monitor> monitor;

    PlacementRoutes(Cluster cluster, Part<Monitor> monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
    }

    Router own(Router router) {
        return router.add("GET", "/placement", (x, v) -> x.object(placement().peers(), PlacementJson::peers))
                .add("GET", "/placement/{hash}", (x, v) -> explain(x, cid(v.get(0))))
                .add("GET", "/lost", (x, v) -> CensusRoutes.lost(x, cluster))
                .add("GET", "/balance", (x, v) -> x.object(placement().balance(), PlacementJson::balance))
                .add("POST", "/balance", (x, v) -> x.object(placement().rebalance(), PlacementJson::balance))
                .add("POST", "/peers/{peer}/drain", (x, v) -> x.empty(placement().drain(PeerQuery.peer(v.get(0)), true)))
                .add("DELETE", "/peers/{peer}/drain", (x, v) -> x.empty(placement().drain(PeerQuery.peer(v.get(0)), false)));
    }

    /** With {@code force=true} the peer hands nothing over. */
    void remove(Exchange x, PeerId peer) {
        x.empty(Query.parse(x.request.getQueryString()).bool("force", false) ? placement().remove(peer) : cluster.peerRemove(peer));
    }

    private void explain(Exchange x, Cid cid) {
        x.object(placement().explain(cid).thenCombine(CensusRoutes.census(cluster).report(cid), PlacementJson::explanation), json -> json);
    }

    Router.Handler metricNames() {
        return (x, v) -> x.object(ask(Monitor::names), PlacementJson::names);
    }

    Router.Handler metrics() {
        return (x, v) -> x.object(ask(m -> m.latest(v.get(0))), PlacementJson::metrics);
    }

    Router.Handler alerts() {
        return (x, v) -> x.object(ask(Monitor::alerts), PlacementJson::alerts);
    }

    private <T> CompletionStage<List<T>> ask(Function<Monitor, List<T>> question) {
        return monitor.call(m -> CompletableFuture.completedFuture(question.apply(m)));
    }

    private Placement placement() {
        return cluster.placement()
                .orElseThrow(() -> new ClusterException.NotReady("nobody looks after where pins are", Duration.ofSeconds(1)));
    }

    /** The statuses of the pins that have fewer whole copies than they should. */
    void shortOfCopies(Exchange x) {
        x.lines(Feeds.compose(placement().shortOfCopies(), pin -> cluster.status(pin.cid(), false)), JsonLine.STATUS);
    }
}
