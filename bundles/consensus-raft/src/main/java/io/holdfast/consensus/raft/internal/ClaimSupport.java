package io.holdfast.consensus.raft.internal;

import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.state.State;
import org.jspecify.annotations.NullMarked;

/** What this peer's State says about claims, remembered so that a change need not read it. Thread-safe. */
@NullMarked
final class ClaimSupport {
    private volatile boolean isSupported;
    private volatile boolean isEnabled;

    /** Reads the State, which may be another one than before. */
    void read(State state) {
        isSupported = Claims.areSupported(state);
        isEnabled = Claims.areEnabled(state);
    }

    /** Whether the State can keep claims. */
    boolean isSupported() {
        return isSupported;
    }

    /** Whether the log has had a change of claims. All members supported claims then, so an absent one does too. */
    boolean isEnabled() {
        return isEnabled;
    }

    /** Notes in the State that this entry changed claims, unless an earlier one did. */
    void used(PinsetWriter writer, long position) {
        if (!isEnabled) {
            writer.add(new ClaimChange.Enable(), position);
            isEnabled = true;
        }
    }
}
