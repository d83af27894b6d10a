package io.holdfast.ipfs.http.internal;

import org.jspecify.annotations.NullMarked;

/** How long a call may last. Each kind has places of its own, so that calls that wait for the network do not hold up the others. */
@NullMarked
enum CallKind {
    /** The daemon answers from what it has. */
    SHORT(64),
    /** The daemon sends a block that it has. Each of these calls holds a block in memory. */
    LOCAL_BLOCK(8),
    /** As {@link #LOCAL_BLOCK}, for a verification, a repair or an add. */
    CHECK(8),
    /** Keeps garbage collection away from an upload. */
    HOLD(256),
    /** The daemon may look for content on its network, up to the timeout if nobody has it. */
    LOOKUP(512),
    /** Lasts as long as its work, such as a pin. */
    LONG(1024);

    /** How many run at the same time; the others wait. */
    final int places;

    CallKind(int places) {
        this.places = places;
    }
}
