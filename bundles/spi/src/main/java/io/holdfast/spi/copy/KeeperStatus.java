package io.holdfast.spi.copy;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of one peer's copies.
 *
 * @param damaged copies that wait for a repair
 * @param kept    copies that the pinset no longer asks for, and that the peer may not release yet
 * @param leaving why the peer may not leave the cluster yet; empty if it may, or if it is not leaving
 */
@NullMarked
public record KeeperStatus(long damaged, long kept, String leaving, Scrub scrub) {

    /**
     * The current or the last pass of the scrub.
     *
     * @param begun      when the pass began; null before the first one
     * @param ended      when it ended; null while it runs
     * @param isOnDemand whether an operator asked for it; it then runs at full speed
     * @param visited    the pins that it has visited, including those of other peers
     * @param total      the size of the pinset
     * @param bytes      the bytes that it has read
     * @param damaged    the damaged or missing copies that it has found
     */
    public record Scrub(@Nullable Instant begun, @Nullable Instant ended, boolean isOnDemand, long visited, long total, long bytes,
            long damaged) {}
}
