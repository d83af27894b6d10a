package io.holdfast.keeper.internal.loop;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Runs a bounded number of asynchronous jobs at a time, in order. For the keeper's loop only. */
@NullMarked
public final class Throttle {

    private final KeeperLoop loop;
    private final int maxRunning;
    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private int running;

    public Throttle(KeeperLoop loop, int maxRunning) {
        this.loop = loop;
        this.maxRunning = maxRunning;
    }

    /** The number of jobs that have not begun. */
    public int waiting() {
        return waiting.size();
    }

    /** Begins the job on the loop when it is its turn. */
    public <R> CompletableFuture<R> submit(Supplier<? extends CompletionStage<R>> job) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<R> result = turn.thenCompose(none -> job.get());
        loop.when(result, failure -> {
            running--;
            startNext();
        });
        waiting.add(turn);
        startNext();
        return result.copy();
    }

    /** Runs the job for each element. Ends when all have ended, and fails if one has failed. */
    public <T> CompletableFuture<Void> forEach(List<T> elements, Function<T, ? extends CompletionStage<?>> job) {
        return CompletableFuture.allOf(elements.stream().map(element -> submit(() -> job.apply(element).thenApply(any -> element)))
                .toArray(CompletableFuture[]::new));
    }

    private void startNext() {
        if (running < maxRunning && !waiting.isEmpty()) {
            running++;
            waiting.remove().complete(null);
        }
    }
}
