package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.Location;
import org.jspecify.annotations.NullMarked;

/**
 * The first and the last {@linkplain Location#position position} of a pin's blocks at the time of the pin. Each of these blocks still lies
 * in between, or is flagged as relocated. So garbage collection can protect the blocks below an unreadable one without its links.
 */
@NullMarked
record PinExtent(long first, long last) {
    static final PinExtent EMPTY = new PinExtent(Long.MAX_VALUE, 0);
    /** The extent of a pin that has recorded none. */
    static final PinExtent UNKNOWN = new PinExtent(0, Long.MAX_VALUE);

    PinExtent with(Location block) {
        return with(new PinExtent(block.position(), block.position()));
    }

    PinExtent with(PinExtent other) {
        return new PinExtent(Math.min(first, other.first), Math.max(last, other.last));
    }

    boolean mayContain(Location block) {
        return first <= last && (block.isRelocated() || (block.position() >= first && block.position() <= last));
    }
}
