package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.claims.PinPlacer;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Places pins that no client has just sent. It takes as many peers as there are, because nobody could act on a refusal. */
@NullMarked
final class UnpromptedPlacer implements PinPlacer {
    private final Pinning pinning;
    private final Allocations allocations;
    private final Part<Consensus> consensus;

    UnpromptedPlacer(Pinning pinning, Allocations allocations, Part<Consensus> consensus) {
        this.pinning = pinning;
        this.allocations = allocations;
        this.consensus = consensus;
    }

    @Override
    public CompletionStage<Pin> restored(Pin pin) {
        return allocations.ready(pin).thenCompose(v -> consensus.call(c -> CompletableFuture.completedFuture(c.peers())))
                .thenApply(members -> pinning.ofLine(pin, pin, members));
    }

    @Override
    public CompletionStage<Pin> refitted(Pin pin) {
        boolean wasEverywhere = pin.allocations().isEmpty();
        Pin held = wasEverywhere ? pin.withOptions(pin.options().withReplication(-1, -1)) : pin;
        return allocations.place(pin, held).exceptionally(failure -> {
            ClusterException e = ClusterException.of(failure);
            if (e instanceof ClusterException.NotReady) {
                throw e;
            }
            return wasEverywhere ? allocations.allocateMost(pin, held) : pin;
        });
    }
}
