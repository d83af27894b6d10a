package io.holdfast.consensus.raft.internal;

import io.holdfast.model.Cid;
import io.holdfast.spi.claim.ClaimChange;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A {@link ClaimChange} as an entry of the log: {@code kind 1 · change}. */
@NullMarked
final class ClaimCommand {
    static final byte KIND = 7;

    private ClaimCommand() {}

    static byte[] encode(ClaimChange change) {
        byte[] bytes = change.encode();
        return ByteBuffer.allocate(1 + bytes.length).put(KIND).put(bytes).array();
    }

    /** @throws IllegalArgumentException if it cannot be read */
    static ClaimChange decode(byte[] bytes, int offset, int length) {
        return ClaimChange.decode(ByteBuffer.wrap(bytes, offset + 1, length - 1));
    }

    /** The CID of a plain pin or unpin, whose retry would undo a later change of that CID; null for other changes. */
    static @Nullable Cid overwritten(ClaimChange change) {
        if (change instanceof ClaimChange.Put put) {
            return put.pin().cid();
        }
        return change instanceof ClaimChange.Remove remove ? remove.cid() : null;
    }
}
