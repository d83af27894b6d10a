package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Finds the shards of a root in the index nodes on this peer's daemon. Every member pins those nodes. Blocks. */
@NullMarked
final class ShardIndex {
    /** An upload writes at most two levels of nodes with 5,984 links each. A bulk request can declare any block to be such a node. */
    private static final int MAX_LEVELS = 2;
    private static final int MAX_LINKS = 8192;
    private static final long READ_SECONDS = 5;

    private final Part<State> state;
    private final Part<IpfsConnector> ipfs;

    ShardIndex(Parts parts) {
        state = parts.part(State.class);
        ipfs = parts.part(IpfsConnector.class);
    }

    /**
     * Visits each part of the root that decides its safety: the shards, and the index nodes whose shards cannot be found.
     *
     * @param canRead false if the daemon is known to be down
     */
    void forEachPart(Pin root, boolean canRead, Consumer<Cid> visitor) {
        if (root.reference() != null) {
            visit(root.reference(), canRead ? MAX_LEVELS : 0, visitor);
        }
    }

    private void visit(Cid part, int levels, Consumer<Cid> visitor) {
        boolean isNode = levels > 0 && pin(part).filter(pin -> pin.type() == PinType.CLUSTER_DAG).isPresent();
        Optional<List<Cid>> links = isNode ? links(part) : Optional.empty();
        links.ifPresentOrElse(all -> all.forEach(link -> visit(link, levels - 1, visitor)), () -> visitor.accept(part));
    }

    Optional<Pin> pin(Cid cid) {
        return state.get(serving -> serving.get(cid));
    }

    private Optional<List<Cid>> links(Cid node) {
        return FeedCursor.await(readBlock(ipfs, node).thenApply(block -> {
            List<Cid> links = new ArrayList<>();
            UnixFs.forEachLink(node, block, link -> {
                if (links.size() < MAX_LINKS) {
                    links.add(link);
                }
            });
            return links;
        }).handle((links, e) -> Optional.ofNullable(links)));
    }

    /** Reads a block that the daemon holds. A connector that searches the network instead is cut off. */
    static CompletionStage<ByteBuffer> readBlock(Part<IpfsConnector> ipfs, Cid cid) {
        return ipfs.call(daemon -> {
            CompletableFuture<ByteBuffer> block = daemon.getLocalBlock(cid);
            return block.copy().orTimeout(READ_SECONDS, TimeUnit.SECONDS).whenComplete((read, e) -> block.cancel(true));
        });
    }
}
