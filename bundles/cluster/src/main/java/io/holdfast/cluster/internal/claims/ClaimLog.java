package io.holdfast.cluster.internal.claims;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Commits changes as claims if the consensus supports them, and as plain pins and unpins otherwise. Thread-safe. */
@NullMarked
public final class ClaimLog {
    private final Part<Consensus> consensus;
    private final Part<State> state;

    public ClaimLog(Part<Consensus> consensus, Part<State> state) {
        this.consensus = consensus;
        this.state = state;
    }

    /** Sets the CID's own claim. */
    public static CompletionStage<Void> pin(Consensus consensus, Pin pin) {
        return consensus.supportsClaims() ? consensus.claim(new ClaimChange.Put(pin)) : consensus.pin(pin);
    }

    /** Removes the pin with all its claims. */
    public static CompletionStage<Void> unpin(Consensus consensus, Cid cid, Instant now) {
        return consensus.supportsClaims() ? consensus.claim(new ClaimChange.Remove(cid, now)) : consensus.unpin(cid);
    }

    public static CompletionStage<Void> request(Consensus consensus, RequestChange change, Instant now) {
        return consensus.supportsClaims() ? consensus.claim(new ClaimChange.Request(change, now)) : consensus.request(change);
    }

    /** Whether the consensus takes changes of claims. Those of single pins also work with a State without records. */
    public CompletionStage<Boolean> isTaken() {
        return consensus.call(c -> CompletableFuture.completedFuture(c.supportsClaims()));
    }

    /** Whether the consensus takes changes of claims, and the State keeps their records. */
    public CompletionStage<Boolean> isSupported() {
        return isTaken().thenCompose(isTaken -> isTaken ? read(Claims::areSupported) : CompletableFuture.completedFuture(false));
    }

    public CompletionStage<Void> commit(ClaimChange change) {
        return consensus.call(c -> c.claim(change));
    }

    /** Commits these changes side by side. Fails if one of them fails. */
    public CompletionStage<Void> commitAll(List<? extends ClaimChange> changes) {
        return CompletableFuture
                .allOf(changes.stream().map(change -> commit(change).toCompletableFuture()).toArray(CompletableFuture[]::new));
    }

    /** Completes when this peer's State has every change that was acknowledged before the call. */
    CompletionStage<Void> catchUp() {
        return consensus.call(Consensus::waitForSync);
    }

    public <T> CompletionStage<T> read(Function<State, T> reader) {
        return state.call(s -> CompletableFuture.completedFuture(reader.apply(s)));
    }

    /** As {@link #read}, but blocks. */
    <T> T readNow(Function<State, T> reader) {
        return state.get(reader);
    }

    /** Waits for a stage that ends by itself. @throws ClusterException if it fails */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw ClusterException.of(e);
        }
    }

    /** One thread that exists only while it has work. */
    static ThreadPoolExecutor worker(String name) {
        ThreadPoolExecutor worker = new ThreadPoolExecutor(1, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
            Thread thread = new Thread(null, work, name, 0, false);
            thread.setDaemon(true);
            return thread;
        });
        worker.allowCoreThreadTimeOut(true);
        return worker;
    }

    static ClusterException stopping() {
        return new ClusterException.NotReady("the cluster is being stopped", Duration.ofSeconds(1));
    }
}
