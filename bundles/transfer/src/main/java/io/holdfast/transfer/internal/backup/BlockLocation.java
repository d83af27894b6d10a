package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.nio.ByteBuffer;

/**
 * Where the bytes of a block are in a CAR file.
 *
 * @param key a short hash of the block's multihash. Two blocks may share it, so a reader checks the bytes
 */
record BlockLocation(long key, int offset, int length) {
    static final int BYTES = Long.BYTES + 2 * Integer.BYTES;

    /** The key ignores the codec, because a shard links to every block as raw. It is never 0. */
    static long keyOf(Cid cid) {
        return ByteBuffer.wrap(Multihash.hash(Multihash.SHA2_256, 32, ByteBuffer.wrap(cid.multihash().toBytes())).digest()).getLong() | 1;
    }

    static BlockLocation read(ByteBuffer from) {
        return new BlockLocation(from.getLong(), from.getInt(), from.getInt());
    }

    ByteBuffer write(ByteBuffer to) {
        return to.putLong(key).putInt(offset).putInt(length);
    }
}
