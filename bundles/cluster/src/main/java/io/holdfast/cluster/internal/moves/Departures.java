package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.model.PeerId;
import io.holdfast.spi.placement.PeerStanding.Condition;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Tells which peers lose their pins: who was removed, who is emptied, and who has been away for too long. */
@NullMarked
final class Departures {
    private Departures() {}

    static Condition condition(PeerId peer, Members members, MoveConfig config) {
        PeerView view = members.get(peer);
        if (view == null) {
            return Condition.REMOVED;
        }
        if (view.silence() != null) {
            return view.silence().compareTo(config.repinDelay()) >= 0 ? Condition.GONE : Condition.QUIET;
        }
        if (view.isDraining()) {
            return view.isLeaving() ? Condition.LEAVING : Condition.DRAINING;
        }
        return Condition.UP;
    }

    /** Of all members, and of these others. */
    static Map<PeerId, Condition> conditions(Collection<PeerId> others, Members members, MoveConfig config) {
        TreeSet<PeerId> all = new TreeSet<>(others);
        members.all().forEach(p -> all.add(p.peer()));
        Map<PeerId, Condition> conditions = new TreeMap<>();
        all.forEach(p -> conditions.put(p, condition(p, members, config)));
        return conditions;
    }

    /** Whether others take over the pins of such a peer. */
    static boolean loses(Condition condition, MoveConfig config) {
        return switch (condition) {
            case UP, QUIET -> false;
            case GONE -> config.repinsAbsent();
            case DRAINING, LEAVING, REMOVED -> true;
        };
    }
}
