package io.holdfast.cluster.internal.pinning;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.state.PinChange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/** Some changes on their way, and what has become of each. One thread hands them over; any thread answers. */
final class BulkBatch {
    /** Null = refused. */
    private final PinChange[] changes;
    private final ClusterException[] failures;
    // what is with the consensus, and one for the handing over
    private final AtomicInteger open = new AtomicInteger(1);
    private final CompletableFuture<List<Optional<ClusterException>>> done = new CompletableFuture<>();
    private final BiFunction<Consensus, PinChange, CompletionStage<Void>> commit;
    private int next;

    /** @param commit hands one change to the consensus */
    BulkBatch(int size, BiFunction<Consensus, PinChange, CompletionStage<Void>> commit) {
        this.commit = commit;
        changes = new PinChange[size];
        failures = new ClusterException[size];
    }

    void set(int at, PinChange change) {
        changes[at] = change;
    }

    void refuse(int at, ClusterException why) {
        failures[at] = why;
    }

    /** The first that has not been handed over. */
    int next() {
        return next;
    }

    boolean isHandedOver() {
        if (next < changes.length) {
            return false;
        }
        if (next == changes.length) {
            next++;
            answered();
        }
        return true;
    }

    /**
     * Hands over what is next, in order, while the consensus takes it.
     *
     * @param room   how many more may be with the consensus: waited for
     * @param handed is given null when all is handed over, else what the consensus said to the next one, of which nothing was done
     * @return completes when what was handed over now is answered; does not fail
     */
    CompletionStage<Void> handOver(Consensus consensus, Semaphore room, CompletableFuture<ClusterException> handed) {
        AtomicInteger left = new AtomicInteger(1);
        CompletableFuture<Void> answered = new CompletableFuture<>();
        ClusterException refusal = null;
        while (next < changes.length && refusal == null) {
            if (changes[next] == null) {
                next++;
                continue;
            }
            room.acquireUninterruptibly();
            CompletableFuture<Void> change = start(consensus, changes[next]);
            refusal = notTaken(consensus, change);
            if (refusal != null) {
                room.release();
            } else {
                follow(change, next++, room, left, answered);
            }
        }
        if (left.decrementAndGet() == 0) {
            answered.complete(null);
        }
        handed.complete(refusal);
        return answered;
    }

    private CompletableFuture<Void> start(Consensus consensus, PinChange change) {
        try {
            return commit.apply(consensus, change).toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Why this change was not taken for now, by a consensus that takes others; null when it was, or has ended already. */
    private static ClusterException notTaken(Consensus consensus, CompletableFuture<Void> change) {
        if (!change.isCompletedExceptionally()) {
            return null;
        }
        ClusterException failure = ClusterException.of(change.handle((v, e) -> e).join());
        return failure.kind() == ClusterException.Kind.NOT_READY && consensus.isReady() ? failure : null;
    }

    private void follow(CompletableFuture<Void> change, int at, Semaphore room, AtomicInteger left, CompletableFuture<Void> answered) {
        open.incrementAndGet();
        left.incrementAndGet();
        change.whenComplete((v, e) -> {
            if (e != null) {
                failures[at] = ClusterException.of(e);
            }
            room.release();
            // the service first: who is told may ask for something that waits for it
            if (left.decrementAndGet() == 0) {
                answered.complete(null);
            }
            answered();
        });
    }

    /** Ends what has not been handed over. */
    void failRest(ClusterException why) {
        for (; next < changes.length; next++) {
            if (failures[next] == null) {
                failures[next] = why;
            }
        }
        isHandedOver();
    }

    private void answered() {
        if (open.decrementAndGet() == 0) {
            done.complete(Arrays.stream(failures).map(Optional::ofNullable).toList());
        }
    }

    /** For each change why it was not made; does not fail. */
    CompletionStage<List<Optional<ClusterException>>> done() {
        return done;
    }
}
