package io.holdfast.ipfs.http.internal;

import io.holdfast.model.ClusterException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Collects a block from the daemon. Its size is unknown until it ends, so all arriving blocks share one limit. Thread-safe. */
@NullMarked
final class ArrivingBlock {
    private static final long MAX_BYTES = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);

    private final AtomicLong allBytes;
    private final List<byte[]> pieces = new ArrayList<>();
    private int size;
    private boolean isReleased;

    /** @param allBytes counts the bytes of all arriving blocks */
    ArrivingBlock(AtomicLong allBytes) {
        this.allBytes = allBytes;
    }

    synchronized void add(ByteBuffer piece) throws IOException {
        if (isReleased) {
            return;
        }
        byte[] bytes = new byte[piece.remaining()];
        piece.get(bytes);
        pieces.add(bytes);
        size += bytes.length;
        if (allBytes.addAndGet(bytes.length) > MAX_BYTES) {
            release();
            if (size > MAX_BYTES) {
                throw new IOException("longer than " + MAX_BYTES + " bytes");
            }
            throw new ClusterException.NotReady("more than " + MAX_BYTES + " bytes of blocks are arriving from the IPFS daemon: try again",
                    KuboErrors.RETRY);
        }
    }

    synchronized ByteBuffer join() {
        ByteBuffer block = ByteBuffer.allocate(size);
        pieces.forEach(block::put);
        pieces.clear();
        return block.flip();
    }

    synchronized void release() {
        if (!isReleased) {
            isReleased = true;
            pieces.clear();
            allBytes.addAndGet(-size);
        }
    }
}
