package io.holdfast.spi.copy;

import io.holdfast.model.Cid;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one peer has recorded about its copy of a CID. The tracker says whether the copy is pinned.
 *
 * @param size       the bytes that the last successful verification read; -1 if there was none
 * @param verifiedAt the time of that verification; null if there was none
 * @param damage     names a missing or altered block; empty if no damage is known
 * @param keptFor    why the peer keeps a copy that the pinset no longer asks for; empty if it keeps none
 * @param since      when the damage was found, or else since when the copy is kept; null if neither applies
 */
@NullMarked
public record CopyRecord(Cid cid, long size, @Nullable Instant verifiedAt, String damage, String keptFor, @Nullable Instant since) {

    /** A copy of which nothing is recorded. */
    public static CopyRecord unknown(Cid cid) {
        return new CopyRecord(cid, -1, null, "", "", null);
    }
}
