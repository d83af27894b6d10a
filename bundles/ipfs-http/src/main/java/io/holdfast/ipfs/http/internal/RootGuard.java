package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/**
 * A small block that links to the root of a pin as a raw block. Its recursive pin protects that root, but not the root's children, while
 * the root's own pin changes from recursive to direct. Its CID follows from the root's, so a retry finds it after a kill.
 */
@NullMarked
record RootGuard(Cid cid, ByteBuffer block) {
    private static final int LINKS = 0x12;
    private static final int FIRST_FIELD = 0x0a;

    static RootGuard of(Cid root) {
        ByteArrayOutputStream link = new ByteArrayOutputStream();
        field(link, FIRST_FIELD, Cid.v1(Cid.RAW, root.multihash()).toBytes());
        ByteArrayOutputStream node = new ByteArrayOutputStream();
        field(node, LINKS, link.toByteArray());
        field(node, FIRST_FIELD, ("holdfast: changing the pin mode of " + root).getBytes(StandardCharsets.US_ASCII));
        byte[] bytes = node.toByteArray();
        return new RootGuard(Cid.v1(Cid.DAG_PB, Cid.ofRaw(bytes).multihash()), ByteBuffer.wrap(bytes));
    }

    private static void field(ByteArrayOutputStream out, int tag, byte[] value) {
        out.write(tag);
        BlockArchive.writeVarint(out, value.length);
        out.writeBytes(value);
    }
}
