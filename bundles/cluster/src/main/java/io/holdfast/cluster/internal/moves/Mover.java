package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.moves.Course.Way;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.HolderProbe;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.placement.PeerStanding.Condition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the pins of peers that lose them, in two steps: another peer gets the pin, and when it has the content, the old one loses it. All
 * that it needs to know is in the pinset, so it goes on where another leader stopped. For one thread.
 */
@NullMarked
final class Mover {
    private static final Logger LOG = LoggerFactory.getLogger(Mover.class);

    private final PinPages pins;
    private final Allocations allocations;
    private final HolderProbe copies;
    private final Part<Consensus> consensus;
    private final Supplier<MoveConfig> config;
    private final Failures failures;
    private final Map<PeerId, Course> courses = new ConcurrentHashMap<>();
    private Map<PeerId, Condition> before = Map.of();

    Mover(PinPages pins, Allocations allocations, HolderProbe copies, Failures failures, Part<Consensus> consensus,
            Supplier<MoveConfig> config) {
        this.pins = pins;
        this.allocations = allocations;
        this.copies = copies;
        this.failures = failures;
        this.consensus = consensus;
        this.config = config;
    }

    /**
     * Does the next step of the moves under way, and begins others.
     *
     * @param conditions of all members, and of all others that pins are allocated to
     * @return whether something has changed, so that it is worth while to look again at once
     */
    boolean step(Members members, Map<PeerId, Condition> conditions) {
        if (!conditions.equals(before)) {
            before = conditions;
            courses.clear();
        }
        List<CompletableFuture<Boolean>> steps = new ArrayList<>();
        Set<PeerId> left = new HashSet<>();
        int most = config.get().most();
        for (PeerId from : conditions.keySet()) {
            for (Pin pin : pins.read(PinPages.leaving(from), null, most).pins()) {
                left.add(from);
                steps.add(advance(pin, members, conditions));
            }
        }
        conditions.forEach((from, condition) -> {
            if (Departures.loses(condition, config.get())) {
                Course course = courses.computeIfAbsent(from, p -> new Course(pins, p));
                long waited = course.waiting();
                course.goOn(pin -> steps.size() >= most ? Way.LATER : begin(pin, from, members, steps));
                if (course.waiting() > 0 && course.waiting() != waited) {
                    LOG.warn("no other peer can take the pins of {} now, of which there are {}: holdfast:explain <cid> says why",
                            from, course.waiting());
                }
                PeerView view = members.get(from);
                if (condition == Condition.LEAVING && view != null && view.mayLeave() && !left.contains(from) && course.isOver()) {
                    steps.add(remove(from));
                }
            }
        });
        return steps.stream().map(CompletableFuture::join).reduce(false, Boolean::logicalOr);
    }

    /** The move is over when the new copy is there; it is taken back when it is not needed any more, or the new peer fails. */
    private CompletableFuture<Boolean> advance(Pin pin, Members members, Map<PeerId, Condition> conditions) {
        MoveMark mark = MoveMark.of(pin);
        PeerId to = pin.allocations().get(pin.allocations().size() - 1);
        if (mark == null || to.equals(mark.from()) || !pin.allocations().contains(mark.from())) {
            return change(new Reallocation(pin.cid(), pin.allocations(), pin.allocations(), Map.of()));
        }
        boolean isNeeded = mark.balancing() || Departures.loses(conditions.getOrDefault(mark.from(), Condition.REMOVED), config.get());
        Condition condition = conditions.getOrDefault(to, Condition.REMOVED);
        if (isNeeded && condition == Condition.QUIET) {
            return CompletableFuture.completedFuture(false);
        }
        if (!isNeeded || condition != Condition.UP) {
            return takeBack(pin, to, mark);
        }
        return copies.ask(to, pin.cid()).thenCompose(copy -> switch (copy) {
            case PRESENT -> change(MoveMark.end(pin, mark.from()));
            case UNKNOWN -> CompletableFuture.completedFuture(false);
            case FETCHING -> isFull(to, members) ? takeBack(pin, to, mark) : CompletableFuture.completedFuture(false);
            case FAILED -> {
                LOG.warn("{} does not get {}: another peer is to hold it", to, pin.cid());
                failures.add(pin.cid(), to);
                yield takeBack(pin, to, mark);
            }
        }).toCompletableFuture();
    }

    private static boolean isFull(PeerId peer, Members members) {
        PeerView view = members.get(peer);
        return view != null && view.isFull();
    }

    /** Notes a changed pin: it may be allocated to a peer whose pins have all been moved already. Any thread may call this. */
    void applied(Pin pin) {
        if (!courses.isEmpty() && PinPages.isPlaced(pin) && MoveMark.isAbsent(pin)) {
            pin.allocations().forEach(this::again);
        }
    }

    /** Looks at the pins of all peers again, because the pinset has changed in an unknown way. */
    void reset() {
        courses.clear();
    }

    private CompletableFuture<Boolean> takeBack(Pin pin, PeerId to, MoveMark mark) {
        return change(MoveMark.end(pin, to)).thenApply(done -> {
            again(mark.from());
            return done;
        });
    }

    private void again(PeerId from) {
        Course course = courses.get(from);
        if (course != null) {
            course.again();
        }
    }

    private Way begin(Pin pin, PeerId from, Members members, List<CompletableFuture<Boolean>> steps) {
        if (MoveMark.of(pin) != null) {
            return Way.STAYS;
        }
        List<PeerId> others = pin.allocations().stream().filter(p -> !p.equals(from)).toList();
        // a new pin for the same content may have left more copies than it needs
        PeerId to = others.size() >= pin.options().replicationMax() ? others.get(others.size() - 1)
                : allocations.replacement(pin, from, failures.andHolders(pin, config.get().repinDelay()), members);
        if (to == null) {
            if (others.isEmpty() || allocations.judge(members, placer -> placer.isAnotherThinkable(pin))) {
                return Way.WAITS;
            }
            if (members.get(from) != null) {
                return Way.STAYS;
            }
            // a former member never confirms a copy, so its allocation would keep others from releasing theirs
            steps.add(change(MoveMark.end(pin, from)));
            return Way.MOVES;
        }
        steps.add(change(new MoveMark(from, false).begin(pin, to)));
        return Way.MOVES;
    }

    private CompletableFuture<Boolean> remove(PeerId peer) {
        LOG.info("{} has handed its pins over, and leaves the cluster", peer);
        return done(consensus.call(c -> c.rmPeer(peer)).toCompletableFuture(), "could not remove " + peer);
    }

    /** Does not fail; tells whether it was done. */
    CompletableFuture<Boolean> change(Reallocation move) {
        return done(consensus.call(c -> c.reallocate(move)).toCompletableFuture(), "could not move " + move.cid());
    }

    private static CompletableFuture<Boolean> done(CompletableFuture<Void> change, String failure) {
        return change.handle((v, e) -> {
            if (e != null) {
                LOG.debug("{}: {}", failure, ClusterException.of(e).getMessage());
            }
            return e == null;
        });
    }

    /** How many pins cannot leave this peer, since nobody can take them now. */
    long waiting(PeerId peer) {
        Course course = courses.get(peer);
        return course == null ? 0 : course.waiting();
    }
}
