package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.PinTable.Kind;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * The value of a pin in the index: one byte for its kind, then its depth and extent. A direct pin, a pin of a raw block, and each pin
 * of an older version have only the first byte.
 */
@NullMarked
record PinEntry(Kind kind, int depth, PinExtent extent) {
    private static final int BYTES = 1 + Integer.BYTES + 2 * Long.BYTES;

    static PinEntry of(int depth, PinExtent extent) {
        return new PinEntry(Kind.ofDepth(depth), depth, extent);
    }

    static PinEntry ofBytes(byte[] value) {
        Kind kind = Kind.of(value);
        if (value.length < BYTES) {
            return new PinEntry(kind, kind == Kind.DIRECT ? 0 : kind == Kind.LIMITED ? 1 : -1, PinExtent.UNKNOWN);
        }
        ByteBuffer in = ByteBuffer.wrap(value, 1, BYTES - 1);
        return new PinEntry(kind, in.getInt(), new PinExtent(in.getLong(), in.getLong()));
    }

    byte[] toBytes() {
        return extent.equals(PinExtent.UNKNOWN) ? new byte[] {kind.code()}
                : ByteBuffer.allocate(BYTES).put(kind.code()).putInt(depth).putLong(extent.first()).putLong(extent.last()).array();
    }
}
