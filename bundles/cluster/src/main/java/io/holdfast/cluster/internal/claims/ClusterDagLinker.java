package io.holdfast.cluster.internal.claims;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.PinType;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads a set's cluster DAG from this peer's daemon, and links its parts. Blocks. Source: IPFS Cluster 1.1.6, cluster.go. */
@NullMarked
final class ClusterDagLinker {
    /** An upload writes at most two levels of nodes with 5,984 links each. An import can declare any block to be such a node. */
    private static final int MAX_LINKS = 8192;
    private static final long READ_SECONDS = 10;

    private final ClaimLog log;
    private final Function<Cid, CompletionStage<ByteBuffer>> blocks;

    /** A node of the cluster DAG cannot be read now. */
    static final class UnreadableException extends Exception {
        private static final long serialVersionUID = 1;

        UnreadableException(Cid node, RuntimeException cause) {
            super("cannot read " + node + ", which lists the shards: " + cause.getMessage(), cause);
        }
    }

    ClusterDagLinker(ClaimLog log, Function<Cid, CompletionStage<ByteBuffer>> blocks) {
        this.log = log;
        this.blocks = blocks;
    }

    void link(ShardSet set) throws UnreadableException {
        List<Cid> top = links(set.dag());
        link(set, List.of(set.dag()));
        link(set, top);
        for (Cid link : top) {
            if (isNode(link)) {
                link(set, links(link).stream().filter(shard -> !isNode(shard)).toList());
            }
        }
    }

    /** Links those of these parts that are not linked yet. */
    void link(ShardSet set, List<Cid> parts) {
        for (int from = 0; from < parts.size(); from += ShardTasks.PAGE) {
            List<Cid> some = parts.subList(from, Math.min(parts.size(), from + ShardTasks.PAGE));
            List<Cid> missing = log.readNow(state -> some.stream().filter(part -> !set.hasPart(state, part)).toList());
            if (!missing.isEmpty()) {
                ClaimLog.await(log.commit(new ClaimChange.LinkParts(set, missing)));
            }
        }
    }

    boolean isNode(Cid cid) {
        return log.readNow(state -> state.get(cid)).filter(pin -> pin.type() == PinType.CLUSTER_DAG).isPresent();
    }

    private List<Cid> links(Cid node) throws UnreadableException {
        try {
            // every peer pins the nodes, so the block is here or on its way
            ByteBuffer block = ClaimLog.await(blocks.apply(node).toCompletableFuture().copy().orTimeout(READ_SECONDS, TimeUnit.SECONDS));
            if (node.multihash().verify(block.duplicate()) == Multihash.Verdict.DIFFERS) {
                throw new IllegalArgumentException("the block does not match its hash");
            }
            List<Cid> links = new ArrayList<>();
            UnixFs.forEachLink(node, block, link -> {
                if (links.size() < MAX_LINKS) {
                    links.add(link);
                }
            });
            return links;
        } catch (ClusterException | IllegalArgumentException e) {
            throw new UnreadableException(node, e);
        }
    }
}
