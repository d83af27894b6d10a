package io.holdfast.tracker.engine.listing;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import io.holdfast.tracker.engine.operation.TrackedPin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;

/**
 * The pins of the pinset that pass a filter, found by the State's index, each with what is known of it when it is given. Between two
 * pieces it holds no State, as {@link PinsetWalk}, but the pins that it found ahead: to begin a search anew costs more than to go on.
 */
final class PinsetSearch implements PairSource {
    /** So many are looked at in one search, however few of them pass. */
    private static final int LOOKS = 4096;

    private final Part<State> state;
    private final Function<Cid, TrackedPin> known;
    private final PinFilter filter;
    private final Queue<Pin> found = new ArrayDeque<>();
    private Cid after;
    private int looks = 64;
    private boolean ended;

    PinsetSearch(Part<State> state, Function<Cid, TrackedPin> known, PinFilter filter, Cid after) {
        this.state = state;
        this.known = known;
        this.filter = filter;
        this.after = after;
    }

    @Override
    public List<PinsetWalk.Pair> next(int max) {
        if (found.isEmpty()) {
            if (ended) {
                return null;
            }
            state.get(this::search);
        }
        List<PinsetWalk.Pair> out = new ArrayList<>(Math.min(max, found.size()));
        while (out.size() < max && !found.isEmpty()) {
            Pin pin = found.remove();
            TrackedPin of = known.apply(pin.cid());
            // what nothing is known of may be for other peers, or may have left the pinset since it was found
            if (of != null || state.get(s -> s.get(pin.cid())).isPresent()) {
                out.add(new PinsetWalk.Pair(pin.cid(), pin, of));
            }
        }
        return out;
    }

    private Void search(State from) {
        try (State.Pins pins = from.candidates(filter, after)) {
            long bytes = 0;
            for (int look = 0; look < looks && bytes < HeapSize.BATCH; look++) {
                ended = !pins.next();
                if (ended) {
                    break;
                }
                after = pins.cid();
                Pin pin = pins.pin();
                if (filter.matches(pin)) {
                    found.add(pin);
                    bytes += HeapSize.of(pin);
                }
            }
        }
        // the first ones are to be there at once
        looks = LOOKS;
        return null;
    }
}
