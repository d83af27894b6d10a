package io.holdfast.cluster.internal.placement;

import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.model.PeerId;
import io.holdfast.spi.part.Parts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Makes {@link Allocations} with the default settings. */
public final class TestAllocations {
    private TestAllocations() {}

    /** Each holder has its copy. */
    public static Allocations of(PeerId self, Parts parts) {
        return of(self, parts, (peer, cid) -> CompletableFuture.completedFuture(Presence.PRESENT));
    }

    public static Allocations of(PeerId self, Parts parts, HolderProbe copies) {
        return new Allocations(self, parts, copies, () -> Trust.ANY, () -> Duration.ofMinutes(10));
    }
}
