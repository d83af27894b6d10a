package io.holdfast.keeper.internal.release;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.store.CopyStore;
import io.holdfast.keeper.internal.store.KeepReason;
import io.holdfast.keeper.internal.store.KeptCopy;
import io.holdfast.keeper.internal.store.LastVerification;
import io.holdfast.keeper.internal.verify.CopyVerifier;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Consensus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries to release one kept copy: asks the policy, collects the proofs that it demands, and unpins. Each method completes with
 * whether the copy is no longer kept. For the keeper's loop only.
 */
@NullMarked
public final class ReleaseAttempts {

    private static final Logger LOG = LoggerFactory.getLogger(ReleaseAttempts.class);
    private static final long MIN_PAUSE = 1_000;
    private static final long MAX_PAUSE = Duration.ofMinutes(10).toMillis();
    /** Even a known end of a wait is checked again after this time, because the settings can change. */
    private static final long MAX_WAIT = Duration.ofHours(1).toMillis();
    /** If the State lacks a commit for longer, the keeper asks the consensus whether it will ever come. */
    private static final long MAX_LAG = Duration.ofMinutes(1).toMillis();
    private static final int MAX_DETAIL = 1000;

    private final KeeperPeer peer;
    private final KeeperLoop loop;
    private final CopyStore store;
    private final CidActivity activity;
    private final ReleasePolicy policy;
    private final ShardProofs proofs;
    private final CopyVerifier verifier;

    public ReleaseAttempts(KeeperContext context, ReleasePolicy policy, ShardProofs proofs, CopyVerifier verifier) {
        this.peer = context.peer();
        this.loop = context.loop();
        this.store = context.store();
        this.activity = context.activity();
        this.policy = policy;
        this.proofs = proofs;
        this.verifier = verifier;
    }

    /** Follows the policy. */
    CompletableFuture<Boolean> attempt(Cid cid) {
        return begin(cid, attempt -> attempt.follow(policy.decide(cid, attempt.kept)));
    }

    /** Demands no proof. It spares a copy that a running add protects, and never unpins one that is allocated to this peer. */
    CompletableFuture<Boolean> force(Cid cid) {
        return begin(cid, attempt -> {
            if (policy.awaitsCommit(attempt.kept)) {
                return completedFuture(false);
            }
            LOG.warn("releasing {} at an operator's request. It was kept because {}", cid, attempt.kept.detail());
            return attempt.follow(peer.isAllocated(peer.pin(cid)) ? new ReleaseDecision.Needed() : new ReleaseDecision.Release());
        });
    }

    /** Follows the policy, but ignores the retention time. */
    CompletableFuture<Boolean> purge(Cid cid) {
        return begin(cid, attempt -> policy.decide(cid, attempt.kept) instanceof ReleaseDecision.Wait wait
                && wait.reason() == KeepReason.RETENTION
                        ? attempt.unpin()
                        : completedFuture(false));
    }

    private CompletableFuture<Boolean> begin(Cid cid, Function<Attempt, CompletionStage<Boolean>> work) {
        CidActivity.Watch watch = activity.watch(cid, CidActivity.Purpose.RELEASE);
        return completedFuture(cid).thenCompose(same -> {
            KeptCopy kept = store.kept().get(cid);
            return kept == null ? completedFuture(false) : work.apply(new Attempt(cid, kept, watch));
        }).whenComplete((isGone, e) -> watch.close());
    }

    /** Changes nothing once its watch is void. The record is then still due, or has been replaced. */
    private final class Attempt {
        private final Cid cid;
        private final CidActivity.Watch watch;
        private KeptCopy kept;

        Attempt(Cid cid, KeptCopy kept, CidActivity.Watch watch) {
            this.cid = cid;
            this.kept = kept;
            this.watch = watch;
        }

        CompletionStage<Boolean> follow(ReleaseDecision verdict) {
            if (verdict instanceof ReleaseDecision.Prove prove) {
                return prove(prove);
            }
            if (verdict instanceof ReleaseDecision.Wait wait) {
                return wait.reason() == KeepReason.ADD && isOverdue() ? endAbandonedAdds() : await(wait);
            }
            return verdict instanceof ReleaseDecision.Needed ? completedFuture(save(null)) : unpin();
        }

        private CompletionStage<Boolean> await(ReleaseDecision.Wait wait) {
            postpone(wait.reason(), wait.detail(), wait.until());
            return wait.reason() == KeepReason.RETENTION ? keepPinned() : completedFuture(false);
        }

        private CompletionStage<Boolean> keepPinned() {
            // a daemon that does not answer may hold the last copy
            return peer.daemon(daemon -> KeeperPeer.holds(daemon, cid)).exceptionally(e -> true)
                    .thenComposeAsync(isHeld -> isHeld ? completedFuture(false) : pinAgain(), loop);
        }

        /** A daemon can lose its pins and keep its blocks, and no tracker pins a kept copy. The copy is gone only if a block is missing. */
        private CompletionStage<Boolean> pinAgain() {
            if (!watch.isValid()) {
                return completedFuture(false);
            }
            Pin pin = policy.lastPin(cid);
            return peer.longCall(daemon -> daemon.pinStored(pin, blocks -> {}).orTimeout(MAX_WAIT, TimeUnit.MILLISECONDS))
                    .handleAsync((done, e) -> {
                        if (e != null && ClusterException.of(e) instanceof ClusterException.NotFound) {
                            return gone();
                        }
                        if (store.kept().get(cid) == null) {
                            // an operator has released it meanwhile, and nothing else would remove the new pin
                            store.kept().set(cid, KeptCopy.dueNow(null, loop.now()));
                        }
                        return false;
                    }, loop);
        }

        private boolean isOverdue() {
            return kept.adds().isEmpty() ? kept.reason() == KeepReason.ADD && loop.now() - kept.since() > MAX_LAG
                    : kept.adds().values().stream().anyMatch(end -> end <= loop.now());
        }

        /** The peer that added the content has not reported back. If it has committed a pin, the consensus has that by now. */
        private CompletionStage<Boolean> endAbandonedAdds() {
            List<Long> abandoned = kept.adds().entrySet().stream().filter(add -> add.getValue() <= loop.now()).map(Map.Entry::getKey)
                    .toList();
            return peer.consensus().call(Consensus::waitForSync).handleAsync((synced, e) -> {
                if (e == null) {
                    long position = peer.position();
                    abandoned.forEach(add -> kept = kept.settled(add, position));
                    kept = kept.caughtUpAt(position);
                }
                return postpone(KeepReason.ADD, kept.detail(), loop.now() + MIN_PAUSE);
            }, loop);
        }

        private CompletionStage<Boolean> prove(ReleaseDecision.Prove demand) {
            if (demand.reason() == KeepReason.REPLACED) {
                kept = kept.withSuccessor(demand.pin().cid());
            }
            if (kept.reason() == KeepReason.UNDECIDED) {
                loop.attempt(() -> save(kept.because(demand.reason(), explain(demand, "they are being checked"), loop.now())));
            }
            return keepPinned().thenComposeAsync(isGone -> isGone ? completedFuture(true) : collectProofs(demand), loop);
        }

        private CompletionStage<Boolean> collectProofs(ReleaseDecision.Prove demand) {
            return proofs.collect(demand).thenComposeAsync(lack -> lack.isEmpty() ? proven(demand) : unproven(demand, lack), loop);
        }

        /** If another peer has failed to fetch the content, this copy may be the cause. It is then verified, once for each wait. */
        private CompletionStage<Boolean> unproven(ReleaseDecision.Prove demand, String lack) {
            postpone(demand.reason(), explain(demand, lack), 0);
            LastVerification last = store.verified().get(cid);
            boolean isChecked = store.damaged().get(cid) != null || (last != null && last.at() >= kept.since());
            if (isChecked || !demand.pin().cid().equals(cid) || !ProofCollector.namesFailedPin(lack)) {
                return completedFuture(false);
            }
            return verifier.verify(demand.pin()).handleAsync((result, e) -> false, loop);
        }

        private CompletionStage<Boolean> proven(ReleaseDecision.Prove demand) {
            if (!demand.equals(policy.decide(cid, kept))) {
                // a change of the pin voids its proofs
                return completedFuture(false);
            }
            if (demand.reason() == KeepReason.LEAVING) {
                return completedFuture(save(null));
            }
            return demand.reason() == KeepReason.REPLACED ? follow(policy.retained(cid)) : unpin();
        }

        CompletionStage<Boolean> unpin() {
            return peer.daemon(daemon -> {
                CompletableFuture<Void> call = activity.unpin(watch, daemon);
                return call == null ? completedFuture(false) : call.thenApply(none -> true);
            }).handleAsync((isDone, e) -> e == null ? isDone && gone()
                    : postpone(KeepReason.UNPIN_FAILED, "the daemon did not unpin it: " + ClusterException.of(e).getMessage(), 0), loop);
        }

        private boolean gone() {
            if (watch.isValid()) {
                // the copy is gone even if a full disk keeps its record
                loop.attempt(() -> {
                    save(null);
                    store.forget(cid);
                });
            }
            return watch.isValid();
        }

        /** The pause grows with the time that the copy has been waiting. */
        private boolean postpone(KeepReason reason, String detail, long until) {
            long now = loop.now();
            KeptCopy waiting = kept.because(reason, detail.substring(0, Math.min(detail.length(), MAX_DETAIL)), now);
            long pause = until > now ? Math.min(until - now, MAX_WAIT)
                    : Math.max(MIN_PAUSE, Math.min(MAX_PAUSE, (now - waiting.since()) / 4));
            save(waiting.dueAt(now + pause));
            return false;
        }

        private boolean save(@Nullable KeptCopy copy) {
            if (watch.isValid()) {
                store.kept().set(cid, copy);
                kept = copy == null ? kept : copy;
            }
            return watch.isValid();
        }
    }

    private static String explain(ReleaseDecision.Prove demand, String lack) {
        if (demand.reason() == KeepReason.REPLACED) {
            return "it was replaced by " + demand.pin().cid() + ", which lacks confirmed copies: " + lack;
        }
        String copies = demand.needed() + (demand.needed() == 1 ? " confirmed copy" : " confirmed copies");
        return (demand.reason() == KeepReason.LEAVING ? "this peer is leaving, and the pin needs " : "the pin needs ") + copies
                + " on other peers: " + lack;
    }
}
