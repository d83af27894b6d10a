package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Blocks as a CAR, without a copy of their bytes. Source: the specification of CARv1. */
@NullMarked
final class BlockArchive {
    private static final int CBOR_BYTES = 0x58;

    private final List<ByteBuffer> pieces = new ArrayList<>();

    /** @param root some CID: older kubos refuse a CAR without one */
    BlockArchive(Cid root) {
        byte[] cid = root.toBytes();
        ByteArrayOutputStream header = new ByteArrayOutputStream();
        // {"roots": [root], "version": 1}; a link is tag 42 on the bytes of the CID behind a 0
        header.write(0xa2);
        text(header, "roots");
        header.writeBytes(new byte[] {(byte) 0x81, (byte) 0xd8, 0x2a, CBOR_BYTES, (byte) (cid.length + 1), 0});
        header.writeBytes(cid);
        text(header, "version");
        header.write(1);
        pieces.add(section(header.size(), header.toByteArray()));
    }

    private static void text(ByteArrayOutputStream to, String text) {
        to.write(0x60 + text.length());
        to.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static ByteBuffer section(int length, byte[] begin) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(begin.length + 5);
        writeVarint(out, length);
        out.writeBytes(begin);
        return ByteBuffer.wrap(out.toByteArray());
    }

    static void writeVarint(ByteArrayOutputStream out, int value) {
        int left = value;
        for (; left >= 0x80; left >>>= 7) {
            out.write(left & 0x7f | 0x80);
        }
        out.write(left);
    }

    void add(Cid cid, ByteBuffer data) {
        pieces.addAll(section(cid, data));
    }

    /** What a CAR has for this block. */
    static List<ByteBuffer> section(Cid cid, ByteBuffer data) {
        byte[] bytes = cid.toBytes();
        return List.of(section(bytes.length + data.remaining(), bytes), data);
    }

    List<ByteBuffer> pieces() {
        return pieces;
    }
}
