package io.holdfast.unixfs;

import io.holdfast.model.Multihash;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The block inside a CID with an identity hash. Its bytes are not copied. */
@NullMarked
record InlineBlock(int codec, ByteBuffer bytes) {
    /** Returns null unless the bytes are a valid CID of that kind, with a codec below 2^28. */
    static @Nullable InlineBlock of(ByteBuffer cid) {
        ByteBuffer in = cid.slice();
        if (varint(in) != 1) {
            return null;
        }
        int codec = varint(in);
        return codec >= 0 && varint(in) == Multihash.IDENTITY && varint(in) == in.remaining() ? new InlineBlock(codec, in) : null;
    }

    /** Returns -1 unless a number of up to 28 bits follows, in its shortest form. */
    private static int varint(ByteBuffer in) {
        int value = 0;
        for (int shift = 0; shift < 28 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return next == 0 && shift > 0 ? -1 : value;
            }
        }
        return -1;
    }
}
