package io.holdfast.spi.census;

import io.holdfast.model.PeerId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The totals of one count.
 *
 * @param at         when the count began
 * @param isCurrent  false if pins or members have changed since then, or may have
 * @param bySafety   the number of pins with each value
 * @param everywhere the pins that every member should hold
 * @param moving     the pins that are moving to another peer
 * @param shortages  the most urgent first. A pin counts once for each of its reasons
 */
@NullMarked
public record CopyCount(Instant at, boolean isCurrent, Map<Safety, Long> bySafety, long everywhere, long moving, List<Shortage> shortages,
        Map<PeerId, PeerTotals> byPeer) {
    /**
     * How many pins lack a copy for one reason.
     *
     * @param peer the peer that lacks the copies; null if the reason is counted for all peers together
     */
    public record Shortage(CopyStatus reason, @Nullable PeerId peer, long pins) {}

    /**
     * The pins of one peer.
     *
     * @param allocated the pins that are allocated to it
     * @param immovable those that no peer can take over, because they are allocated to all reachable members
     * @param onlyHere  the pins whose only copy it holds
     */
    public record PeerTotals(long allocated, long immovable, long onlyHere) {}

    /** The number of pins with one of these values. */
    public long pins(Set<Safety> safety) {
        return safety.stream().mapToLong(value -> bySafety.getOrDefault(value, 0L)).sum();
    }
}
