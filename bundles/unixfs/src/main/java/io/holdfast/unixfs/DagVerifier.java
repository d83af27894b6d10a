package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads each block of a DAG once and checks its hash, in a fixed amount of heap.
 *
 * <p>The depth is that of a pin: 0 covers the root, 1 also its children, and a negative depth covers everything. Blocks inside identity
 * CIDs are not read, but their links are followed. Cancelling a returned future ends the walk and cancels its reads. Thread-safe.
 */
@NullMarked
public final class DagVerifier {
    final Function<Cid, CompletionStage<ByteBuffer>> storage;
    final int parallelReads;
    final Executor executor;

    /**
     * The result of a walk.
     *
     * @param blocks    the blocks that were read, or replaced
     * @param bytes     their size
     * @param unchecked the blocks whose hash function is unsupported, or whose links cannot be parsed. They are not damage, but the walk
     *                  cannot vouch for them or for the blocks below them
     * @param problem   names the first missing or altered block that was not replaced; empty if there is none
     */
    public record Report(long blocks, long bytes, long unchecked, String problem) {}

    /** Replaces a missing or altered block. */
    @FunctionalInterface
    public interface Healer {
        /**
         * Stores a good copy of the block.
         *
         * @return the good bytes, or null if there are none: the walk then continues with the other blocks. A failure ends the walk
         */
        CompletionStage<@Nullable ByteBuffer> replace(Cid cid);
    }

    /**
     * Creates a verifier for one storage.
     *
     * @param storage       gives the stored bytes of a block, unchecked. It fails with {@code ClusterException.NotFound} if the block is
     *                      missing or unreadable. Any other failure ends the walk, because the result is unknown
     * @param parallelReads the most blocks that one walk has in memory, at least 1
     * @param executor      runs the walk, its hashing and all its callbacks, one slice of 10 ms at a time
     */
    public DagVerifier(Function<Cid, CompletionStage<ByteBuffer>> storage, int parallelReads, Executor executor) {
        if (parallelReads < 1) {
            throw new IllegalArgumentException("found " + parallelReads + " parallel reads, expected at least 1");
        }
        this.storage = storage;
        this.parallelReads = parallelReads;
        this.executor = executor;
    }

    /**
     * Checks the DAG up to its first missing or altered block.
     *
     * @param pace gets the size of each good block. That read keeps its slot until the stage completes. A failure ends the walk
     */
    public CompletableFuture<Report> verify(Cid root, int depth, LongFunction<? extends CompletionStage<?>> pace) {
        return new VerifyingWalk(this, pace, null).begin(root, depth);
    }

    /** As {@link #verify}, but passes each bad block to the healer, and continues to the end of the DAG. */
    public CompletableFuture<Report> repair(Cid root, int depth, LongFunction<? extends CompletionStage<?>> pace, Healer healer) {
        return new VerifyingWalk(this, pace, healer).begin(root, depth);
    }
}
