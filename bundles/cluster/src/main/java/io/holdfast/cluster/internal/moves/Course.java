package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.moves.PinPages.Page;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Goes through the pins of one peer that loses them, again and again, until none is left that can go. One thread goes on, any may ask. */
@NullMarked
final class Course {
    /** What could not go may be able to later: another peer comes back, or gets room. */
    private static final long PAUSE = Duration.ofSeconds(10).toNanos();
    private static final int PAGE = 2_000;

    private final PinPages pins;
    private final PinFilter filter;
    private @Nullable Cid after;
    private boolean anyMoved;
    private long waiting;
    private volatile @Nullable End end;
    private volatile boolean isStale;
    private boolean isPassing;

    /**
     * What the last time was like that nothing could go.
     *
     * @param waiting how many pins may be able to go later
     * @param at      by the nano time
     */
    private record End(long waiting, long at) {}

    /** What is to happen with a pin. */
    enum Way {
        MOVES, STAYS,
        /** It cannot go now, but perhaps later. */
        WAITS,
        /** There is no room for more moves: it comes again. */
        LATER
    }

    /** Decides about one pin. */
    @FunctionalInterface
    interface Judge {
        Way judge(Pin pin);
    }

    Course(PinPages pins, PeerId peer) {
        this.pins = pins;
        this.filter = PinPages.on(peer);
    }

    /** Goes on by a bounded number of pins; does nothing when there is nothing to do now. */
    void goOn(Judge judge) {
        End last = end;
        if (last != null && !isPassing && !isStale && (last.waiting == 0 || System.nanoTime() - last.at < PAUSE)) {
            return;
        }
        if (after == null) {
            isStale = false;
            isPassing = true;
        }
        Page page = pins.read(filter, after, PAGE);
        for (Pin pin : page.pins()) {
            Way way = judge.judge(pin);
            if (way == Way.LATER) {
                return;
            }
            after = pin.cid();
            anyMoved |= way == Way.MOVES;
            waiting += way == Way.WAITS ? 1 : 0;
        }
        after = page.lastSeen();
        if (after == null) {
            end = anyMoved ? null : new End(waiting, System.nanoTime());
            isPassing = false;
            anyMoved = false;
            waiting = 0;
        }
    }

    /** Asks for another pass, because a pin of the peer has changed. */
    void again() {
        isStale = true;
    }

    /** Whether all has gone that can ever go. */
    boolean isOver() {
        End last = end;
        return last != null && last.waiting == 0 && !isPassing && !isStale;
    }

    /** How many pins wait for a peer that can take them. */
    long waiting() {
        End last = end;
        return last == null ? 0 : last.waiting;
    }
}
