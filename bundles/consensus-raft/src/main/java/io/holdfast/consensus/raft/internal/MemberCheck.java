package io.holdfast.consensus.raft.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a follower whether a peer is a member. A new member can call before its entry has reached this follower, so the follower catches
 * up with the leader before it says no. Each catch-up costs one empty log entry; all waiting callers share it.
 */
@NullMarked
final class MemberCheck {
    /** Limits the log entries that calls from non-members can cause. */
    private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);
    private static final long TIMEOUT_SECONDS = 5;

    private final Predicate<PeerId> isMember;
    private final Barriers catchUps;

    /** @param catchUp completes when this peer has applied all committed entries; must not block */
    MemberCheck(Predicate<PeerId> isMember, Supplier<CompletionStage<Void>> catchUp) {
        this.isMember = isMember;
        this.catchUps = new Barriers(() -> CompletableFuture.supplyAsync(catchUp, AFTER_PAUSE).thenCompose(Function.identity())
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    /** Fails with {@code NotReady} if the peer is unknown and this follower cannot catch up. */
    CompletionStage<Boolean> check(PeerId peer) {
        if (isMember.test(peer)) {
            return CompletableFuture.completedFuture(true);
        }
        return catchUps.pass().handle((done, failure) -> {
            boolean found = isMember.test(peer);
            if (!found && failure != null) {
                throw new ClusterException.NotReady(
                        "cannot tell whether " + peer + " is a member: this peer has not caught up with a leader",
                        Duration.ofSeconds(1));
            }
            return found;
        });
    }
}
