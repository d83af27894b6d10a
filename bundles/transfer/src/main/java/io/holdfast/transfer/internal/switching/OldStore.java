package io.holdfast.transfer.internal.switching;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.transfer.internal.copy.BlockChecks;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.switching.ConnectorVariants.OpenConnector;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Keeps an old connector running, only to read from it. Thread-safe. */
final class OldStore implements AutoCloseable {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private final String variant;
    private final ConnectorVariants connectors;
    private volatile @Nullable OpenConnector open;
    /** After a read has timed out, clients do not wait for this store until this time. */
    private volatile long skippedUntil = System.nanoTime();
    private boolean isClosed;

    OldStore(String variant, ConnectorVariants connectors) {
        this.variant = variant;
        this.connectors = connectors;
    }

    /** Returns the connector, and starts it if it does not run. Blocks; throws {@code NotReady} if it cannot start. */
    synchronized IpfsConnector connector() {
        if (isClosed) {
            throw BlockingCalls.outage("the transfer has ended");
        }
        OpenConnector current = open;
        if (current == null || current.isStale()) {
            release();
            current = connectors.open(variant);
            open = current;
        }
        return current.service();
    }

    /** Completes with empty unless the store gives a block that matches its hash. Never blocks or fails. */
    CompletableFuture<Optional<ByteBuffer>> find(Cid cid) {
        OpenConnector current = open;
        if (current == null || current.isStale() || System.nanoTime() - skippedUntil < 0) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<ByteBuffer> read = current.service().getLocalBlock(cid);
        return read.thenApply(block -> Optional.of(BlockChecks.checked(cid, block)))
                .orTimeout(READ_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(e -> {
                    if (ClusterException.of(e).getCause() instanceof TimeoutException) {
                        skippedUntil = System.nanoTime() + READ_TIMEOUT.multipliedBy(3).toNanos();
                        read.cancel(false);
                    }
                    return Optional.empty();
                });
    }

    private void release() {
        OpenConnector current = open;
        open = null;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        release();
    }
}
