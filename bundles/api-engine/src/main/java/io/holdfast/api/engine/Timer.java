package io.holdfast.api.engine;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The Api's one thread, for what has to happen after a while. */
public final class Timer {
    private final ScheduledExecutorService thread;

    public Timer(String name) {
        ScheduledThreadPoolExecutor one = new ScheduledThreadPoolExecutor(1, r -> {
            Thread t = new Thread(r, name);
            t.setDaemon(true);
            return t;
        });
        one.setRemoveOnCancelPolicy(true);
        // after the end there is nobody left to wait for anything
        one.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        thread = one;
    }

    public void every(long millis, Runnable action) {
        thread.scheduleWithFixedDelay(action, millis, millis, TimeUnit.MILLISECONDS);
    }

    public void after(long millis, Runnable action) {
        thread.schedule(action, millis, TimeUnit.MILLISECONDS);
    }

    /** Runs the action unless the stage ends first. In that case, the timer releases the action and its references. */
    public void unlessDone(CompletionStage<?> stage, long millis, Runnable action) {
        Future<?> waiting = thread.schedule(action, millis, TimeUnit.MILLISECONDS);
        stage.whenComplete((r, e) -> waiting.cancel(false));
    }

    /** Ends the thread; waits for it, a second at most. */
    public void stop() {
        thread.shutdownNow();
        try {
            thread.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
