package io.holdfast.cluster.internal.members;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfo;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Recovers one pin on this peer. It verifies the copy first, so a damaged one is repaired. */
@NullMarked
public final class VerifyingRecovery {

    /** The verification of a large copy goes on in the background, and starts a repair by itself. */
    private static final Duration WAIT = Duration.ofSeconds(4);

    private final PeerId self;
    private final Part<CopyKeeper> keeper;

    public VerifyingRecovery(PeerId self, Parts parts) {
        this.self = self;
        this.keeper = parts.part(CopyKeeper.class);
    }

    /** As {@link PinTracker#recover}. If the verification fails, the tracker's answer tells why. */
    public CompletionStage<PinInfo> recover(PinTracker tracker, Cid cid) {
        return keeper.call(k -> completedFuture(k.verify(self, cid))).thenCompose(Function.identity()).handle((state, e) -> cid)
                .toCompletableFuture().completeOnTimeout(cid, WAIT.toMillis(), TimeUnit.MILLISECONDS).thenCompose(tracker::recover);
    }
}
