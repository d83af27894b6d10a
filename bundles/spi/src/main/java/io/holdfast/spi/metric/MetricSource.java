package io.holdfast.spi.metric;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Has figures to tell. A whiteboard service; or an object that serves a part ({@link io.holdfast.spi.part.Parts}) and implements this too: it
 * is asked while it serves.
 */
@ConsumerType
public interface MetricSource {
    /** Tells the figures of this moment. Any thread, maybe several at once; must not block. */
    void collect(MetricSink sink);

    /**
     * Begins to update figures that take time to find. A scrape calls this on whiteboard services, and waits up to a second for the result
     * before it calls {@link #collect}. Must not block. By default there is nothing to update.
     */
    default CompletionStage<?> refresh() {
        return CompletableFuture.completedFuture(null);
    }
}
