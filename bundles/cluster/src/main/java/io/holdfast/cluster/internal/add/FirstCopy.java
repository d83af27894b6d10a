package io.holdfast.cluster.internal.add;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.state.State;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Commits the pin of added content only once a daemon holds all of it, durably and safe from garbage collection. The peers that got the
 * blocks shield them from unpins until they have applied the commit.
 */
@NullMarked
public final class FirstCopy {

    private static final Duration POLL = Duration.ofMillis(200);
    /** How long a member of an older version may take to pin the content. */
    private static final Duration OLD_PEER_LIMIT = Duration.ofMinutes(2);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private final Peers peers;
    private final Part<CopyKeeper> keeper;
    private final Part<Consensus> consensus;
    private final Part<State> state;
    private final Clock clock;

    /**
     * A peer whose daemon has stored all blocks.
     *
     * @param daemon the connector that has got them, if it is this peer's; otherwise null
     */
    public record Holder(PeerId peer, @Nullable IpfsConnector daemon) {

        private CompletionStage<Boolean> protect(CopyKeeper keeper, Pin pin, long add) {
            return daemon == null ? keeper.protect(peer, pin, add) : keeper.protectLocally(daemon, pin, add);
        }
    }

    public FirstCopy(Parts parts, Peers peers, Clock clock) {
        this.peers = peers;
        this.keeper = parts.part(CopyKeeper.class);
        this.consensus = parts.part(Consensus.class);
        this.state = parts.part(State.class);
        this.clock = clock;
    }

    /** A pin of this kind and depth, for {@link #commit}. */
    static Pin pin(Cid cid, PinType type, int depth) {
        return new Pin(cid, PinOptions.DEFAULT.withMode(PinMode.ofDepth(depth)), type, List.of(), depth, null, Times.ZERO);
    }

    /**
     * Has the holders pin the content, and commits as soon as the first one has it. Fails without a commit if none has.
     *
     * @param holders not empty
     */
    <R> CompletionStage<R> commit(Pin pin, List<Holder> holders, Supplier<CompletionStage<R>> commit) {
        long add = ThreadLocalRandom.current().nextLong();
        Map<PeerId, CompletableFuture<Boolean>> calls = new LinkedHashMap<>();
        holders.forEach(holder -> calls.put(holder.peer(), keeper.call(k -> holder.protect(k, pin, add)).toCompletableFuture()));
        CompletionStage<R> committed = first(calls).thenCompose(isProtected -> {
            if (isProtected) {
                return inTime(pin.cid(), commit);
            }
            List<PeerId> old = calls.entrySet().stream().filter(call -> !call.getValue().isCompletedExceptionally()).map(Map.Entry::getKey)
                    .toList();
            return commit.get().thenCompose(result -> andAllocated(pin.cid(), old)
                    .thenCompose(all -> awaitPinned(pin.cid(), all, clock.instant().plus(OLD_PEER_LIMIT))).thenApply(pinned -> result));
        });
        committed.handle((result, e) -> e == null).thenCompose(this::position).thenAccept(position -> calls
                .forEach((peer, call) -> call.whenComplete((any, e) -> keeper.call(k -> k.settle(peer, pin.cid(), add, position)))));
        return committed;
    }

    /** True as soon as one peer protects the content. False if only members of older versions are left. */
    private static CompletionStage<Boolean> first(Map<PeerId, CompletableFuture<Boolean>> calls) {
        CompletableFuture<Boolean> first = new CompletableFuture<>();
        CompletableFuture<?>[] answers = calls.values().stream()
                .map(call -> call.thenAccept(isProtected -> {
                    if (isProtected) {
                        first.complete(true);
                    }
                })).toArray(CompletableFuture[]::new);
        var unused = CompletableFuture.allOf(answers).whenComplete((all, e) -> {
            if (calls.values().stream().allMatch(CompletableFuture::isCompletedExceptionally)) {
                first.completeExceptionally(failure(calls));
            } else {
                first.complete(false);
            }
        });
        return first;
    }

    private static ClusterException failure(Map<PeerId, CompletableFuture<Boolean>> calls) {
        List<String> reasons = new ArrayList<>();
        calls.forEach((peer, call) -> reasons.add(peer + ": " + call.handle((any, e) -> ClusterException.of(e).getMessage()).join()));
        return new ClusterException.NotReady("no IPFS daemon could pin the added content, so add it again. " + String.join("; ", reasons),
                RETRY_AFTER);
    }

    /** A commit that comes after the protection has ended may find the content gone. */
    private <R> CompletionStage<R> inTime(Cid cid, Supplier<CompletionStage<R>> commit) {
        Instant deadline = clock.instant().plus(CopyKeeper.PROTECTION.dividedBy(2));
        return commit.get().thenApply(result -> {
            if (clock.instant().isAfter(deadline)) {
                throw new ClusterException.Indeterminate("the pin of " + cid + " took too long to commit: add the content again", null);
            }
            return result;
        });
    }

    /** Content that was pinned already may have stayed on its earlier holders. */
    private CompletionStage<List<PeerId>> andAllocated(Cid cid, List<PeerId> holders) {
        return state.call(s -> completedFuture(s.get(cid).map(Pin::allocations).orElse(List.of())))
                .thenApply(allocated -> Stream.concat(holders.stream(), allocated.stream()).distinct().toList());
    }

    /** A member of an older version pins only what is in the pinset, so the add waits for its tracker after the commit. */
    private CompletionStage<Void> awaitPinned(Cid cid, List<PeerId> holders, Instant deadline) {
        List<CompletableFuture<Boolean>> answers = holders.stream().map(peer -> peers.call(peer, RpcMethods.TRACKER_STATUS, cid)
                .handle((info, e) -> e == null && info.status() == TrackerStatus.PINNED)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenCompose(all -> {
            if (answers.stream().anyMatch(CompletableFuture::join)) {
                return completedFuture(null);
            }
            if (clock.instant().isAfter(deadline)) {
                throw new ClusterException.Indeterminate(cid + " is in the pinset, but none of " + holders + " has pinned it", null);
            }
            return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(POLL.toMillis(), TimeUnit.MILLISECONDS))
                    .thenCompose(later -> awaitPinned(cid, holders, deadline));
        });
    }

    /** A position of the State that includes the commit, if it was made. Fails if that is unknown; the protection then ends by itself. */
    private CompletionStage<Long> position(boolean isCommitted) {
        return (isCommitted ? CompletableFuture.<Void>completedFuture(null) : consensus.call(Consensus::waitForSync))
                .thenCompose(synced -> state.call(s -> completedFuture(s.position())));
    }
}
