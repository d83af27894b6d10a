package io.holdfast.spi.placement;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.stream.Feed;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Where the pins are that not every member holds, for operators. A pin that moves is on its new peer before it leaves the old one. Never
 * blocks; failures are {@link io.holdfast.model.ClusterException}s.
 */
@NullMarked
@ProviderType
public interface Placement {
    /**
     * Has this member hand its pins over to others and get no new ones, or ends that; it remembers, also over restarts. Completes when it
     * knows; the pins move in the background. Fails with {@code NotReady} when it cannot be reached.
     */
    CompletionStage<Void> drain(PeerId peer, boolean isDraining);

    /**
     * Takes this peer out of the cluster. A running peer first hands its pins over, and stays until other members have confirmed their
     * copies. Completes when it is no longer a member. The removal continues if the caller stops waiting. Pins may be short of copies
     * afterwards.
     */
    CompletionStage<Void> leave(PeerId peer);

    /** Takes this peer out of the cluster at once. Content that only this peer holds is lost to the cluster. */
    CompletionStage<Void> remove(PeerId peer);

    /** All members, and who else pins are allocated to, in the order of their IDs. */
    CompletionStage<List<PeerStanding>> peers();

    /** Why this pin is where it is. */
    CompletionStage<Explanation> explain(Cid cid);

    /** What would have to move for all members to be equally full. */
    CompletionStage<Balance> balance();

    /** Begins to move that; completes when it has begun. */
    CompletionStage<Balance> rebalance();

    /** The pins that have fewer whole copies than they should, as {@link io.holdfast.spi.census.Census#shortPins} lists them. */
    Feed<Pin> shortOfCopies();
}
