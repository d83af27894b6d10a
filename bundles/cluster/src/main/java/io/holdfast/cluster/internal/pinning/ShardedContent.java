package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.add.Additions;
import io.holdfast.cluster.internal.claims.ClaimLog;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.unixfs.UnixFs;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The pins behind a meta pin: its cluster DAG, a tree of nodes that list the shards, and the shards. Only a cluster without
 * claims unpins them this way, because it does not notice shards that roots share. Source: IPFS Cluster 1.1.6, cluster.go.
 */
@NullMarked
final class ShardedContent {
    /** Changes with the consensus at a time. */
    private static final int MOST = 64;
    /** An upload writes at most two levels of nodes with 5,984 links each. A bulk request can declare any block to be such a node. */
    private static final int MAX_LEVELS = 2;
    private static final int MAX_LINKS = 8192;

    private final Pinning pinning;
    private final Part<Consensus> consensus;
    private final Additions additions;
    private final Clock clock;

    ShardedContent(Pinning pinning, Part<Consensus> consensus, Additions additions, Clock clock) {
        this.clock = clock;
        this.pinning = pinning;
        this.consensus = consensus;
        this.additions = additions;
    }

    /**
     * Unpins all shards that this node lists, then the node. A node that is not pinned has been unpinned after its shards, so a failed call
     * can be repeated.
     */
    CompletionStage<Void> unpin(Cid node) {
        return unpin(node, 1);
    }

    private CompletionStage<Void> unpin(Cid node, int level) {
        return pinning.find(node).thenCompose(found -> {
            if (found.isEmpty() || found.get().type() != PinType.CLUSTER_DAG) {
                return CompletableFuture.completedFuture(null);
            }
            return links(node).thenCompose(links -> unpinLinks(links, level)).thenCompose(v -> remove(node));
        });
    }

    private CompletionStage<List<Cid>> links(Cid node) {
        return additions.read(node).handle((block, e) -> {
            if (e != null) {
                ClusterException why = ClusterException.of(e);
                throw why instanceof ClusterException.NotFound
                        ? new ClusterException.Refused("cannot read " + node + ", which lists the shards: " + why.getMessage()) : why;
            }
            List<Cid> links = new ArrayList<>();
            UnixFs.forEachLink(node, block, link -> {
                if (links.size() < MAX_LINKS) {
                    links.add(link);
                }
            });
            return links;
        });
    }

    /** Takes the nodes below one after another, because each holds its links. */
    private CompletionStage<Void> unpinLinks(List<Cid> links, int level) {
        Set<Cid> nodes = ConcurrentHashMap.newKeySet();
        CompletionStage<Void> shards = each(links, link -> unpinShard(link, nodes));
        return level == MAX_LEVELS ? shards : shards.thenCompose(v -> {
            CompletionStage<Void> last = CompletableFuture.completedFuture(null);
            for (Cid node : nodes) {
                last = last.thenCompose(done -> unpin(node, level + 1));
            }
            return last;
        });
    }

    /** @param nodes collects the links that are nodes, not shards */
    private CompletionStage<Void> unpinShard(Cid link, Set<Cid> nodes) {
        return pinning.find(link).thenCompose(found -> switch (found.map(Pin::type).orElse(PinType.BAD)) {
            case SHARD -> remove(link);
            case CLUSTER_DAG -> {
                nodes.add(link);
                yield CompletableFuture.completedFuture(null);
            }
            case DATA, META, BAD -> CompletableFuture.completedFuture(null);
        });
    }

    /** Removes the pin of this CID, if there is one. With claims, a part stays while a root needs it. */
    CompletionStage<Void> remove(Cid cid) {
        return consensus.call(c -> ClaimLog.unpin(c, cid, clock.instant()));
    }

    /** Does this for all, some at a time; fails when one fails. */
    static CompletionStage<Void> each(List<Cid> all, Function<Cid, CompletionStage<Void>> step) {
        return each(all, 0, step);
    }

    private static CompletionStage<Void> each(List<Cid> all, int from, Function<Cid, CompletionStage<Void>> step) {
        if (from >= all.size()) {
            return CompletableFuture.completedFuture(null);
        }
        List<Cid> some = all.subList(from, Math.min(all.size(), from + MOST));
        return CompletableFuture.allOf(some.stream().map(cid -> step.apply(cid).toCompletableFuture()).toArray(CompletableFuture[]::new))
                .thenCompose(v -> each(all, from + MOST, step));
    }
}
