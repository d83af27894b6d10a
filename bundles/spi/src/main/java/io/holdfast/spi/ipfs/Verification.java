package io.holdfast.spi.ipfs;

import org.jspecify.annotations.NullMarked;

/**
 * The result of {@link IpfsConnector#verify}.
 *
 * @param bytes   the size of the blocks that were read; 0 if none were read
 * @param problem names a missing or altered block; empty unless the copy is {@link Result#DAMAGED}
 */
@NullMarked
public record Verification(Result result, long bytes, String problem) {

    /** The daemon does not pin the CID. */
    public static final Verification NOT_PINNED = new Verification(Result.NOT_PINNED, 0, "");

    /** The daemon pins the CID, and no block was read. */
    public static final Verification UNCHECKED = new Verification(Result.UNCHECKED, 0, "");

    /** What a verification has found. */
    public enum Result {
        /** The daemon pins the CID, and each block matches its hash. */
        INTACT,
        /** The daemon pins the CID, but its connector cannot check blocks. */
        UNCHECKED,
        /** The daemon does not pin the CID in this mode. */
        NOT_PINNED,
        /** The daemon pins the CID, but a block is missing, altered or unreadable. */
        DAMAGED
    }

    /** A pinned copy of this size whose blocks all match their hashes. */
    public static Verification intact(long bytes) {
        return new Verification(Result.INTACT, bytes, "");
    }

    /** A pinned copy with this problem, found after this many bytes. */
    public static Verification damaged(long bytes, String problem) {
        return new Verification(Result.DAMAGED, bytes, problem);
    }

    /** Whether the daemon holds the whole copy, as far as its connector can tell. */
    public boolean isWhole() {
        return result == Result.INTACT || result == Result.UNCHECKED;
    }
}
