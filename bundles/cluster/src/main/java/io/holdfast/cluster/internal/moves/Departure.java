package io.holdfast.cluster.internal.moves;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes this peer out of the cluster. It tells the members that it is {@link PeerView#HANDING_OVER} until others have confirmed all that
 * it holds. Only then does it say {@link PeerView#LEAVING}, upon which a leader of any version removes it. One thread steps; any may ask.
 */
@NullMarked
final class Departure {

    private static final Logger LOG = LoggerFactory.getLogger(Departure.class);

    private final PeerId self;
    private final DrainFlag flag;
    private final Part<CopyKeeper> keeper;
    private final Part<Consensus> consensus;
    private final Part<Monitor> monitor;
    private final Allocations allocations;
    private final PinPages pins;
    private CompletableFuture<?> running = completedFuture(null);
    private boolean isHandedOver;
    /** Counts the changes of the flag. An answer of the keeper counts only for the departure that it was asked about. */
    private int round;

    Departure(PeerId self, DrainFlag flag, Parts parts, Allocations allocations, PinPages pins) {
        this.self = self;
        this.flag = flag;
        this.keeper = parts.part(CopyKeeper.class);
        this.consensus = parts.part(Consensus.class);
        this.monitor = parts.part(Monitor.class);
        this.allocations = allocations;
        this.pins = pins;
    }

    /** The value of this peer's metric {@link PeerView#DRAINING}; empty if it has none. */
    synchronized String metric() {
        return isLeaving() && !isHandedOver ? PeerView.HANDING_OVER : flag.value();
    }

    private boolean isLeaving() {
        return flag.value().equals(DrainFlag.LEAVING);
    }

    /** Stores the flag, and tells the keeper and the members. */
    CompletionStage<Void> set(String how) {
        store(how);
        return tellKeeper().thenCompose(isLeaving -> monitor.call(Monitor::publish));
    }

    private synchronized void store(String how) {
        if (!how.equals(flag.value())) {
            flag.set(how);
            isHandedOver = false;
            round++;
        }
    }

    /** Also ends the departure of a peer that has been removed. It would otherwise leave the next cluster that it joins. */
    private CompletionStage<Boolean> tellKeeper() {
        return consensus.call(c -> completedFuture(c.peers().size() > 1)).thenCompose(hasOthers -> keeper.call(k -> {
            synchronized (this) {
                if (!hasOthers && isLeaving()) {
                    store(DrainFlag.NONE);
                }
                k.setLeaving(isLeaving());
                return completedFuture(isLeaving());
            }
        }));
    }

    /** Call this every second. */
    void step() {
        if (running.isDone()) {
            running = (isLeaving() ? handOver() : tellKeeper()).toCompletableFuture();
        }
    }

    /** The proofs begin when the pins have moved, so that the new holders are asked only once. */
    private CompletionStage<?> handOver() {
        List<Pin> named = pins.read(PinPages.on(self), null, 1).pins();
        boolean isMoving = !named.isEmpty() && allocations.judge(allocations.members(), placer -> placer.isAnotherThinkable(named.get(0)));
        int asked = round();
        return tellKeeper().thenCompose(isLeaving -> isLeaving && !isMoving
                ? keeper.call(CopyKeeper::checkHandOver).thenApply(String::isEmpty)
                : completedFuture(false)).thenCompose(isDone -> conclude(asked, isDone, named.isEmpty()));
    }

    private synchronized int round() {
        return round;
    }

    private CompletionStage<Void> conclude(int asked, boolean isDone, boolean holdsNothingByName) {
        boolean hasChanged;
        synchronized (this) {
            if (asked != round) {
                return completedFuture(null);
            }
            hasChanged = isHandedOver != isDone;
            isHandedOver = isDone;
        }
        if (isDone && hasChanged) {
            LOG.info("other members have confirmed their copies of all pins on this peer, so it may leave");
        }
        // the leader of an older version may not remove anybody
        return (hasChanged ? monitor.call(Monitor::publish) : CompletableFuture.<Void>completedFuture(null))
                .thenCompose(told -> isDone && holdsNothingByName ? consensus.call(c -> c.rmPeer(self)) : completedFuture(null));
    }
}
