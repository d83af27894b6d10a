package io.holdfast.spi.ipfs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ConsumerType;

/** Limits how fast {@link IpfsConnector#verify} reads. Thread-safe; never blocks. */
@NullMarked
@ConsumerType
@FunctionalInterface
public interface ReadPace {

    /** No limit. */
    ReadPace UNLIMITED = bytes -> CompletableFuture.completedFuture(null);

    /** Counts one block of this size. The reader waits for the stage before it continues, and fails if the stage fails. */
    CompletionStage<@Nullable Void> afterBlock(long bytes);
}
