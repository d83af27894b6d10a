package io.holdfast.simulation.runtime;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.channels.FileChannel;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The methods that the product calls in place of those that depend on real time, threads or chance. {@link SimulationLoader} redirects
 * each call to the method of the same name. The receiver of an instance method becomes the first parameter.
 */
public final class SimulatedJdk {
    /** This thread sleeps on a monitor for the whole life of a peer. {@code StatusWriter} does its work. */
    private static final String STATUS_WRITER = "holdfast-tracker-writer";

    private static final Clock CLOCK = new Clock() {
        @Override
        public Instant instant() {
            return loop().instant();
        }

        @Override
        public long millis() {
            return currentTimeMillis();
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("found the zone " + zone + ", expected UTC");
        }
    };

    /** Names the class whose method is replaced. */
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Replaces {
        Class<?> value();
    }

    private SimulatedJdk() {}

    private static EventLoop loop() {
        return EventLoop.current();
    }

    @Replaces(System.class)
    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(loop().now());
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return EventLoop.START.toEpochMilli() + loop().now();
    }

    @Replaces(Instant.class)
    public static Instant now() {
        return loop().instant();
    }

    @Replaces(Clock.class)
    public static Clock systemUTC() {
        return CLOCK;
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        return new UUID(loop().random().nextLong(), loop().random().nextLong());
    }

    @Replaces(ThreadLocalRandom.class)
    public static long nextLong(ThreadLocalRandom unused) {
        return loop().random().nextLong();
    }

    @Replaces(ThreadLocalRandom.class)
    public static double nextDouble(ThreadLocalRandom unused, double from, double to) {
        return loop().random().nextDouble(from, to);
    }

    @Replaces(ThreadLocalRandom.class)
    public static void nextBytes(ThreadLocalRandom unused, byte[] bytes) {
        loop().random().nextBytes(bytes);
    }

    /** The JDK's immutable collections have another order in each JVM. */
    @Replaces(Set.class)
    public static <T> Set<T> copyOf(Collection<T> elements) {
        return Collections.unmodifiableSet(new LinkedHashSet<>(elements));
    }

    @Replaces(Map.class)
    public static <K, V> Map<K, V> copyOf(Map<K, V> entries) {
        return Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    @Replaces(CompletableFuture.class)
    public static <T> T join(CompletableFuture<T> future) {
        loop().await(future::isDone);
        return future.join();
    }

    @Replaces(CompletableFuture.class)
    public static <T> T get(CompletableFuture<T> future) throws InterruptedException, ExecutionException {
        loop().await(future::isDone);
        return future.get();
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long time, TimeUnit unit) {
        loop().running().after(unit.toMillis(time), () -> {
            if (!future.isDone()) {
                future.completeExceptionally(new TimeoutException());
            }
        });
        return future;
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> future, T value, long time, TimeUnit unit) {
        loop().running().after(unit.toMillis(time), () -> future.complete(value));
        return future;
    }

    @Replaces(CompletableFuture.class)
    public static Executor delayedExecutor(long time, TimeUnit unit) {
        SimulatedProcess process = loop().running();
        return task -> process.after(unit.toMillis(time), task);
    }

    @Replaces(CompletableFuture.class)
    public static CompletableFuture<Void> runAsync(Runnable task) {
        return CompletableFuture.runAsync(task, delayedExecutor(0, TimeUnit.MILLISECONDS));
    }

    @Replaces(ForkJoinTask.class)
    public static <T> ForkJoinTask<T> fork(ForkJoinTask<T> task) {
        task.quietlyInvoke();
        return task;
    }

    @Replaces(LockSupport.class)
    public static void parkNanos(long nanos) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        join(completeOnTimeout(over, null, nanos, TimeUnit.NANOSECONDS));
    }

    @Replaces(Thread.class)
    public static void start(Thread thread) {
        if (!thread.getName().equals(STATUS_WRITER)) {
            loop().running().after(0, thread);
        }
    }

    @Replaces(Object.class)
    public static void notifyAll(Object monitor) {
        loop().running().notified(monitor);
    }

    @Replaces(FileChannel.class)
    public static void force(FileChannel file, boolean metadata) {
        // the only real file is a peer's drain flag, and no real power fails
    }

    @Replaces(LoggerFactory.class)
    public static Logger getLogger(Class<?> type) {
        return new SimulatedLogger();
    }
}
