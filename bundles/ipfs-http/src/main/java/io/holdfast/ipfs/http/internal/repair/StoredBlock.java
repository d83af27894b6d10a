package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * What kubo has stored for a CID.
 *
 * @param bytes   the bytes that kubo sent; empty if it sent none
 * @param problem names the block and its fault; empty for a good block
 */
@NullMarked
public record StoredBlock(Condition condition, ByteBuffer bytes, String problem) {

    /** Whether a block can be used. */
    public enum Condition {
        /** It matches its hash, or its hash function is unsupported. */
        GOOD, MISSING, ALTERED,
        /** Kubo has a file or a filestore reference that it cannot read. The fault may pass, as with an unmounted disk. */
        UNREADABLE
    }

    /** Checks the hash of the bytes that kubo has sent. */
    public static StoredBlock of(Cid cid, ByteBuffer bytes) {
        return cid.multihash().verify(bytes) == Multihash.Verdict.DIFFERS
                ? new StoredBlock(Condition.ALTERED, bytes, "block " + cid + " in the IPFS daemon does not match its hash")
                : new StoredBlock(Condition.GOOD, bytes, "");
    }

    /** A block for which kubo has sent an error. */
    public static StoredBlock failed(Condition condition, String problem) {
        return new StoredBlock(condition, ByteBuffer.allocate(0), problem);
    }

    public boolean isGood() {
        return condition == Condition.GOOD;
    }

    /** Whether kubo has something bad for this CID. It then ignores a put. */
    public boolean isInTheWay() {
        return condition == Condition.ALTERED || condition == Condition.UNREADABLE;
    }

    /** The bytes of a good block. Throws {@code NotFound} for any other. */
    public ByteBuffer goodBytes() {
        if (!isGood()) {
            throw new ClusterException.NotFound(problem);
        }
        return bytes;
    }
}
