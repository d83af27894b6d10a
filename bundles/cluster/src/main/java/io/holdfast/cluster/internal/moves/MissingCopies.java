package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.moves.PinPages.Page;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.placement.PeerStanding.Condition;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Counts the pins that fewer peers hold than they need, when a peer has come, left or been given up, and now and then. For one thread. */
@NullMarked
final class MissingCopies {
    private static final int PAGE = 5_000;
    private static final long AGAIN = Duration.ofMinutes(10).toNanos();

    private final PinPages pins;
    private Map<PeerId, Condition> seen = Map.of();
    private @Nullable Cid after;
    private boolean isLooking;
    private long ended;
    private long found;
    private volatile long last;

    MissingCopies(PinPages pins) {
        this.pins = pins;
    }

    /** Looks at some more pins. @return whether there are more to look at now */
    boolean step(Map<PeerId, Condition> conditions) {
        Map<PeerId, Condition> lasting = new TreeMap<>(conditions);
        lasting.replaceAll((peer, condition) -> condition == Condition.QUIET ? Condition.UP : condition);
        if (!lasting.equals(seen) || !isLooking && System.nanoTime() - ended > AGAIN) {
            seen = lasting;
            isLooking = true;
            after = null;
            found = 0;
        }
        if (!isLooking) {
            return false;
        }
        Page page = pins.read(PinFilter.ALL, after, PAGE);
        found += page.pins().stream().filter(pin -> isShort(pin, conditions)).count();
        after = page.lastSeen();
        if (after == null) {
            isLooking = false;
            ended = System.nanoTime();
            last = found;
        }
        return isLooking;
    }

    /** Whether fewer peers hold it than it needs; who is away for a moment counts. */
    static boolean isShort(Pin pin, Map<PeerId, Condition> conditions) {
        return pin.allocations().stream().filter(p -> Departures.counts(conditions.getOrDefault(p, Condition.REMOVED))).count() < pin
                .options().replicationMin();
    }

    /** How many there were when all were last looked at. */
    long last() {
        return last;
    }
}
