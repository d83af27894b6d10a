package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;

/** What a block must be to come in and to go out. */
final class BlockRules {
    /** A link can be as large as a block. The node neither requests a longer CID from members nor quotes it. */
    static final int MAX_CID = 1024;

    private BlockRules() {
    }

    static boolean canFetch(Cid cid) {
        return cid.size() <= MAX_CID;
    }

    static String quote(Cid cid) {
        return cid.size() <= MAX_CID ? cid.toString() : "(a CID of " + cid.size() + " bytes)";
    }

    static void checkSize(Cid cid, ByteBuffer data) {
        int hashBytes = cid.multihash().toBytes().length;
        if (hashBytes > BlockSegment.MAX_HASH && cid.multihash().code() != Multihash.IDENTITY) {
            throw new ClusterException.Invalid("block " + quote(cid) + " has a multihash of " + hashBytes + " bytes: expected at most "
                    + BlockSegment.MAX_HASH);
        }
        if (data.remaining() > BlockSegment.MAX_BLOCK) {
            throw new ClusterException.Invalid("block " + cid + " has " + data.remaining() + " bytes: expected at most "
                    + BlockSegment.MAX_BLOCK);
        }
    }

    static void check(Cid cid, ByteBuffer data) {
        checkSize(cid, data);
        Multihash hash = cid.multihash();
        switch (hash.verify(data)) {
            case MATCHES -> { }
            case DIFFERS -> throw new ClusterException.Invalid("the bytes of block " + cid + " do not match its hash");
            case CANNOT_VERIFY -> throw new ClusterException.Refused("block " + cid + " cannot be checked: hash function " + hash.name()
                    + " is not supported");
        }
    }

    /** The codec as which this is a leaf, so that a later pin can pass over it without reading it. */
    static byte leafCodec(Cid cid, ByteBuffer data) {
        try {
            return cid.codec() < 0x80 && UnixFs.canWalk(cid) && UnixFs.forEachLink(cid, data, link -> { }) == 0
                    ? (byte) cid.codec() : Location.UNKNOWN;
        } catch (MalformedBlockException e) {
            // stored all the same: what it is good for is seen when it is pinned
            return Location.UNKNOWN;
        }
    }
}
