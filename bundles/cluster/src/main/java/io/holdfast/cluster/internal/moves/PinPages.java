package io.holdfast.cluster.internal.moves;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinType;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the pinset in pages, so that the State is never held for long. Pins without allocations, on every member or none, are left out. */
@NullMarked
final class PinPages {
    private static final int MOST_LOOKS = 100_000;
    /** A page ends early if its large pins take too much heap. */
    private static final long LARGE_PIN = 8 << 10;
    private static final long MOST_LARGE_BYTES = 8 << 20;

    private final Part<State> state;

    PinPages(Part<State> state) {
        this.state = state;
    }

    /**
     * Some pins in the order of their CIDs.
     *
     * @param lastSeen the last one that was looked at; null = there is none after it
     */
    record Page(List<Pin> pins, @Nullable Cid lastSeen) {}

    /** The pins that leave this peer. */
    static PinFilter leaving(PeerId peer) {
        return new PinFilter("", "", Map.of(MoveMark.FROM, peer.toString()), null);
    }

    /** The pins that are allocated to this peer. */
    static PinFilter on(PeerId peer) {
        return new PinFilter("", "", Map.of(), peer);
    }

    /** @param most that are given; a bounded number is looked at for them */
    Page read(PinFilter filter, @Nullable Cid after, int most) {
        return read(filter, PinPages::isPlaced, after, most, MOST_LOOKS);
    }

    /** The wanted ones among the next {@code most} pins of the whole pinset, with or without allocations. */
    Page scan(Predicate<Pin> wanted, @Nullable Cid after, int most) {
        return read(PinFilter.ALL, wanted, after, most, most);
    }

    private Page read(PinFilter filter, Predicate<Pin> wanted, @Nullable Cid after, int most, int mostLooks) {
        return state.get(s -> {
            List<Pin> found = new ArrayList<>();
            long largeBytes = 0;
            try (State.Pins pins = s.candidates(filter, after)) {
                for (int looks = 1; pins.next(); looks++) {
                    Pin pin = pins.pin();
                    if (filter.matches(pin) && wanted.test(pin)) {
                        found.add(pin);
                        largeBytes += Math.max(0, HeapSize.of(pin) - LARGE_PIN);
                    }
                    if (found.size() == most || looks == mostLooks || largeBytes > MOST_LARGE_BYTES) {
                        return new Page(found, pin.cid());
                    }
                }
            }
            return new Page(found, null);
        });
    }

    Optional<Pin> get(Cid cid) {
        return state.get(s -> s.get(cid));
    }

    /** Whether it is allocated to peers by name. */
    static boolean isPlaced(Pin pin) {
        return !pin.everywhere() && pin.type() != PinType.META && pin.allocations() != null && !pin.allocations().isEmpty();
    }

    /** The peers that pins are allocated to. */
    Set<PeerId> holders() {
        return state.get(State::allocated);
    }
}
