package io.holdfast.simulation.world;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.RepoStat;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * An IPFS daemon and its repository. It promises no more than {@link IpfsConnector} does: garbage collection can come at any moment and
 * spares only what is pinned or being pinned, an altered block goes unnoticed until it is read, and blocks are durable only once pinned.
 */
public final class IpfsDaemon {
    /** So small that a few blocks make a difference to rebalancing. */
    private static final long CAPACITY = 4_000;

    private final World world;
    private final EventLoop loop;
    private final Machine machine;
    private final Map<Cid, byte[]> blocks = new LinkedHashMap<>();
    private final Set<Cid> unsynced = new LinkedHashSet<>();
    /** The depth of each pin. */
    private final Map<Cid, Integer> pins = new TreeMap<>();
    /** The blocks of the pins that are running. */
    private final List<Set<Cid>> wanted = new ArrayList<>();
    private final List<Unpin> pendingUnpins = new ArrayList<>();
    private final Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
    private int run;
    private boolean isUp = true;

    /** @param answeredAt when the peer has handled the answer at the latest */
    private record Unpin(Cid cid, long sentAt, long answeredAt) {}

    /** A state in which the daemon runs, but badly. */
    public enum Trouble {
        /** Each block takes seconds to fetch or verify. */
        SLOW_FETCHES,
        /** An unpin takes up to 20 s. */
        SLOW_UNPINS,
        /** An unpin fails, and may still take effect within 100 s. */
        FAILING_UNPINS,
        /** No block is stored. */
        FULL
    }

    IpfsDaemon(World world, Machine machine) {
        this.world = world;
        this.loop = world.loop();
        this.machine = machine;
    }

    public Set<Trouble> troubles() {
        return troubles;
    }

    public boolean isUp() {
        return isUp;
    }

    /** Changes whenever the daemon stops. Calls of an earlier run have no effect. */
    int run() {
        return run;
    }

    public void stop() {
        isUp = false;
        run++;
        wanted.clear();
        pendingUnpins.clear();
    }

    public void start() {
        if (!isUp && !machine.isRetired()) {
            isUp = true;
            if (machine.peer() != null) {
                machine.peer().daemonAnswers();
            }
        }
    }

    void losePower() {
        stop();
        blocks.keySet().removeAll(unsynced);
        unsynced.clear();
    }

    /** Stops the daemon, and empties its repository. It keeps its ID. */
    public void wipe() {
        stop();
        blocks.clear();
        pins.clear();
    }

    public void delete(Cid block) {
        blocks.remove(block);
    }

    public void alter(Cid block) {
        blocks.computeIfPresent(block, (cid, data) -> Arrays.copyOf(data, data.length + 1));
    }

    public void collectGarbage() {
        Set<Cid> live = pinnedBlocks();
        wanted.forEach(live::addAll);
        if (isUp && blocks.keySet().retainAll(live)) {
            loop.trace().detail(machine + " collects garbage");
            world.observer().collected();
        }
    }

    /** The blocks that its pins cover, whether it has them or not. */
    public Set<Cid> pinnedBlocks() {
        Set<Cid> covered = new LinkedHashSet<>();
        pins.forEach((cid, depth) -> covered.addAll(world.blocks().below(cid, depth)));
        return covered;
    }

    /** The depth of each pin, by its CID. */
    public Map<Cid, Integer> pins() {
        return Collections.unmodifiableMap(pins);
    }

    /** Whether it has this block with its true bytes. */
    public boolean isGood(Cid block) {
        return blocks.containsKey(block) && Arrays.equals(blocks.get(block), world.blocks().bytes(block));
    }

    /** Whether it pins this CID at least so deep. */
    public boolean isPinned(Cid cid, int depth) {
        Integer pinned = pins.get(cid);
        return pinned != null && (pinned != 0 || depth == 0);
    }

    /** Whether it pins this CID, and has each block that the pin needs. */
    public boolean isWhole(Cid cid, int depth) {
        return isPinned(cid, depth) && world.blocks().below(cid, depth).stream().allMatch(this::isGood);
    }

    public boolean hasPendingUnpin(Cid cid) {
        return pendingUnpins.stream().anyMatch(unpin -> unpin.cid.equals(cid));
    }

    boolean has(Cid block) {
        return blocks.containsKey(block);
    }

    RepoStat stat() {
        return new RepoStat(blocks.values().stream().mapToLong(data -> data.length).sum(), CAPACITY);
    }

    void store(Cid block, byte[] data) {
        if (isGood(block)) {
            return;
        }
        if (troubles.contains(Trouble.FULL)) {
            throw new ClusterException.NoSpace("no space left on device");
        }
        blocks.put(block, data);
        if (!pinnedBlocks().contains(block)) {
            unsynced.add(block);
        }
    }

    /** Gets a good block from another daemon or from the IPFS network. @return whether anybody had it */
    boolean fetch(Cid block) {
        boolean isFound = world.isOutside(block) || !machine.isCutOff() && world.machines().stream()
                .anyMatch(other -> !other.isCutOff() && other.daemon().isUp && other.daemon().isGood(block));
        if (isFound) {
            store(block, world.blocks().bytes(block));
        }
        return isFound;
    }

    /** Spares these blocks until the returned task runs. */
    Runnable spare(Set<Cid> needed) {
        wanted.add(needed);
        return () -> wanted.removeIf(some -> some == needed);
    }

    void pin(Cid cid, int depth) {
        if (!Objects.equals(pins.put(cid, depth), depth)) {
            loop.trace().note(machine + " pins " + world.blocks().name(cid) + (depth == 0 ? " directly" : ""));
        }
        unsynced.removeAll(world.blocks().below(cid, depth));
        world.observer().pinned();
    }

    /** Takes an unpin, which takes effect after this many milliseconds unless the daemon stops. */
    void unpin(Cid cid, long delay, long answerTime) {
        Unpin unpin = new Unpin(cid, loop.now(), loop.now() + answerTime);
        pendingUnpins.add(unpin);
        loop.after(delay, () -> carryOut(unpin));
    }

    private void carryOut(Unpin unpin) {
        if (pendingUnpins.stream().anyMatch(pending -> pending == unpin) && pins.containsKey(unpin.cid)) {
            long delay = loop.now() - unpin.sentAt;
            loop.trace().note(machine + " unpins " + world.blocks().name(unpin.cid) + (delay > 1_000 ? ", " + delay + " ms late" : ""));
            world.observer().unpinning(machine, unpin.cid, unpin.sentAt);
            pins.remove(unpin.cid);
            loop.after(loop.chance(0.5) ? 0 : loop.between(0, 3_000), this::collectGarbage);
        }
        pendingUnpins.removeIf(pending -> pending == unpin);
    }

    /** Its peer has died. An unpin that the peer was still waiting for ends now, one way or the other: see docs/durability.md. */
    void dropConnection() {
        for (Unpin unpin : List.copyOf(pendingUnpins)) {
            if (loop.now() <= unpin.answeredAt && loop.chance(0.5)) {
                carryOut(unpin);
            }
        }
        pendingUnpins.removeIf(unpin -> loop.now() <= unpin.answeredAt);
    }
}
