package io.holdfast.ipfs.embedded.internal.message;

import io.holdfast.ipfs.embedded.internal.archive.ByteStream;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Api;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reserves the memory of one answer from the node's budget, which refuses with {@code ClusterException.NotReady}. Thread-safe. */
@NullMarked
public final class DownloadMemory {
    /** A block of the default chunker, with its framing. */
    private static final long USUAL_PIECE = 257 << 10;
    /** The pending links of a file. */
    private static final long FILE_WALK = 64 << 10;
    /** The pending links and visited blocks of an archive or a directory, and its gathered output. */
    private static final long DAG_WALK = 384 << 10;
    private static final long READ_AHEAD = 1 << 20;

    private final LongConsumer budget;
    private final Semaphore readAheadPermits;
    private long walk;
    private long largestPiece;
    private boolean readsAhead;
    private boolean isReadAheadDecided;

    /** @param readAheadPermits shared by all downloads */
    public DownloadMemory(HttpServletRequest request, Semaphore readAheadPermits) {
        this.budget = request.getAttribute(Api.RESERVE_MEMORY) instanceof LongConsumer front ? front : unlimited -> {};
        this.readAheadPermits = readAheadPermits;
    }

    /** Reserves the memory that the answer is known to need so far. */
    public synchronized void reserve() {
        budget.accept(walk + largestPiece + (readsAhead ? READ_AHEAD : 0));
    }

    /**
     * Reserves the usual amount for this kind of content. The result reserves more if a larger piece comes.
     *
     * @param length -1 for an archive or a directory
     */
    synchronized ByteStream charged(ByteStream content, long length) {
        walk = length < 0 ? DAG_WALK : Math.min(FILE_WALK, length);
        largestPiece = length < 0 ? USUAL_PIECE : Math.min(length, USUAL_PIECE);
        reserve();
        return () -> content.next().thenApply(this::hold);
    }

    private synchronized @Nullable ByteBuffer hold(@Nullable ByteBuffer piece) {
        if (piece != null) {
            // a slice keeps its whole block
            largestPiece = Math.max(largestPiece, piece.hasArray() ? piece.array().length : piece.capacity());
            reserve();
        }
        return piece;
    }

    /** Whether this download may read ahead. The first call for the content decides. */
    public synchronized boolean allowsReadAhead() {
        if (!isReadAheadDecided && largestPiece >= FILE_WALK) {
            isReadAheadDecided = true;
            readsAhead = readAheadPermits.tryAcquire();
            try {
                reserve();
            } catch (ClusterException.NotReady busy) {
                endReadAhead();
            }
        }
        return readsAhead;
    }

    /** Releases the read-ahead permit, if this download has one. */
    public synchronized void endReadAhead() {
        isReadAheadDecided = true;
        if (readsAhead) {
            readsAhead = false;
            readAheadPermits.release();
        }
    }
}
