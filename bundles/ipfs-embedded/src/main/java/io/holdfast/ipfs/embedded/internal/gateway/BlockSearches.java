package io.holdfast.ipfs.embedded.internal.gateway;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.holdfast.ipfs.embedded.internal.message.GatewayAnswer;
import io.holdfast.ipfs.embedded.internal.message.Refusal;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GoDuration;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a block from the daemon's own store, and searches the network only if it is missing. Searches are limited in number and time, so
 * content that nobody has never delays local content. Cancelling a result ends its search. Thread-safe.
 */
@NullMarked
final class BlockSearches {
    private final GatewayContent daemon;
    private final int maxSearches;
    private final Supplier<Duration> timeouts;
    private final Semaphore places;

    BlockSearches(GatewayContent daemon, int maxSearches, Supplier<Duration> timeouts) {
        this.daemon = daemon;
        this.maxSearches = maxSearches;
        this.timeouts = timeouts;
        this.places = new Semaphore(maxSearches);
    }

    CompletionStage<ByteBuffer> getLocal(Cid cid) {
        CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        return inTime(cid, result, cancelledWith(result, daemon.getLocal(cid)));
    }

    /** Reads a block below this root, and reports the root if the daemon lacks the block. */
    CompletionStage<ByteBuffer> get(Cid root, Cid cid, boolean maySearch) {
        CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        return inTime(cid, result, cancelledWith(result, daemon.getLocal(cid)).exceptionallyCompose(e -> {
            boolean isMissing = GatewayAnswer.cause(e) instanceof ClusterException.NotFound;
            if (isMissing) {
                daemon.missed(root);
            }
            return isMissing && maySearch ? search(cid, result) : CompletableFuture.failedFuture(e);
        }));
    }

    private CompletionStage<ByteBuffer> search(Cid cid, CompletableFuture<ByteBuffer> result) {
        if (!places.tryAcquire()) {
            throw new ClusterException.NotReady("block " + cid + " is not on this node, which is already searching for " + maxSearches
                    + " others. Try again", Duration.ofSeconds(5));
        }
        result.whenComplete((block, e) -> places.release());
        return cancelledWith(result, daemon.get(cid));
    }

    private CompletionStage<ByteBuffer> inTime(Cid cid, CompletableFuture<ByteBuffer> result, CompletionStage<ByteBuffer> read) {
        Duration timeout = timeouts.get();
        CompletableFuture<Boolean> late = new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), MILLISECONDS);
        late.thenAccept(isLate -> {
            if (isLate) {
                result.completeExceptionally(new Refusal(504, "block " + cid + " was not found within " + GoDuration.format(timeout)));
            }
        });
        read.whenComplete((block, e) -> {
            late.complete(false);
            if (e == null) {
                result.complete(block);
            } else {
                result.completeExceptionally(GatewayAnswer.cause(e));
            }
        });
        return result;
    }

    private static CompletionStage<ByteBuffer> cancelledWith(CompletableFuture<?> result, CompletionStage<ByteBuffer> call) {
        result.whenComplete((block, e) -> call.toCompletableFuture().cancel(true));
        return call;
    }
}
