package io.holdfast.api.overview.internal.copies;

import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.model.PeerId;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Why a pin lacks a copy.
 *
 * @param peer the peer that should hold the copy; null for {@link Reason#UNALLOCATED}
 */
public record Shortage(Reason reason, @Nullable PeerId peer) {
    /** The most urgent comes first. */
    public enum Reason {
        FAILED, AWAY, DAEMON, FULL,
        /** The pin has fewer members than it needs. */
        UNALLOCATED,
        /** The peer has not heard of the pin yet. */
        BEHIND, PINNING;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether the trackers list the pins with this reason, so that nobody has to read the pinset to find them. */
        boolean isListed() {
            return this == FAILED || this == FULL || this == PINNING;
        }
    }

    /** The line of the census that counts this shortage: one for each peer in trouble, and one for all peers' failures or work. */
    Shortage group() {
        return reason == Reason.FAILED || reason == Reason.PINNING ? new Shortage(reason, null) : this;
    }

    Fields toFields() {
        return new Fields().put("reason", reason.text()).put("peer", peer);
    }
}
