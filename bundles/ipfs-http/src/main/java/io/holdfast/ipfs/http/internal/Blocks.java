package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Blocks on the wire. Source: kubo's {@code block/put}, multiformats/multicodec. */
final class Blocks {
    /** Random, because kubo ends a part where a block contains this text. */
    private static final String BOUNDARY = "holdfast-" + UUID.randomUUID();
    private static final String FORM = "multipart/form-data; boundary=" + BOUNDARY;
    private static final String IMPORT = "dag/import?allow-big-block=true&fast-provide-dag=false&fast-provide-root=false&pin-roots=false&stats=true";
    private static final byte[] HEAD = ("--" + BOUNDARY + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"block\""
            + "\r\nContent-Type: application/octet-stream\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    private static final byte[] TAIL = ("\r\n--" + BOUNDARY + "--\r\n").getBytes(StandardCharsets.US_ASCII);

    private static final Map<Integer, String> CODECS = Map.of(0x55, "raw", 0x70, "dag-pb", 0x71, "dag-cbor", 0x72, "libp2p-key",
            0x78, "git-raw", 0x85, "dag-jose", 0x0129, "dag-json", 0x51, "cbor", 0x0200, "json");

    private Blocks() {
    }

    /**
     * The request that stores this block.
     *
     * @throws ClusterException.Invalid for a codec or a hash function that the daemon has no name for
     */
    static Call.Request put(Cid cid, ByteBuffer data, Duration limit) {
        return put(cid, data, false, limit);
    }

    /** As {@link #put}, and kubo pins the block recursively without reading its children. */
    static Call.Request putPinned(Cid cid, ByteBuffer data, Duration limit) {
        return put(cid, data, true, limit);
    }

    private static Call.Request put(Cid cid, ByteBuffer data, boolean pins, Duration limit) {
        Multihash hash = cid.multihash();
        // kubo knows a version 0 CID by the older option alone. A pin that waits for this block takes it only by the CID that it looks for
        String kind = cid.version() == 0 ? "format=v0" : "cid-codec=" + name(CODECS.get(cid.codec()), "codec", cid.codec(), cid);
        String path = "block/put?allow-big-block=true&" + kind + "&mhlen=" + hash.digest().length
                + "&mhtype=" + name(Multihash.nameOf(hash.code()), "hash function", hash.code(), cid) + "&pin=" + pins;
        return upload(path, List.of(data.duplicate()), limit);
    }

    /** The request that stores the blocks of this CAR. kubo tells of the blocks neither its network nor pins that wait for them. */
    static Call.Request archive(List<ByteBuffer> car, Duration limit) {
        return upload(IMPORT, car, limit);
    }

    /** As {@link #archive}, of a CAR that comes bit by bit, its parts between {@link #head()} and {@link #tail()}. */
    static Call.Request archive(GrowingBody body, Duration limit) {
        return new Call.Request(IMPORT, FORM, List.of(), body, CallKind.LONG, true, limit);
    }

    /** The request of an {@link ImportHold}. */
    static Call.Request hold(String path, GrowingBody body, Duration limit) {
        return new Call.Request(path, FORM, List.of(), body, CallKind.HOLD, true, limit);
    }

    /** A whole body without any file. */
    static ByteBuffer noFile() {
        return StandardCharsets.US_ASCII.encode("--" + BOUNDARY + "--\r\n");
    }

    private static Call.Request upload(String path, List<ByteBuffer> file, Duration limit) {
        List<ByteBuffer> body = new ArrayList<>(file.size() + 2);
        body.add(head());
        body.addAll(file);
        body.add(tail());
        return new Call.Request(path, FORM, body, null, CallKind.SHORT, false, limit);
    }

    /** What comes before a file in a request's body. */
    static ByteBuffer head() {
        return ByteBuffer.wrap(HEAD);
    }

    /** What comes after it. */
    static ByteBuffer tail() {
        return ByteBuffer.wrap(TAIL);
    }

    private static String name(String name, String what, int code, Cid cid) {
        if (name == null || name.startsWith("0x")) {
            throw new ClusterException.Invalid("block " + cid + ": IPFS has no name for its " + what + " 0x" + Integer.toHexString(code));
        }
        return name;
    }

    /** Whether this is a block of a kind that kubo can import, and has no links. */
    static boolean isLeaf(Cid cid, ByteBuffer data) {
        try {
            return cid.codec() == Cid.RAW || cid.codec() == Cid.DAG_PB && UnixFs.forEachLink(cid, data, link -> { }) == 0;
        } catch (RuntimeException e) {
            // kubo takes any bytes by themselves
            return false;
        }
    }

    /** Whether this CID holds its content itself. */
    static boolean isIdentity(Cid cid) {
        return cid.multihash().code() == Multihash.IDENTITY;
    }
}
