package io.holdfast.ipfs.embedded.internal.segment;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * The index entry of a block.
 *
 * @param segment   the number of the file
 * @param at        the offset of the block's bytes in the file
 * @param flags     the low 7 bits are the codec in which the block has no links, or {@link #UNKNOWN}. The high bit is {@link #RELOCATED}
 * @param stamp     the second of the last put
 * @param isDamaged whether the last read of the block failed
 */
@NullMarked
public record Location(int segment, int at, int length, byte flags, int stamp, boolean isDamaged) {
    /** The block may have links. */
    public static final byte UNKNOWN = 0;
    /** Compaction has moved the block, or a put has replaced its damaged record. */
    public static final byte RELOCATED = (byte) 0x80;

    private static final int BYTES = 17;

    /** A damaged block's entry has one more byte. */
    public byte[] toBytes() {
        return ByteBuffer.allocate(isDamaged ? BYTES + 1 : BYTES).putInt(segment).putInt(at).putInt(length).put(flags).putInt(stamp)
                .array();
    }

    public static Location ofBytes(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Location(in.getInt(), in.getInt(), in.getInt(), in.get(), in.getInt(), in.hasRemaining());
    }

    /** File and offset as one number, which grows with each append. */
    public long position() {
        return (long) segment << 32 | at;
    }

    /** The offset behind the block. */
    public int end() {
        return at + length;
    }

    /** Whether the block has no links in the codec of this CID. */
    public boolean isLeaf(Cid cid) {
        return cid.codec() == Cid.RAW || (flags & 0x7f) == cid.codec();
    }

    public boolean isRelocated() {
        return (flags & RELOCATED) != 0;
    }

    public Location with(int newStamp, boolean damaged) {
        return new Location(segment, at, length, flags, newStamp, damaged);
    }
}
