package io.holdfast.spi.census;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Whether a copy counts, or why it does not. The most urgent comes first. */
@NullMarked
public enum CopyStatus {
    /** A block is missing or altered. */
    DAMAGED,
    /** The peer could not pin the content, or its daemon has lost the pin. */
    FAILED,
    /** The peer does not answer. */
    AWAY,
    /** The peer's IPFS daemon does not answer. */
    DAEMON,
    /** The pin waits for room on the peer. */
    FULL,
    /** The pin is allocated to fewer members than it needs. */
    UNALLOCATED,
    /** The peer has not heard of the pin yet. */
    BEHIND,
    /** The pin is queued, or the daemon is fetching it. */
    PINNING,
    /** The peer has no allocation, but still keeps a whole copy. */
    KEPT,
    /** The peer has pinned the content, and knows of no damage. */
    PINNED;

    /** Whether a copy with this status counts. */
    public boolean isWhole() {
        return this == PINNED || this == KEPT;
    }

    /** The name that clients see: {@code damaged}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
