package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.HolderProbe;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.model.PeerId;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.placement.PeerStanding.Condition;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.tracker.PinTracker;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What the peer that leads does for all pins, a step at a time. One thread steps, any may ask. */
@NullMarked
final class Upkeep {
    private final PeerId self;
    private final Part<Consensus> consensus;
    private final Part<Monitor> monitor;
    private final Allocations allocations;
    private final PinPages pins;
    private final Supplier<MoveConfig> config;
    private final Mover mover;
    private final Rebalancing rebalancing;
    private final Replicator replicator;
    private final StuckPins stuck;
    private final DaemonOutages outages;
    /** Whether the steps follow the changes of the pinset. A peer that does not lead ignores them. */
    private volatile boolean isWatching;

    Upkeep(PeerId self, Parts parts, Peers peers, Allocations allocations, HolderProbe copies, PinPages pins, Supplier<MoveConfig> config) {
        this.self = self;
        this.consensus = parts.part(Consensus.class);
        this.monitor = parts.part(Monitor.class);
        this.allocations = allocations;
        this.pins = pins;
        this.config = config;
        Failures failures = new Failures();
        mover = new Mover(pins, allocations, copies, failures, consensus, config);
        rebalancing = new Rebalancing(pins, allocations, mover::change);
        replicator = new Replicator(pins, allocations, mover::change);
        stuck = new StuckPins(new TrackerListing(self, peers, parts.part(PinTracker.class)), pins, allocations, copies, failures,
                mover::change);
        outages = new DaemonOutages(allocations);
    }

    /** Whether this peer leads. Where nobody leads alone, pins stay where they are. */
    boolean leads() {
        return consensus.get(c -> c.isReady() && c.leader().filter(self::equals).isPresent());
    }

    /** Does what there is to do now, if this peer leads. @return whether there is more to do at once */
    boolean step() {
        if (!leads() || !monitor.call(Monitor::ready).toCompletableFuture().isDone()) {
            isWatching = false;
            rebalancing.stop();
            return false;
        }
        if (!isWatching) {
            isWatching = true;
            outages.reset();
            replaced();
        }
        try {
            return lead(allocations.members(), config.get());
        } catch (RuntimeException e) {
            // the step may have dropped pins that it was about to correct
            replicator.reset();
            throw e;
        }
    }

    private boolean lead(Members members, MoveConfig now) {
        Map<PeerId, Condition> conditions = Departures.conditions(pins.holders(), members, now);
        boolean goesOn = mover.step(members, now.repinsAbsent() ? outages.apply(conditions, members, now.repinDelay()) : conditions);
        goesOn |= replicator.step(members, now.most());
        goesOn |= rebalancing.step(members, now.most());
        goesOn |= stuck.step(members, now);
        return goesOn;
    }

    /** Notes the applied changes that need a step. Quick. */
    void applied(List<PinChange> changes) {
        if (!isWatching) {
            return;
        }
        for (PinChange change : changes) {
            if (!change.isRemoval()) {
                replicator.applied(change.pin());
                mover.applied(change.pin());
            }
        }
    }

    /** The pinset has changed in an unknown way. */
    void replaced() {
        replicator.reset();
        mover.reset();
    }

    /** Makes all members equally full, from now on. */
    void rebalance() {
        rebalancing.begin(Levels.of(allocations.members()));
    }
}
