package io.holdfast.transfer.internal.copy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import java.nio.ByteBuffer;

/** Rules for single blocks. */
public final class BlockChecks {
    /** A link can be as large as a block. Messages do not quote a longer CID, and members are not asked for it. */
    private static final int MAX_CID = 1024;

    private BlockChecks() {}

    /** Whether the CID contains its block. No store has such a block. */
    public static boolean isInline(Cid cid) {
        return cid.multihash().code() == Multihash.IDENTITY;
    }

    public static ByteBuffer inline(Cid cid) {
        return ByteBuffer.wrap(cid.multihash().digest());
    }

    /** Returns the block, or throws {@code NotFound} if it is altered. A block with an unknown hash function passes. */
    public static ByteBuffer checked(Cid cid, ByteBuffer block) {
        if (cid.multihash().verify(block.duplicate()) == Multihash.Verdict.DIFFERS) {
            throw new ClusterException.NotFound("its bytes do not match its hash");
        }
        return block;
    }

    static boolean isOversized(Cid cid) {
        return cid.size() > MAX_CID;
    }

    /** Says that this block is unreadable. */
    public static String problem(Cid cid, String reason) {
        return "block " + (isOversized(cid) ? "with a CID of " + cid.size() + " bytes" : cid) + ": " + reason;
    }
}
