package io.holdfast.unixfs;

import io.holdfast.unixfs.DagWalker.Step;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Requests the next blocks of a file early, up to 1 MiB of them. For one thread at a time. */
@NullMarked
final class ReadAhead {
    /** The most siblings that are requested early. */
    static final int BLOCKS = 3;
    /** The bytes that a block may have besides its part of the file. */
    private static final int FRAMING = 1024;
    private static final int MAX_BYTES = (1 << 20) + 2 * FRAMING;

    private final BlockSource source;
    private final Map<Step, CompletionStage<@Nullable ByteBuffer>> requested = new HashMap<>();
    private long bytes;

    ReadAhead(BlockSource source) {
        this.source = source;
    }

    /** Requests the block if there is room. */
    void offer(Step step) {
        long weight = weight(step);
        if (bytes + weight <= MAX_BYTES && !requested.containsKey(step) && source.allowsReadAhead()) {
            bytes += weight;
            // a block that is larger than its parent says is dropped, and read again at its turn
            requested.put(step, source.get(step.cid()).thenApply(block -> block.remaining() <= weight ? block : null));
        }
    }

    CompletionStage<ByteBuffer> take(Step step) {
        CompletionStage<@Nullable ByteBuffer> early = requested.remove(step);
        if (early == null) {
            return source.get(step.cid());
        }
        bytes -= weight(step);
        return early.thenCompose(block -> block == null ? source.get(step.cid()) : CompletableFuture.completedFuture(block));
    }

    private static long weight(Step step) {
        return Math.min(step.to() - step.from(), MAX_BYTES) + FRAMING + step.cid().size();
    }
}
