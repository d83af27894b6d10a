package io.holdfast.chaos.content;

import static io.holdfast.itest.Eventually.eventually;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Clients that draw operations, and a garbage collector for each peer that never pauses. They run until the process ends. */
final class Workload {
    private static final int CLIENTS = 6;
    private static final int CLIENT_PAUSE_MILLIS = 300;
    private static final int COLLECTOR_PAUSE_MILLIS = 500;
    private static final int MAX_EXTRA_PAUSE_SECONDS = 2;
    /** An operation that was tried this often must have succeeded, or else the run does not test it. */
    private static final int ENOUGH_TRIES = 20;

    private final Site site;
    private final Items items;
    /** Each client holds the read lock during an operation. */
    private final ReentrantReadWriteLock gate = new ReentrantReadWriteLock(true);
    private final Map<String, Map<Outcome.Kind, Integer>> counts = new TreeMap<>();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicInteger collections = new AtomicInteger();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();

    Workload(Site site, Items items) {
        this.site = site;
        this.items = items;
    }

    void start(Random seeds) {
        for (int i = 0; i < CLIENTS; i++) {
            Random random = new Random(seeds.nextLong());
            repeat("client-" + i, CLIENT_PAUSE_MILLIS, () -> operate(random));
        }
        for (int i = 0; i < site.peers().size(); i++) {
            int place = i;
            repeat("collector-" + i, COLLECTOR_PAUSE_MILLIS, () -> {
                if (Outcome.of(() -> Outcome.of(site.peers().get(place).collect())).isAcknowledged()) {
                    collections.incrementAndGet();
                }
            });
        }
    }

    /** Returns when no operation is under way. */
    void pause() {
        gate.writeLock().lock();
    }

    /** Ends a pause of this thread, if there is one. */
    void resume() {
        if (gate.isWriteLockedByCurrentThread()) {
            gate.writeLock().unlock();
        }
    }

    /** Waits until this many further operations have succeeded, and throws what a client has found. */
    void awaitProgress(int operations) {
        int goal = acknowledged.get() + operations;
        eventually(operations + " operations succeed", Site.BOUND, () -> failure.get() != null || acknowledged.get() >= goal);
        if (failure.get() instanceof AssertionError found) {
            throw found;
        } else if (failure.get() != null) {
            throw new IllegalStateException("a client has failed", failure.get());
        }
    }

    /** Fails if an operation never succeeds. */
    synchronized void checkCoverage() {
        counts.forEach((operation, outcomes) -> {
            int tries = outcomes.values().stream().mapToInt(n -> n).sum();
            if (tries >= ENOUGH_TRIES && !outcomes.containsKey(Outcome.Kind.ACKNOWLEDGED)) {
                throw new AssertionError(operation + " never succeeded: " + outcomes);
            }
        });
    }

    synchronized String table() {
        StringBuilder table = new StringBuilder("| Operation | Acknowledged | Refused | In doubt |\n|---|---|---|---|\n");
        counts.forEach((operation, outcomes) -> {
            table.append("| ").append(operation);
            for (Outcome.Kind kind : Outcome.Kind.values()) {
                table.append(" | ").append(outcomes.getOrDefault(kind, 0));
            }
            table.append(" |\n");
        });
        return table + "\n" + acknowledged + " operations acknowledged, " + collections + " garbage collections.";
    }

    private void operate(Random random) {
        Operation operation = Operation.draw(random);
        Turn turn = new Turn(site, items, random, site.any(random), operation.drawApi(random));
        gate.readLock().lock();
        try {
            itemFor(operation, random).ifPresent(item -> {
                try {
                    count(operation + ", " + turn.api(), operation.action.apply(turn, item));
                } finally {
                    item.lock.unlock();
                }
            });
        } finally {
            gate.readLock().unlock();
        }
    }

    private Optional<Item> itemFor(Operation operation, Random random) {
        if (operation.fits != null) {
            return items.lockAny(random, item -> (operation == Operation.READ || !item.rests()) && operation.fits.test(item));
        }
        return items.isFull() ? Optional.empty() : Optional.of(items.create(random, operation == Operation.SHARDED_ADD));
    }

    private synchronized void count(String operation, Outcome outcome) {
        counts.computeIfAbsent(operation, o -> new EnumMap<>(Outcome.Kind.class)).merge(outcome.kind(), 1, Integer::sum);
        if (outcome.isAcknowledged()) {
            acknowledged.incrementAndGet();
        }
    }

    private void repeat(String name, int pauseMillis, Runnable step) {
        Thread thread = new Thread(() -> {
            while (failure.get() == null) {
                long begun = System.nanoTime();
                step.run();
                // on a busy machine, the load must leave a starting peer some processor time
                long extra = Math.min(2 * (System.nanoTime() - begun), TimeUnit.SECONDS.toNanos(MAX_EXTRA_PAUSE_SECONDS));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis) + extra);
            }
        }, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, e) -> failure.compareAndSet(null, e));
        thread.start();
    }
}
