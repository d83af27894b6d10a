package io.holdfast.ipfs.http.internal.hold;

import io.holdfast.model.Cid;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * An open call that holds kubo's pin lock. Garbage collection waits for it, and all later pins wait for that collection. Thread-safe.
 */
@NullMarked
public interface GcHold {
    /** Completes with true when kubo has taken the lock, and with false if the call ends before that. */
    CompletableFuture<Boolean> granted();

    /** Whether kubo holds the lock now. */
    boolean isHeld();

    /** Whether the call has ended. */
    boolean isOver();

    /** Pins this DAG recursively and without a name, ahead of a waiting collection, and then gives up the lock. */
    CompletableFuture<Void> pin(Cid root);

    /** Gives up the lock. Does nothing after {@link #pin}. Idempotent. */
    void release();
}
