package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.store.KeepReason;
import io.holdfast.keeper.internal.store.KeptCopy;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.consensus.Consensus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The rules that decide whether this peer may release a copy. Reads the State and changes nothing. Thread-safe. */
@NullMarked
public final class ReleasePolicy {

    /** A copy at the start of a longer chain of replacements stays until its own entry has left the trash. */
    private static final int MAX_REPLACEMENTS = 1024;

    private final KeeperPeer peer;
    private final KeeperLoop loop;
    private final PinsetSyncCheck catchUp;
    private final Supplier<Duration> retention;
    /** The process before this one may have begun to unpin any kept copy. */
    private final long startDoubtUntil;
    private volatile boolean isLeaving;

    /** @param hasKeptCopies whether the store had kept copies at the start */
    public ReleasePolicy(KeeperPeer peer, KeeperLoop loop, PinsetSyncCheck catchUp, Supplier<Duration> retention, boolean hasKeptCopies) {
        this.peer = peer;
        this.loop = loop;
        this.catchUp = catchUp;
        this.retention = retention;
        this.startDoubtUntil = hasKeptCopies ? loop.now() + CidActivity.DOUBT_MILLIS : 0;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    void setLeaving(boolean leaving) {
        isLeaving = leaving;
    }

    /** Whether an unpin from before the start may still remove this copy. */
    boolean mayBeUnpinned(@Nullable KeptCopy kept) {
        return kept != null && kept.adds().isEmpty() && kept.position() == 0 && loop.now() < startDoubtUntil;
    }

    /** Says why this peer cannot rely on what its pinset says of the CID; empty if it can. */
    Optional<String> pinsetDoubt(Cid cid) {
        return catchUp.isDone() ? peer.askConsensus(consensus -> consensus.reasonToKeep(cid))
                : Optional.of("this peer's pinset has not caught up with the cluster");
    }

    /** Whether an add has stored the copy, and the State may not have its pin yet. */
    boolean awaitsCommit(KeptCopy kept) {
        return !kept.adds().isEmpty() || kept.position() > peer.position();
    }

    /** Whether it is certain that the pinset asks only for the root block of this CID. */
    boolean allowsDirect(Cid cid, @Nullable KeptCopy kept) {
        try {
            Pin pin = (kept != null && awaitsCommit(kept)) || pinsetDoubt(cid).isPresent() ? null : peer.pin(cid);
            return pin != null && pin.maxDepth() == 0;
        } catch (ClusterException e) {
            return false;
        }
    }

    /** @param kept the CID's record; null if it has none */
    ReleaseDecision decide(Cid cid, @Nullable KeptCopy kept) {
        try {
            return judge(cid, kept);
        } catch (ClusterException e) {
            return new ReleaseDecision.Wait(KeepReason.PINSET, "the pinset cannot be read: " + e.getMessage(), 0);
        }
    }

    private ReleaseDecision judge(Cid cid, @Nullable KeptCopy kept) {
        if (kept != null && awaitsCommit(kept)) {
            return new ReleaseDecision.Wait(KeepReason.ADD, "an add has stored it, and its pin has not reached this peer",
                    kept.adds().values().stream().min(Long::compare).orElse(0L));
        }
        // asked first: a pinset that catches up between the two questions must not vouch for the older answer
        Optional<String> doubt = pinsetDoubt(cid);
        Pin pin = peer.pin(cid);
        if (pin != null && peer.isAllocated(pin)) {
            return ofAllocated(pin, kept);
        }
        if (doubt.isPresent()) {
            return new ReleaseDecision.Wait(KeepReason.PINSET, doubt.get(), 0);
        }
        if (pin == null) {
            return ofRemoved(cid, kept);
        }
        return pin.type() == PinType.META ? new ReleaseDecision.Release() : byOthers(KeepReason.PROOF, pin);
    }

    private ReleaseDecision ofAllocated(Pin pin, @Nullable KeptCopy kept) {
        if (kept != null && isLeaving) {
            return byOthers(KeepReason.LEAVING, pin);
        }
        return mayBeUnpinned(kept)
                ? new ReleaseDecision.Wait(KeepReason.UNPIN_FAILED, "an unpin from before the restart may still be running",
                        startDoubtUntil)
                : new ReleaseDecision.Needed();
    }

    private ReleaseDecision.Prove byOthers(KeepReason reason, Pin pin) {
        return proof(reason, pin, holders(pin).stream().filter(holder -> !holder.equals(peer.id())).toList());
    }

    private List<PeerId> holders(Pin pin) {
        return pin.everywhere() ? peer.askConsensus(Consensus::peers) : Objects.requireNonNullElse(pin.allocations(), List.of());
    }

    private static ReleaseDecision.Prove proof(KeepReason reason, Pin pin, List<PeerId> peers) {
        return new ReleaseDecision.Prove(reason, pin, peers, Math.max(1, Math.min(pin.options().replicationMin(), peers.size())));
    }

    private ReleaseDecision ofRemoved(Cid cid, @Nullable KeptCopy kept) {
        if (kept == null && retention.get().isZero() && !peer.state().get(Trash::mayHaveReplacements)) {
            // retention is off and no pin was replaced, so skip the trash lookup
            return new ReleaseDecision.Release();
        }
        RemovedPin removed = removed(cid);
        Cid next = removed == null ? null : removed.replacedBy();
        if (kept != null && kept.reason() == KeepReason.RETENTION) {
            // its successor has been proven already
            next = null;
        } else if (kept != null && removed == null) {
            next = kept.successor();
        }
        return next == null ? retained(removed) : ofReplaced(next, removed);
    }

    /** Follows the replacements to a pin of the pinset. The hold ends if the last of them was simply removed. */
    private ReleaseDecision ofReplaced(Cid first, @Nullable RemovedPin removed) {
        Set<Cid> seen = new HashSet<>();
        for (Cid next = first; next != null && seen.add(next);) {
            Pin successor = peer.pin(next);
            if (successor != null) {
                return bySuccessor(successor);
            }
            if (seen.size() == MAX_REPLACEMENTS) {
                return new ReleaseDecision.Wait(KeepReason.REPLACED,
                        "it was replaced more than " + MAX_REPLACEMENTS + " times in a row", 0);
            }
            RemovedPin replaced = removed(next);
            next = replaced == null ? null : replaced.replacedBy();
        }
        return retained(removed);
    }

    /** The proof that a successor, or a shard of one, has its copies. */
    ReleaseDecision.Prove bySuccessor(Pin successor) {
        if (isLeaving) {
            return byOthers(KeepReason.REPLACED, successor);
        }
        return proof(KeepReason.REPLACED, successor, successor.everywhere() ? List.of(peer.id()) : holders(successor));
    }

    /** What must happen with the copy of a removed pin if no successor needs it. */
    ReleaseDecision retained(Cid cid) {
        return retained(removed(cid));
    }

    private ReleaseDecision retained(@Nullable RemovedPin removed) {
        Duration time = retention.get();
        if (removed == null || time.isZero() || removed.removedAt().plus(time).toEpochMilli() <= loop.now()) {
            return new ReleaseDecision.Release();
        }
        Instant end = removed.removedAt().plus(time);
        return new ReleaseDecision.Wait(KeepReason.RETENTION, "its pin is in the trash, and its blocks stay until " + end,
                end.toEpochMilli());
    }

    /** The pin that says which blocks the kept copy has: that of the pinset, else that of the trash, else a recursive one. */
    Pin lastPin(Cid cid) {
        Pin pin = peer.pin(cid);
        if (pin != null) {
            return pin;
        }
        RemovedPin removed = removed(cid);
        return removed == null ? Pin.of(cid) : KeeperPeer.slim(removed.pin());
    }

    private @Nullable RemovedPin removed(Cid cid) {
        return peer.state().get(state -> Trash.find(state, cid)).orElse(null);
    }
}
