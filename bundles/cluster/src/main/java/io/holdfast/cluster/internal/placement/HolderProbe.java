package io.holdfast.cluster.internal.placement;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Tells whether a member really holds a copy that is allocated to it. */
@NullMarked
@FunctionalInterface
public interface HolderProbe {

    /** The state of one copy, from best to worst. */
    enum Presence {
        /** The daemon pins it, and no damage is known. */
        PRESENT,
        /** The peer or its daemon does not answer. */
        UNKNOWN,
        /** The peer lacks it, and is trying to get it. */
        FETCHING,
        /** The peer has failed several times to get it. */
        FAILED
    }

    /** Completes within a few seconds, and never fails. */
    CompletionStage<Presence> ask(PeerId peer, Cid cid);
}
