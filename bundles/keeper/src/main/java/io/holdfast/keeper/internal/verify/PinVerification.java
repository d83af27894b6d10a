package io.holdfast.keeper.internal.verify;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.ShardWalk;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;

/** Verifies one pin on demand. For a sharded root, it verifies each part that this peer holds. For the keeper's loop only. */
@NullMarked
public final class PinVerification {

    private final KeeperContext context;
    private final CopyVerifier verifier;

    public PinVerification(KeeperContext context, CopyVerifier verifier) {
        this.context = context;
        this.verifier = verifier;
    }

    /** As {@link CopyKeeper#verify}. */
    public CompletionStage<CopyRecord> verify(Cid cid) {
        Pin pin = context.peer().pin(cid);
        if (pin == null) {
            throw new ClusterException.NotFound("pin is not part of the pinset");
        }
        return pin.type() == PinType.META ? verifyParts(pin) : verifyCopy(pin);
    }

    private CompletionStage<CopyRecord> verifyCopy(Pin pin) {
        return verifier.verify(pin).thenApply(result -> context.store().state(pin.cid()));
    }

    private CompletionStage<CopyRecord> verifyParts(Pin root) {
        ShardSet set = ShardSet.of(root).filter(parts -> context.peer().state().get(parts::isLinked)).orElse(null);
        if (set == null) {
            throw new ClusterException.Refused("the shards of " + root.cid() + " are not indexed, because an older version added it:"
                    + " verify them by their own CIDs, or verify all pins");
        }
        AtomicReference<CopyRecord> sum = new AtomicReference<>(CopyRecord.unknown(root.cid()));
        return new ShardWalk(context, set).resume(part -> !context.peer().isAllocated(part) ? completedFuture("")
                : verifyCopy(part).thenAccept(state -> sum.accumulateAndGet(state, PinVerification::add)).thenApply(added -> ""),
                missing -> "").thenApply(done -> sum.get());
    }

    /** Adds up the sizes, and keeps the first damage. */
    private static CopyRecord add(CopyRecord sum, CopyRecord part) {
        boolean isFirstDamage = sum.damage().isEmpty() && !part.damage().isEmpty();
        return new CopyRecord(sum.cid(), part.size() < 0 ? sum.size() : Math.max(0, sum.size()) + part.size(),
                sum.verifiedAt() == null ? part.verifiedAt() : sum.verifiedAt(),
                isFirstDamage ? "shard " + part.cid() + ": " + part.damage() : sum.damage(), "",
                isFirstDamage ? part.since() : sum.since());
    }
}
