package io.holdfast.cluster.internal.add;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the blocks of one add into the daemons of some peers at the same time. The slowest sets the pace; one that fails is left out, and
 * the add fails when none is left. Source: IPFS Cluster 1.1.6, adder/util.go.
 */
public final class BlockStreamer implements BlockOutput {
    private static final Logger LOG = LoggerFactory.getLogger(BlockStreamer.class);

    private final Map<PeerId, BlockTarget> targets;
    private final List<PeerId> allocations;
    private final AddBudget budget;
    private final Map<PeerId, Throwable> failures = new LinkedHashMap<>();
    private Map<PeerId, BlockTarget> live;
    private long inFlight;
    private long wanted;
    private CompletableFuture<Void> room;

    /**
     * Begins.
     *
     * @param allocations where the content is to be in the end
     * @param targets     at least one; closed here
     */
    public BlockStreamer(List<PeerId> allocations, Map<PeerId, BlockTarget> targets, AddBudget budget) {
        this.allocations = allocations;
        this.targets = targets;
        this.live = targets;
        this.budget = budget;
    }

    @Override
    public List<PeerId> allocations() {
        return allocations;
    }

    @Override
    public void put(Cid cid, byte[] block) {
        int counted = budget.sent(block.length);
        Map<PeerId, BlockTarget> to;
        synchronized (this) {
            inFlight += counted;
            to = live;
        }
        AtomicInteger pending = new AtomicInteger(to.size() + 1);
        AtomicBoolean isInUse = new AtomicBoolean();
        Runnable done = () -> {
            if (pending.decrementAndGet() == 0) {
                if (!isInUse.get()) {
                    budget.spares().give(block);
                }
                arrived(counted);
            }
        };
        to.forEach((peer, target) -> target.put(cid, block).whenComplete((v, e) -> {
            if (e != null || !target.hasCopied()) {
                // a call that failed may still be reading
                isInUse.set(true);
            }
            if (e != null) {
                failed(peer, e);
            }
            done.run();
        }));
        done.run();
    }

    private void arrived(int counted) {
        budget.arrived(counted);
        synchronized (this) {
            inFlight -= counted;
        }
        release();
    }

    private void failed(PeerId peer, Throwable e) {
        synchronized (this) {
            if (failures.putIfAbsent(peer, e) != null) {
                return;
            }
            Map<PeerId, BlockTarget> left = new LinkedHashMap<>(live);
            left.remove(peer);
            live = left;
        }
        release();
    }

    /** Completes when what is on its way counts for this at most; fails when no daemon is left. One at a time. */
    @Override
    public CompletionStage<Void> room(long limit) {
        CompletableFuture<Void> waiting = new CompletableFuture<>();
        synchronized (this) {
            wanted = limit;
            room = waiting;
        }
        release();
        return waiting;
    }

    private void release() {
        CompletableFuture<Void> waiting;
        ClusterException failure;
        synchronized (this) {
            failure = live.isEmpty() ? failure() : null;
            if (room == null || failure == null && inFlight > wanted) {
                return;
            }
            waiting = room;
            room = null;
        }
        if (failure != null) {
            waiting.completeExceptionally(failure);
        } else {
            waiting.complete(null);
        }
    }

    private ClusterException failure() {
        if (targets.size() == 1 && targets.values().iterator().next() instanceof LocalTarget) {
            return ClusterException.of(failures.values().iterator().next());
        }
        List<String> reasons = new ArrayList<>();
        failures.forEach((peer, e) -> reasons.add(peer + ": " + ClusterException.of(e).getMessage()));
        return new ClusterException.Refused("failed to put block on all destinations: " + String.join("; ", reasons));
    }

    /** Completes when all daemons that have not failed have stored all blocks; fails when there is none. */
    @Override
    public CompletionStage<Void> finish() {
        return room(0).thenCompose(v -> {
            Map<PeerId, BlockTarget> to;
            synchronized (this) {
                to = live;
            }
            List<CompletableFuture<Void>> ends = new ArrayList<>();
            to.forEach((peer, target) -> ends.add(target.end().handle((stored, e) -> {
                if (e != null) {
                    failed(peer, e);
                }
                return (Void) null;
            }).toCompletableFuture()));
            return CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new));
        }).thenCompose(v -> room(0)).thenAccept(v -> tell());
    }

    /** Those that failed so far. */
    @Override
    public synchronized List<PeerId> without() {
        return List.copyOf(failures.keySet());
    }

    @Override
    public synchronized List<FirstCopy.Holder> holders() {
        return live.entrySet().stream()
                .map(to -> new FirstCopy.Holder(to.getKey(), to.getValue() instanceof LocalTarget own ? own.daemon() : null)).toList();
    }

    /** Throws the failure of this peer's daemon, if it has failed. */
    synchronized void require(PeerId peer) {
        Throwable failure = failures.get(peer);
        if (failure != null) {
            throw ClusterException.of(failure);
        }
    }

    private synchronized void tell() {
        failures.forEach((peer, e) -> LOG.warn("an add went on without {}, which has not got all of its blocks: {}", peer,
                ClusterException.of(e).getMessage()));
    }

    @Override
    public void close() {
        targets.values().forEach(BlockTarget::close);
    }
}
