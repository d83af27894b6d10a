package io.holdfast.cluster.internal.census;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfoShort;
import io.holdfast.spi.copy.CopyRecord;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the reachable members say about their copies. Calls may block. */
@NullMarked
interface CopyEvidence {
    /** The tracker's status; null if the member has stopped answering. */
    @Nullable
    PinInfoShort status(PeerId peer, Cid cid);

    /** The keeper's record; may be null unless the copy is damaged or kept. */
    @Nullable
    CopyRecord state(PeerId peer, Cid cid);
}
