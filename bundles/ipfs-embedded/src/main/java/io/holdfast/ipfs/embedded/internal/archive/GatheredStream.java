package io.holdfast.ipfs.embedded.internal.archive;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes large pieces of small ones. The client gets fewer packets, and an error in the first 64 KiB is known before the status is sent.
 */
@NullMarked
public final class GatheredStream implements ByteStream {
    private static final int ENOUGH = 64 * 1024;
    private static final long SLICE_NANOS = 10_000_000;
    /** The delay makes streams take turns: a worker of the pool would run its own latest task first. */
    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, ForkJoinPool.commonPool());

    private final ByteStream small;
    /** Holds copies, because a small piece can be a view of a large block. */
    private ByteArrayOutputStream gathered = new ByteArrayOutputStream();
    /** A large first piece, which needs no copy. */
    private @Nullable ByteBuffer large;
    private boolean ended;

    public GatheredStream(ByteStream small) {
        this.small = small;
    }

    @Override
    public CompletionStage<@Nullable ByteBuffer> next() {
        CompletableFuture<@Nullable ByteBuffer> result = new CompletableFuture<>();
        gather(result);
        return result;
    }

    private void gather(CompletableFuture<@Nullable ByteBuffer> result) {
        long sliceEnd = System.nanoTime() + SLICE_NANOS;
        try {
            while (!result.isDone()) {
                if (ended || large != null || gathered.size() >= ENOUGH) {
                    result.complete(take());
                } else if (System.nanoTime() - sliceEnd > 0) {
                    // content can give millions of empty pieces, and this thread serves others too
                    LATER.execute(() -> gather(result));
                    return;
                } else if (!pull(result)) {
                    return;
                }
            }
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /** Returns false if the piece comes later. Its callback then continues to gather. */
    private boolean pull(CompletableFuture<@Nullable ByteBuffer> result) {
        AtomicInteger arrivals = new AtomicInteger();
        small.next().thenAccept(this::add).whenComplete((added, e) -> {
            if (e != null) {
                result.completeExceptionally(e);
            } else if (arrivals.incrementAndGet() == 2) {
                gather(result);
            }
        });
        return arrivals.incrementAndGet() == 2;
    }

    private void add(@Nullable ByteBuffer piece) {
        if (piece == null) {
            ended = true;
        } else if (gathered.size() == 0 && piece.remaining() >= ENOUGH) {
            large = piece;
        } else {
            byte[] bytes = new byte[piece.remaining()];
            piece.get(piece.position(), bytes);
            gathered.writeBytes(bytes);
        }
    }

    private @Nullable ByteBuffer take() {
        if (gathered.size() > 0) {
            ByteBuffer all = ByteBuffer.wrap(gathered.toByteArray());
            gathered = new ByteArrayOutputStream();
            return all;
        }
        ByteBuffer piece = large;
        large = null;
        return piece;
    }
}
