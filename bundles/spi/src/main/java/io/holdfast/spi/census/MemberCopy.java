package io.holdfast.spi.census;

import io.holdfast.model.PeerId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A copy that a peer has, or should have.
 *
 * @param peer   null for {@link CopyStatus#UNALLOCATED}
 * @param detail the error, the damage, or why the copy is kept; may be empty
 */
@NullMarked
public record MemberCopy(@Nullable PeerId peer, CopyStatus status, String detail) {}
