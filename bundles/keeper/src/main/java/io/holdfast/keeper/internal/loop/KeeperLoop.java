package io.holdfast.keeper.internal.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.ClusterException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keeper's one thread and its clock. The thread may block for a disk, never for a daemon or another peer. */
@NullMarked
public final class KeeperLoop implements Executor {

    private static final Logger LOG = LoggerFactory.getLogger(KeeperLoop.class);

    private final ScheduledExecutorService thread;
    private final Clock clock;
    private volatile boolean isStopped;

    public KeeperLoop(ScheduledExecutorService thread, Clock clock) {
        this.thread = thread;
        this.clock = clock;
    }

    /** Milliseconds since 1970. */
    public long now() {
        return clock.millis();
    }

    /** @throws ClusterException.NotReady after {@link #stop} */
    @Override
    public void execute(Runnable task) {
        try {
            if (!isStopped) {
                thread.execute(task);
                return;
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the keeper's thread has ended", e);
        }
        throw new ClusterException.NotReady("the keeper is stopping", Duration.ofSeconds(1));
    }

    /** Runs the call on the loop. */
    public <R> CompletableFuture<R> call(Supplier<? extends CompletionStage<R>> work) {
        return completedFuture(null).thenComposeAsync(none -> work.get(), this);
    }

    /** Runs a task that some later round repeats if it fails. */
    public void run(Runnable task) {
        after(0, task);
    }

    /** As {@link #run}, after this many milliseconds. */
    public void after(long millis, Runnable task) {
        try {
            var unused = thread.schedule(() -> attempt(task), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the keeper's thread has ended", e);
        }
    }

    /** As {@link #run}, on the calling thread. */
    public void attempt(Runnable task) {
        try {
            if (!isStopped) {
                task.run();
            }
        } catch (ClusterException e) {
            LOG.debug("postponed: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("a task of the keeper failed", e);
        }
    }

    /** As {@link #run}, when the stage has ended. The task gets its failure, or null. */
    public void when(CompletionStage<?> stage, Consumer<@Nullable ClusterException> task) {
        stage.whenComplete((value, e) -> run(() -> task.accept(e == null ? null : ClusterException.of(e))));
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Takes no more tasks. */
    public void stop() {
        isStopped = true;
    }
}
