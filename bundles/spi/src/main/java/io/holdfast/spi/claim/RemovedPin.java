package io.holdfast.spi.claim;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pin in the {@link Trash}.
 *
 * @param pin        the pin as it was when it left the pinset
 * @param removedAt  in whole milliseconds, by the clock of the peer that removed it
 * @param replacedBy the CID that took its place; null for a plain unpin or an expiry
 */
@NullMarked
public record RemovedPin(Pin pin, Instant removedAt, @Nullable Cid replacedBy) {}
