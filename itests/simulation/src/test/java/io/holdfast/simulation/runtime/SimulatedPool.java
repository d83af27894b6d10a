package io.holdfast.simulation.runtime;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for each thread pool that the product makes. It starts no thread, but runs at most as many tasks at a time as the real pool
 * would. Now and then a task starts a few milliseconds late, so the pools of a peer overtake each other.
 */
public final class SimulatedPool extends ScheduledThreadPoolExecutor {
    private static final double LATE = 0.1;

    private final EventLoop loop = EventLoop.current();
    private final SimulatedProcess process = loop.running();
    private final Queue<Runnable> ready = new ArrayDeque<>();
    private int idle;

    public SimulatedPool(int threads, ThreadFactory unused) {
        super(threads);
        idle = threads;
    }

    public SimulatedPool(int core, int threads, long keepAlive, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        this(threads, factory);
    }

    public SimulatedPool(int core, int threads, long keepAlive, TimeUnit unit, BlockingQueue<Runnable> queue, ThreadFactory factory,
            RejectedExecutionHandler unused) {
        this(threads, factory);
    }

    @Override
    public void execute(Runnable task) {
        ready.add(task);
        process.after(loop.chance(LATE) ? loop.between(1, 5) : 0, this::runNext);
    }

    private void runNext() {
        if (idle == 0 || ready.isEmpty()) {
            return;
        }
        idle--;
        try {
            ready.remove().run();
        } finally {
            idle++;
        }
        if (!ready.isEmpty()) {
            process.after(0, this::runNext);
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return new Timer<>(Executors.callable(task), 0).start(unit.toMillis(delay));
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        return new Timer<>(task, 0).start(unit.toMillis(delay));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
        return new Timer<>(Executors.callable(task), unit.toMillis(delay)).start(unit.toMillis(first));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long first, long period, TimeUnit unit) {
        return scheduleWithFixedDelay(task, first, period, unit);
    }

    private final class Timer<V> extends FutureTask<V> implements ScheduledFuture<V> {
        /** Milliseconds; 0 for a task that runs once. */
        private final long period;
        private long due;

        Timer(Callable<V> task, long period) {
            super(task);
            this.period = period;
        }

        Timer<V> start(long millis) {
            due = loop.now() + millis;
            if (millis <= 0) {
                execute(this);
            } else {
                process.after(millis, () -> {
                    ready.add(this);
                    runNext();
                });
            }
            return this;
        }

        @Override
        public void run() {
            if (period == 0) {
                super.run();
            } else if (runAndReset()) {
                start(period);
            }
        }

        /** A real pool would hide this failure in a future that nobody reads. */
        @Override
        protected void setException(Throwable failure) {
            if (process.isAlive()) {
                loop.fail("a timer of " + process + " has thrown " + Trace.describe(failure));
            }
            super.setException(failure);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - loop.now(), TimeUnit.MILLISECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.MILLISECONDS), other.getDelay(TimeUnit.MILLISECONDS));
        }
    }
}
