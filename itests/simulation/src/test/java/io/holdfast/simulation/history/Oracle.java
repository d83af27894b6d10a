package io.holdfast.simulation.history;

import io.holdfast.model.Cid;
import io.holdfast.model.PinType;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.world.Machine;
import io.holdfast.simulation.world.Observer;
import io.holdfast.simulation.world.World;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the first invariant: content that the cluster has had, and that a client still claims, can be read back byte for byte. It looks
 * only at the {@link Promise}s and at the daemons' blocks, and knows none of the product's rules.
 *
 * <p>A fault that destroys the last safe copy of a block excuses the cluster, until it has a whole copy again.
 */
final class Oracle implements Observer {
    /** A peer may release its copy against a verification of 30 s ago, and the answer may be slow. It cannot know of a later fault. */
    private static final long PROOF_AGE = 60_000;

    private final World world;
    private final EventLoop loop;
    private final List<Promise> promises;
    private final Statistics statistics;
    private final Map<Cid, Long> damagedAt = new HashMap<>();
    /** When the operator began to remove each machine. */
    private final Map<Machine, Long> leavingSince = new HashMap<>();
    /** Until when the removal of a machine counts as that of a dead one. */
    private final Map<Machine, Long> givenUpUntil = new HashMap<>();

    Oracle(World world, List<Promise> promises, Statistics statistics) {
        this.world = world;
        this.loop = world.loop();
        this.promises = promises;
        this.statistics = statistics;
    }

    /** Brings the promises up to date, and fails the history if one is broken. */
    void check() {
        promises.stream().filter(this::hasCopy).forEach(promise -> promise.wholeAt = loop.now());
        for (Promise promise : promises) {
            Promise next = promise.successor;
            if (next != null && (next.wholeAt >= loop.now() - PROOF_AGE || next.earliestExpiry != Promise.NEVER)) {
                promise.successor = null;
            }
            if (promise.isClaimed(loop.now())) {
                promise.isOwed = promise.isOwed || hasArrived(promise);
            } else {
                promise.isOwed &= promise.successor != null;
            }
            if (promise.isOwed) {
                checkReadable(promise);
            }
        }
    }

    private boolean hasCopy(Promise promise) {
        return world.machines().stream().anyMatch(m -> m.daemon().isWhole(promise.content.root(), promise.wasDirect ? 0 : -1));
    }

    /** A pin by CID promises no bytes until a peer that knows of the pin has fetched them. */
    private boolean hasArrived(Promise promise) {
        Cid root = promise.content.root();
        return world.running().stream().anyMatch(peer -> isSafe(peer.machine(), root) && peer.machine().daemon().isWhole(root, -1)
                && peer.state().get(root).filter(pin -> pin.type() == PinType.DATA && !pin.remoteFor(peer.machine().id())).isPresent());
    }

    private void checkReadable(Promise promise) {
        for (Cid block : promise.content.blocks()) {
            if (world.machines().stream().noneMatch(machine -> machine.daemon().isGood(block))) {
                loop.fail(promise + " is lost: no daemon has its block " + world.blocks().name(block)
                        + (promise.successor == null ? "" : ", and its successor " + promise.successor + " has no copy yet"));
            }
        }
    }

    /** A call has begun that may end a claim on this content. What it has replaced is no longer held for it. */
    void weakened(Promise promise) {
        replacing(promise, null);
    }

    /** @param by the content that takes over the last claim on the old one; null if that is not certain */
    void replacing(Promise old, Promise by) {
        old.successor = by == null || by.content.isSharded() ? null : by;
        promises.stream().filter(earlier -> earlier.successor == old)
                .forEach(earlier -> earlier.successor = earlier == by ? null : old.successor);
        check();
    }

    /** An add that began at this time has been acknowledged. */
    void added(Promise promise, long begunAt) {
        promise.isOwed |= !wasDamaged(promise.content.blocks(), begunAt);
    }

    /** Whether a client relies on this block. */
    boolean isOwed(Cid block) {
        return promises.stream().anyMatch(promise -> promise.isOwed && promise.content.blocks().contains(block));
    }

    /** Whether each pin that covers this block on this machine has a safe, good copy of the block elsewhere. */
    boolean isSpare(Machine machine, Cid block) {
        return machine.daemon().pins().entrySet().stream().filter(pin -> world.blocks().below(pin.getKey(), pin.getValue()).contains(block))
                .allMatch(pin -> world.machines().stream().anyMatch(other -> other != machine && isSafe(other, pin.getKey())
                        && other.daemon().isPinned(pin.getKey(), pin.getValue()) && other.daemon().isGood(block)));
    }

    /** A copy is not safe while its peer may still be acting on an old removal, or is leaving. */
    private boolean isSafe(Machine machine, Cid pin) {
        return machine.peer() != null && machine.peer().state().position() == world.log().last()
                && !machine.daemon().hasPendingUnpin(pin) && !leavingSince.containsKey(machine);
    }

    /** A fault is about to destroy these blocks on this machine. */
    void destroying(Machine machine, Collection<Cid> blocks) {
        blocks.forEach(block -> damagedAt.put(block, loop.now()));
        excuseUnlessSpare(machine, blocks);
    }

    private void excuseUnlessSpare(Machine machine, Collection<Cid> blocks) {
        for (Promise promise : promises) {
            if (promise.isOwed && blocks.stream().anyMatch(block -> promise.content.blocks().contains(block) && !isSpare(machine, block))) {
                promise.isOwed = false;
                statistics.count("losses excused by faults");
                loop.trace().note("(a fault may have taken the last copy of " + promise + ")");
            }
        }
    }

    private boolean wasDamaged(Collection<Cid> blocks, long since) {
        return blocks.stream().anyMatch(block -> damagedAt.getOrDefault(block, Long.MIN_VALUE) >= since);
    }

    private void excuseRecentDamage(Machine machine, Collection<Cid> blocks, long decidedAt) {
        excuseUnlessSpare(machine, blocks.stream().filter(block -> wasDamaged(List.of(block), decidedAt - PROOF_AGE)).toList());
    }

    /** The operator asks to remove this machine. If it cannot be reached, the operator has given up its copies. */
    void leaving(Machine machine, boolean isReachable) {
        leavingSince.putIfAbsent(machine, loop.now());
        if (!isReachable) {
            givenUpUntil.put(machine, loop.now() + Client.AFTERMATH);
        }
    }

    @Override
    public void pinned() {
        check();
    }

    @Override
    public void unpinning(Machine machine, Cid cid, long sentAt) {
        check();
        if (promises.stream().anyMatch(promise -> promise.isOwed && promise.content.root().equals(cid))) {
            statistics.count("copies of claimed content released");
        }
        excuseRecentDamage(machine, world.blocks().below(cid, machine.daemon().pins().get(cid)), sentAt);
    }

    @Override
    public void collected() {
        check();
    }

    @Override
    public void removed(Machine machine) {
        if (loop.now() <= givenUpUntil.getOrDefault(machine, Long.MIN_VALUE)) {
            statistics.count("dead peers removed");
            destroying(machine, machine.daemon().pinnedBlocks());
        } else {
            statistics.count("living peers removed");
            excuseRecentDamage(machine, machine.daemon().pinnedBlocks(), leavingSince.get(machine));
        }
        check();
    }
}
