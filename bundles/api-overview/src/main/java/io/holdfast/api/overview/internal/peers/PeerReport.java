package io.holdfast.api.overview.internal.peers;

import io.holdfast.model.PeerId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a member last said about itself.
 *
 * @param said        its last answer to {@link Question#REPORT}; empty if it has never answered
 * @param clockOffset how many milliseconds its clock is ahead at least; negative if it is behind
 * @param awaySince   when it first failed to answer; null if it answers
 * @param error       why it does not answer
 */
public record PeerReport(PeerId peer, Fields said, long clockOffset, @Nullable Instant awaySince, String error) {
    public boolean isAway() {
        return awaySince != null;
    }
}
