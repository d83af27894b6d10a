package io.holdfast.ipfs.http.internal.supply;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** The blocks that the daemon holds. */
@NullMarked
public interface DaemonStore {
    /** Reads this block. Fails with {@code NotFound} if the daemon lacks it; the daemon does not search its network. */
    CompletableFuture<ByteBuffer> get(Cid cid);

    /** As {@link #get}, without the bytes. */
    CompletableFuture<?> stat(Cid cid);

    /** Stores this block. */
    CompletableFuture<Void> put(Cid cid, ByteBuffer block);
}
