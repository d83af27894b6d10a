package io.holdfast.ipfs.http.internal.job;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The steps of one piece of work. When it ends, its running steps are cancelled and no further step begins. Thread-safe. */
@NullMarked
public final class Job {
    private final CompletableFuture<?> result;
    private final ScheduledExecutorService timer;
    private final Set<CompletableFuture<?>> running = ConcurrentHashMap.newKeySet();

    Job(CompletableFuture<?> result, ScheduledExecutorService timer) {
        this.result = result;
        this.timer = timer;
        result.whenComplete((value, e) -> running.forEach(step -> step.cancel(false)));
    }

    /** Begins a step, unless the job has ended. */
    public <T> CompletableFuture<T> step(Supplier<CompletableFuture<T>> begin) {
        if (result.isDone()) {
            return CompletableFuture.failedFuture(new CancellationException());
        }
        CompletableFuture<T> step = begin.get();
        running.add(step);
        step.whenComplete((value, e) -> running.remove(step));
        if (result.isDone()) {
            step.cancel(false);
        }
        return step;
    }

    /** A step that waits for this long. */
    public CompletableFuture<Void> pause(Duration time) {
        return step(() -> {
            CompletableFuture<Void> over = new CompletableFuture<>();
            Future<?> alarm = timer.schedule(() -> over.complete(null), time.toNanos(), TimeUnit.NANOSECONDS);
            over.whenComplete((done, e) -> alarm.cancel(false));
            return over;
        });
    }

    /** Runs the action when the job ends, in any way. */
    public void onEnd(Runnable action) {
        result.whenComplete((value, e) -> action.run());
    }
}
