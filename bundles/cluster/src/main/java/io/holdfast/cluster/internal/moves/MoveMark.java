package io.holdfast.cluster.internal.moves;

import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Reallocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a pin's metadata says while it moves: which peer it leaves. The one it moves to is the last of its allocations. So whoever leads
 * next finds the move and goes on with it.
 *
 * @param from      the peer that the pin leaves
 * @param balancing whether it leaves a peer that stays, only to make room there
 */
@NullMarked
record MoveMark(PeerId from, boolean balancing) {
    /** Its value is the peer that the pin leaves. */
    static final String FROM = Reallocation.MARK;
    private static final String BALANCING = Reallocation.MARK + "-to-balance";

    /** Null = the pin does not move. */
    static @Nullable MoveMark of(Pin pin) {
        Map<String, String> metadata = pin.options().metadata();
        String from = metadata == null ? null : metadata.get(FROM);
        return metadata == null || from == null ? null : new MoveMark(PeerId.parse(from), metadata.containsKey(BALANCING));
    }

    /** Whether the pin does not move. Unlike {@link #of}, this never fails. */
    static boolean isAbsent(Pin pin) {
        return pin.options().metadata() == null || !pin.options().metadata().containsKey(FROM);
    }

    private Map<String, String> marks() {
        return balancing ? Map.of(FROM, from.toString(), BALANCING, "true") : Map.of(FROM, from.toString());
    }

    /** The first step: the new peer gets the pin, the old one keeps it. */
    Reallocation begin(Pin pin, PeerId to) {
        List<PeerId> after = without(pin, to);
        after.add(to);
        return new Reallocation(pin.cid(), pin.allocations(), after, marks());
    }

    /** The last step: this peer, the old one or the new one, loses the pin. */
    static Reallocation end(Pin pin, PeerId leaving) {
        return new Reallocation(pin.cid(), pin.allocations(), without(pin, leaving), Map.of());
    }

    private static List<PeerId> without(Pin pin, PeerId peer) {
        List<PeerId> others = new ArrayList<>(pin.allocations());
        others.remove(peer);
        return others;
    }
}
