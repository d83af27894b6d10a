package io.holdfast.cluster.internal.census;

import io.holdfast.model.PeerId;
import org.jspecify.annotations.NullMarked;

/** A member, and whether its copies can be read. */
@NullMarked
record CensusMember(PeerId peer, Health health) {
    enum Health {
        UP,
        /** Its daemon answers, but takes no more pins. */
        FULL, DAEMON_DOWN, AWAY
    }

    boolean isReachable() {
        return health == Health.UP || health == Health.FULL;
    }
}
