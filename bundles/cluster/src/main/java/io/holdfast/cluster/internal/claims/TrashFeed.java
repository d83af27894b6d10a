package io.holdfast.cluster.internal.claims;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.TrashScan;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/** A scan of the trash as a feed. Each read is a short task of its own, so a long scan does not hold up other feeds or a State swap. */
@NullMarked
final class TrashFeed implements Feed<RemovedPin> {
    private final ClaimLog log;
    private final Executor reader;
    private final TrashScan scan;
    private final BiPredicate<State, RemovedPin> isWanted;
    private volatile boolean isClosed;

    TrashFeed(ClaimLog log, Executor reader, TrashScan scan, BiPredicate<State, RemovedPin> isWanted) {
        this.log = log;
        this.reader = reader;
        this.scan = scan;
        this.isWanted = isWanted;
    }

    @Override
    public CompletionStage<List<RemovedPin>> next(int max) {
        CompletableFuture<List<RemovedPin>> batch = new CompletableFuture<>();
        schedule(max, batch);
        return batch;
    }

    private void schedule(int max, CompletableFuture<List<RemovedPin>> batch) {
        try {
            reader.execute(() -> read(max, batch));
        } catch (RejectedExecutionException e) {
            batch.completeExceptionally(ClaimLog.stopping());
        }
    }

    private void read(int max, CompletableFuture<List<RemovedPin>> batch) {
        if (isClosed) {
            batch.completeExceptionally(new ClusterException.Refused("the listing was closed"));
            return;
        }
        try {
            List<RemovedPin> found = log.readNow(state -> scan.next(state, max).stream().filter(one -> isWanted.test(state, one)).toList());
            if (found.isEmpty() && !scan.isDone()) {
                schedule(max, batch);
            } else {
                batch.complete(found);
            }
        } catch (RuntimeException e) {
            batch.completeExceptionally(ClusterException.of(e));
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
