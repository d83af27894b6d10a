package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A dag-pb node, read. Strict about the wire types and lengths, not about the order of links and data. Source: the IPLD dag-pb
 * specification. It decodes links on demand, because a block can have 500,000 of them.
 *
 * @param data null when absent; not copied
 */
record DagPb(ByteBuffer block, int linkCount, ByteBuffer data) {
    static final int DATA = 0x0a;
    static final int LINK = 0x12;
    static final int LINK_HASH = 0x0a;
    static final int LINK_NAME = 0x12;
    static final int LINK_SIZE = 0x18;
    /** Files and directories are read only if their CIDs are at most this long. */
    private static final int MAX_ENTRY_CID = 8192;

    /** @param size what the link says of all that lies below; 0 when it says nothing */
    record Link(ByteBuffer hash, ByteBuffer nameBytes, long size) {
        Cid cid() {
            if (hash.remaining() > MAX_ENTRY_CID) {
                throw new MalformedBlockException("unsupported link: its CID has " + hash.remaining() + " bytes, expected at most "
                        + MAX_ENTRY_CID);
            }
            return DagPb.cid(hash.slice());
        }

        String name() {
            return StandardCharsets.UTF_8.decode(nameBytes.slice()).toString();
        }
    }

    /** Checks the whole block, including its CIDs. */
    static DagPb read(ByteBuffer block) {
        return scan(block, DagPb::cid);
    }

    /** Passes on the unchecked bytes of each link's CID, as a slice of the block. */
    static DagPb scan(ByteBuffer block, Consumer<ByteBuffer> links) {
        ByteBuffer in = block.slice();
        int count = 0;
        ByteBuffer data = null;
        while (in.hasRemaining()) {
            int tag = tag(in);
            if (tag == LINK) {
                links.accept(link(bytes(in, "link")).hash());
                count++;
            } else if (tag == DATA && data == null) {
                data = bytes(in, "data");
            } else {
                throw new MalformedBlockException("malformed dag-pb: unexpected field 0x" + Integer.toHexString(tag));
            }
        }
        return new DagPb(in.rewind(), count, data);
    }

    /** The links, in order. */
    Stream<Link> links() {
        ByteBuffer in = block.slice();
        return IntStream.range(0, linkCount).mapToObj(i -> {
            while (tag(in) != LINK) {
                bytes(in, "data");
            }
            return link(bytes(in, "link"));
        });
    }

    private static Link link(ByteBuffer in) {
        ByteBuffer hash = null;
        ByteBuffer name = in.slice(0, 0);
        long size = 0;
        while (in.hasRemaining()) {
            int tag = tag(in);
            switch (tag) {
                case LINK_HASH -> {
                    if (hash != null) {
                        // the last hash counts, but each must be valid
                        cid(hash);
                    }
                    hash = bytes(in, "hash");
                }
                case LINK_NAME -> name = bytes(in, "name");
                case LINK_SIZE -> size = varint(in);
                default -> throw new MalformedBlockException("malformed dag-pb link: unexpected field 0x" + Integer.toHexString(tag));
            }
        }
        if (hash == null) {
            throw new MalformedBlockException("malformed dag-pb link: it has no hash");
        }
        return new Link(hash, name, size);
    }

    static Cid cid(ByteBuffer in) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        try {
            return Cid.ofBytes(bytes);
        } catch (IllegalArgumentException e) {
            throw new MalformedBlockException("malformed link: " + e.getMessage(), e);
        }
    }

    static int tag(ByteBuffer in) {
        long tag = varint(in);
        return tag < 0 || tag > 0xffff ? 0xffff : (int) tag;
    }

    static ByteBuffer bytes(ByteBuffer in, String what) {
        long length = varint(in);
        if (length < 0 || length > in.remaining()) {
            throw new MalformedBlockException("malformed protobuf: " + what + " of " + Long.toUnsignedString(length) + " bytes with "
                    + in.remaining() + " left");
        }
        ByteBuffer slice = in.slice(in.position(), (int) length);
        in.position(in.position() + (int) length);
        return slice;
    }

    static long varint(ByteBuffer in) {
        long v = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (!in.hasRemaining()) {
                throw new MalformedBlockException("malformed protobuf: it ends inside a number");
            }
            byte b = in.get();
            v |= (b & 0x7fL) << shift;
            if (b >= 0) {
                return v;
            }
        }
        throw new MalformedBlockException("malformed protobuf: a number of more than 64 bits");
    }
}
