package io.holdfast.spi.copy;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ProviderType;

/** Decides which pins and unpins reach the daemon. Thread-safe. */
@NullMarked
@ProviderType
public interface ConnectorGuard {

    /** Pins on this daemon, or repairs the copy if it is damaged. Cancelling the future aborts that. */
    CompletableFuture<Void> pin(IpfsConnector daemon, Pin pin, LongConsumer progress);

    /** Unpins on this daemon, or records durably that the copy is kept until it is safe to release. */
    CompletableFuture<Void> unpin(IpfsConnector daemon, Cid cid);

    /** Whether this peer's copy is known to be damaged. Quick. */
    boolean isDamaged(Cid cid);
}
