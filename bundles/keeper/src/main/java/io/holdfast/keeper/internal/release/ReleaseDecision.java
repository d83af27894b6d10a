package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.store.KeepReason;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What must happen with this peer's copy of a CID. */
@NullMarked
sealed interface ReleaseDecision {

    /** The copy may go. */
    record Release() implements ReleaseDecision {}

    /** The pinset asks for the copy. */
    record Needed() implements ReleaseDecision {}

    /**
     * The copy stays for now.
     *
     * @param until the time at which the reason ends by itself; 0 if that is unknown
     */
    record Wait(KeepReason reason, String detail, long until) implements ReleaseDecision {}

    /**
     * The copy stays until enough of these peers have confirmed their copies of this pin.
     *
     * @param pin of the same CID, or of the CID that has replaced it
     */
    record Prove(KeepReason reason, Pin pin, List<PeerId> peers, int needed) implements ReleaseDecision {}
}
