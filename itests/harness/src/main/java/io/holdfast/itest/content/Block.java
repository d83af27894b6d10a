package io.holdfast.itest.content;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Locale;

/** One block, named by a CIDv1 with SHA-256. Two blocks are equal if their CIDs are. */
public final class Block {
    static final int RAW = 0x55;
    static final int DAG_PB = 0x70;
    private static final String BASE32 = "abcdefghijklmnopqrstuvwxyz234567";

    private final byte[] bytes;
    private final byte[] multihash;
    private final byte[] binaryCid;
    private final String cid;

    Block(int codec, byte[] bytes) {
        this.bytes = bytes;
        multihash = concat(new byte[] {0x12, 32}, sha256(bytes));
        binaryCid = concat(new byte[] {1, (byte) codec}, multihash);
        cid = "b" + base32(binaryCid);
    }

    public String cid() {
        return cid;
    }

    /** The caller must not change them. */
    public byte[] bytes() {
        return bytes;
    }

    /** Whether this other block, of any codec, links to this one. */
    public boolean isLinkedFrom(byte[] node) {
        return text(node).contains(text(multihash));
    }

    byte[] multihash() {
        return multihash;
    }

    byte[] binaryCid() {
        return binaryCid;
    }

    /** The key of the block in kubo's datastore. */
    String datastoreKey() {
        return base32(multihash).toUpperCase(Locale.ROOT);
    }

    /** One character for each byte, so that {@link String#indexOf} can search bytes. */
    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String base32(byte[] bytes) {
        StringBuilder out = new StringBuilder();
        for (int bit = 0; bit < bytes.length * 8; bit += 5) {
            int next = bit / 8 + 1 < bytes.length ? bytes[bit / 8 + 1] & 0xff : 0;
            int window = (bytes[bit / 8] & 0xff) << 8 | next;
            out.append(BASE32.charAt(window >> 11 - bit % 8 & 31));
        }
        return out.toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Block block && cid.equals(block.cid);
    }

    @Override
    public int hashCode() {
        return cid.hashCode();
    }

    @Override
    public String toString() {
        return cid;
    }
}
