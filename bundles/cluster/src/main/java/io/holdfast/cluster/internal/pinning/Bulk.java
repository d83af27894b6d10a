package io.holdfast.cluster.internal.pinning;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Changes by the thousand: judged by the rules and handed to the consensus by one thread, in the order in which they came, so many at a
 * time that they share its syncs and leave room for others. What the consensus has no room for waits.
 */
public final class Bulk {
    /** Changes with the consensus at a time. */
    static final int MOST = 4096;
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final long IDLE_SECONDS = 10;
    /** Each stored pin may be large. */
    private static final int PINS_PER_READ = 16;

    private final Pinning pinning;
    private final Part<Consensus> consensus;
    private final Part<State> state;
    private final Duration patience;
    private final Semaphore room = new Semaphore(MOST);
    private final ThreadPoolExecutor thread;
    // not one of the consensus: what is done with an answer, the reading of more lines, would hold up the answers of others
    private final ThreadPoolExecutor answers;
    private volatile boolean stopped;

    public Bulk(Pinning pinning, Part<Consensus> consensus, Part<State> state) {
        this(pinning, consensus, state, PATIENCE);
    }

    /** @param patience how long a consensus may have no room for anything */
    public Bulk(Pinning pinning, Part<Consensus> consensus, Part<State> state, Duration patience) {
        this.pinning = pinning;
        this.consensus = consensus;
        this.state = state;
        this.patience = patience;
        thread = thread("holdfast-bulk", new ThreadPoolExecutor.AbortPolicy());
        answers = thread("holdfast-bulk-answers", (task, executor) -> task.run());
    }

    /** One that is there only while there is something to do. */
    private static ThreadPoolExecutor thread(String name, RejectedExecutionHandler stopped) {
        ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), r -> {
            Thread t = new Thread(null, r, name, 0, false);
            t.setDaemon(true);
            return t;
        }, stopped);
        thread.allowCoreThreadTimeOut(true);
        return thread;
    }

    public CompletionStage<List<Optional<ClusterException>>> pin(List<Pin> pins) {
        long shardedWrites = pinning.upkeep().shardedWrites();
        return change(pins, Pin::cid, () -> {
            Set<PeerId> members =
                    pins.stream().anyMatch(Bulk::isPlaced) ? Set.copyOf(consensus.<List<PeerId>>get(Consensus::peers)) : Set.of();
            return (pin, there) -> PinChange.put(pinning.ofLine(pin, there, members));
        }).thenApply(answers -> {
            // two types can only have met if sharded content is involved; other requests save a lookup for each pin
            boolean isPlain = pinning.upkeep().shardedWrites() == shardedWrites && pins.stream().allMatch(p -> p.type() == PinType.DATA);
            return isPlain ? answers
                    : IntStream.range(0, pins.size()).mapToObj(i -> answers.get(i).or(() -> typeConflict(pins.get(i)))).toList();
        });
    }

    private Optional<ClusterException> typeConflict(Pin pin) {
        return pinning.confirmType(pin).handle((v, e) -> Optional.ofNullable(e).map(ClusterException::of)).toCompletableFuture().join();
    }

    private static boolean isPlaced(Pin pin) {
        return pin.allocations() != null && !pin.allocations().isEmpty();
    }

    public CompletionStage<List<Optional<ClusterException>>> unpin(List<Cid> cids) {
        Set<Cid> sharded = ConcurrentHashMap.newKeySet();
        return change(cids, Function.identity(), () -> (cid, there) -> {
            if (pinning.removable(there).type() == PinType.META) {
                sharded.add(cid);
                throw new ClusterException.Refused("its shards are unpinned first");
            }
            return PinChange.remove(cid);
        }).thenCompose(answers -> sharded.isEmpty() ? CompletableFuture.completedFuture(answers) : unpinSharded(cids, sharded, answers));
    }

    /** One after another: each has many pins. */
    private CompletionStage<List<Optional<ClusterException>>> unpinSharded(List<Cid> cids, Set<Cid> sharded,
            List<Optional<ClusterException>> answers) {
        List<Optional<ClusterException>> all = new ArrayList<>(answers);
        CompletionStage<Void> last = CompletableFuture.completedFuture(null);
        for (int i = 0; i < cids.size(); i++) {
            int at = i;
            if (sharded.contains(cids.get(i))) {
                last = last.thenCompose(v -> pinning.unpin(cids.get(at))).handle((pin, e) -> {
                    all.set(at, e == null ? Optional.empty() : Optional.of(ClusterException.of(e)));
                    return null;
                });
            }
        }
        return last.thenApply(v -> all);
    }

    /** What one element changes, by the pin that is there (null = none); throws a ClusterException when it must not. */
    private interface Judge<T> {
        PinChange judge(T element, Pin there);
    }

    private <T> CompletionStage<List<Optional<ClusterException>>> change(List<T> elements, Function<T, Cid> cid, Supplier<Judge<T>> judge) {
        BulkBatch batch = new BulkBatch(elements.size(), pinning::commit);
        try {
            thread.execute(() -> run(elements, cid, judge, batch));
        } catch (RejectedExecutionException e) {
            batch.failRest(stopping());
        }
        return batch.done().thenApplyAsync(Function.identity(), answers);
    }

    private <T> void run(List<T> elements, Function<T, Cid> cid, Supplier<Judge<T>> judge, BulkBatch batch) {
        try {
            pinning.checkWritable();
            Judge<T> rules = judge.get();
            judge(elements, cid, rules, batch);
            handOver(batch);
        } catch (RuntimeException e) {
            batch.failRest(ClusterException.of(e));
        }
    }

    private Map<Cid, Pin> there(List<Cid> cids) {
        List<Optional<Pin>> found = state.get(s -> s.get(cids));
        Map<Cid, Pin> there = new HashMap<>(cids.size() * 2);
        for (int i = 0; i < cids.size(); i++) {
            there.put(cids.get(i), found.get(i).orElse(null));
        }
        return there;
    }

    private <T> void judge(List<T> elements, Function<T, Cid> cid, Judge<T> judge, BulkBatch batch) {
        Map<Cid, Pin> stored = Map.of();
        // the State does not know the earlier changes of this batch yet
        Map<Cid, Pin> changed = new HashMap<>();
        for (int i = 0; i < elements.size(); i++) {
            if (i % PINS_PER_READ == 0) {
                List<T> some = elements.subList(i, Math.min(elements.size(), i + PINS_PER_READ));
                stored = there(some.stream().map(cid).filter(Objects::nonNull).toList());
            }
            try {
                Cid key = cid.apply(elements.get(i));
                PinChange change = judge.judge(elements.get(i), changed.getOrDefault(key, stored.get(key)));
                changed.put(change.cid(), change.pin());
                batch.set(i, change);
            } catch (ClusterException e) {
                batch.refuse(i, e);
            }
        }
    }

    /** Returns when the consensus has taken all that may be, or has had no room for too long. */
    private void handOver(BulkBatch batch) {
        long since = System.nanoTime();
        while (!batch.isHandedOver()) {
            int before = batch.next();
            ClusterException full = round(batch);
            long now = System.nanoTime();
            since = batch.next() > before ? now : since;
            if (full != null && (stopped || now - since > patience.toNanos())) {
                batch.failRest(stopped ? stopping() : full);
            } else if (full != null) {
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /** Hands over what there is room for; what it gives says that there is no more. */
    private ClusterException round(BulkBatch batch) {
        CompletableFuture<ClusterException> handed = new CompletableFuture<>();
        consensus.call(c -> batch.handOver(c, room, handed)).whenComplete((v, e) -> {
            if (e != null) {
                handed.completeExceptionally(e);
            }
        });
        try {
            // bounded: by the part when nothing serves, and by the consensus, which answers what it has
            return handed.join();
        } catch (CompletionException e) {
            throw ClusterException.of(e);
        }
    }

    private static ClusterException stopping() {
        return new ClusterException.NotReady("the cluster is being stopped", RETRY_AFTER);
    }

    /** What has not been handed over is not ready. Nothing is interrupted: that would close files of a store. */
    public void stop() {
        stopped = true;
        thread.shutdown();
        answers.shutdown();
    }
}
