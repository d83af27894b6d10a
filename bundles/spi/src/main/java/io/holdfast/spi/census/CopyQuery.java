package io.holdfast.spi.census;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinFilter;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Selects pins by their copies.
 *
 * @param safety only pins with one of these values
 * @param reason only pins that lack a copy for this reason; null for any
 * @param peer   only pins that this peer holds or should hold. If {@code safety} excludes safe pins, only those that it lacks. Null for any
 * @param after  only pins after this CID; null from the first
 */
@NullMarked
public record CopyQuery(PinFilter pins, Set<Safety> safety, @Nullable CopyStatus reason, @Nullable PeerId peer, @Nullable Cid after) {
    /** All pins with one of these values. */
    public static CopyQuery of(Set<Safety> safety) {
        return new CopyQuery(PinFilter.ALL, safety, null, null, null);
    }

    /** Whether these copies match {@code safety}, {@code reason} and {@code peer}. */
    public boolean matches(PinCopies found) {
        if (!safety.contains(found.safety()) || (peer != null && found.on(peer).isEmpty())) {
            return false;
        }
        if (reason == null && (peer == null || safety.contains(Safety.SAFE))) {
            return true;
        }
        return found.shortages().stream().anyMatch(
                copy -> (reason == null || reason == copy.status()) && (peer == null || copy.peer() == null || peer.equals(copy.peer())));
    }
}
