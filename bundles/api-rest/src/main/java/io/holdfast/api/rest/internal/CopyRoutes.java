package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Router;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.MemberKeepers;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.stream.Feeds;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes that verify copies, list the damaged and kept ones, and release them. Each takes {@code peer=} to ask only one member. */
@NullMarked
final class CopyRoutes {

    private final Cluster cluster;
    private final MemberKeepers keepers;

    CopyRoutes(Cluster cluster, Parts parts) {
        this.cluster = cluster;
        this.keepers = new MemberKeepers(parts);
    }

    Router own(Router router) {
        return router.add("POST", "/pins/{hash}/verify", (x, v) -> verify(x, Query.cid(v.get(0))))
                .add("GET", "/copies/damaged", (x, v) -> x.lines(keepers.list(peer(x), CopyKeeper::damaged), CopyJson.COPY))
                .add("GET", "/copies/kept", (x, v) -> x.lines(keepers.list(peer(x), CopyKeeper::kept), CopyJson.COPY))
                .add("POST", "/copies/release", (x, v) -> release(x))
                .add("POST", "/copies/purge", (x, v) -> answer(x, keepers.ask(peer(x), CopyKeeper::purge), CopyJson.RELEASED))
                .add("GET", "/scrub", (x, v) -> answer(x, keepers.ask(peer(x), CopyKeeper::status), CopyJson.STATUS))
                .add("POST", "/scrub", (x, v) -> answer(x,
                        keepers.ask(peer(x), (keeper, peer) -> keeper.startScrub(peer).thenCompose(begun -> keeper.status(peer))),
                        CopyJson.STATUS));
    }

    private void verify(Exchange x, Cid cid) {
        PeerId only = peer(x);
        answer(x, cluster.allocation(cid).thenCompose(pin -> keepers.ask(only, (keeper, peer) -> keeper.verify(peer, cid))), CopyJson.COPY);
    }

    private void release(Exchange x) {
        Query query = query(x);
        Cid cid = query.value("cid", "a CID", Cid::parse);
        if (query.bool("all", false) == (cid != null)) {
            throw new ClusterException.Invalid("found " + (cid == null ? "neither cid nor" : "both cid and") + " all=true, expected one");
        }
        answer(x, keepers.ask(peer(x), (keeper, peer) -> keeper.forceRelease(peer, cid)), CopyJson.RELEASED);
    }

    private static <T> void answer(Exchange x, CompletionStage<List<T>> answers, JsonLine<T> writer) {
        x.array(Feeds.later(answers.thenApply(Feeds::of)), writer);
    }

    private static @Nullable PeerId peer(Exchange x) {
        return query(x).value("peer", "a peer ID", PeerId::parse);
    }

    private static Query query(Exchange x) {
        return Query.parse(x.request.getQueryString());
    }
}
