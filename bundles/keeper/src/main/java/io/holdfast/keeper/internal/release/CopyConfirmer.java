package io.holdfast.keeper.internal.release;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.rpc.ConfirmRequest;
import io.holdfast.keeper.internal.store.DamageRecord;
import io.holdfast.keeper.internal.verify.CopyVerifier;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.ipfs.Verification;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Confirms this peer's copies to peers that want to release theirs. A confirmation voids the proofs that this peer has collected for the
 * same CID, so two peers never both release by relying on each other. For the keeper's loop only.
 */
@NullMarked
public final class CopyConfirmer {

    /** A verification also answers the questions that come within this time after it. */
    private static final long RECENT_MILLIS = 30_000;
    private static final int MAX_RECENT = 4096;

    private final KeeperContext context;
    private final ReleasePolicy policy;
    private final CopyVerifier verifier;
    private final Map<Cid, Recent> recent = new LinkedHashMap<>();

    /** A running or finished verification. It counts while its watch is valid. */
    private record Recent(int depth, CidActivity.Watch watch, CompletableFuture<Verification> result) {}

    public CopyConfirmer(KeeperContext context, ReleasePolicy policy, CopyVerifier verifier) {
        this.context = context;
        this.policy = policy;
        this.verifier = verifier;
    }

    /** Completes with the reason for a refusal; empty if the copy is confirmed. */
    public CompletionStage<String> confirm(ConfirmRequest question) {
        Cid cid = question.cid();
        String refusal = refusal(question);
        Pin pin = context.peer().pin(cid);
        if (!refusal.isEmpty() || pin == null) {
            return completedFuture(refusal.isEmpty() ? "the pin has changed" : refusal);
        }
        CidActivity.Watch watch = context.activity().watch(cid, CidActivity.Purpose.CHECK);
        return completedFuture(pin).thenCompose(same -> question.verifies() ? verified(pin) : isPinned(pin))
                .thenComposeAsync(isWhole -> isWhole ? completedFuture(conclude(question, watch)) : whyNot(cid), context.loop())
                .whenComplete((answer, e) -> watch.close());
    }

    private String refusal(ConfirmRequest question) {
        Cid cid = question.cid();
        if (policy.isLeaving()) {
            return "it is leaving the cluster";
        }
        if (context.peer().position() < question.position()) {
            return "it has not applied the latest changes of the pinset";
        }
        Optional<String> doubt = policy.pinsetDoubt(cid);
        Pin pin = context.peer().pin(cid);
        if (pin == null || !context.peer().isAllocated(pin) || !question.isAbout(pin)) {
            return "the pin has changed";
        }
        DamageRecord damage = context.store().damaged().get(cid);
        if (damage != null) {
            return "its copy is damaged: " + damage.problem();
        }
        boolean mayBeUnpinned = context.activity().mayBeUnpinned(cid) || policy.mayBeUnpinned(context.store().kept().get(cid));
        return mayBeUnpinned ? "an earlier unpin may still remove its copy" : doubt.orElse("");
    }

    /** Reads the pinset before it claims the copy: a release that begins after the claim then sees the allocation, or a later change. */
    private String conclude(ConfirmRequest question, CidActivity.Watch watch) {
        String refusal = refusal(question);
        if (!refusal.isEmpty()) {
            return refusal;
        }
        return context.activity().claim(question.cid()) == null && watch.isValid() ? "" : "its copy changed during the check";
    }

    private CompletionStage<Boolean> isPinned(Pin pin) {
        return context.peer().daemon(daemon -> daemon.pinStatus(pin.cid(), PinMode.ofDepth(pin.maxDepth())))
                .thenApply(status -> status.isPinned(pin.maxDepth()));
    }

    private CompletionStage<String> whyNot(Cid cid) {
        return context.peer().tracker().call(tracker -> tracker.status(cid)).thenApply(
                info -> ProofCollector.statusText(info.status()) + (info.info().error().isEmpty() ? "" : " (" + info.info().error() + ")"));
    }

    private CompletionStage<Boolean> verified(Pin pin) {
        Recent known = recent.get(pin.cid());
        if (known == null || !known.watch.isValid() || known.depth != pin.maxDepth()) {
            known = verify(pin);
        }
        CidActivity.Watch watch = known.watch;
        return known.result.thenApply(result -> result.isWhole() && watch.isValid());
    }

    private Recent verify(Pin pin) {
        Cid cid = pin.cid();
        Recent begun = new Recent(pin.maxDepth(), context.activity().watch(cid, CidActivity.Purpose.CHECK), verifier.verify(pin));
        recent.put(cid, begun);
        context.loop().when(begun.result, failure -> {
            boolean counts = failure == null && begun.result.join().isWhole() && recent.size() <= MAX_RECENT;
            Runnable end = () -> {
                recent.remove(cid, begun);
                begun.watch.close();
            };
            if (counts) {
                context.loop().after(RECENT_MILLIS, end);
            } else {
                end.run();
            }
        });
        return begun;
    }
}
