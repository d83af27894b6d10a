package io.holdfast.bitswap.internal.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.holdfast.bitswap.internal.message.Message.Block;
import io.holdfast.bitswap.internal.message.Message.Kind;
import io.holdfast.bitswap.internal.message.Message.Presence;
import io.holdfast.bitswap.internal.message.Message.Want;
import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads messages. Blocks are hashed here, so that each has the CID that its bytes have. Unknown fields are passed over. */
public final class MessageDecoder {
    private static final int BYTES = WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int VARINT = WireFormat.WIRETYPE_VARINT;
    /** Of the numbers before a block: version, codec, hash function, length of the digest. */
    private static final int PREFIX_NUMBERS = 4;
    /** The sender chooses the length of a digest, and BLAKE3 can produce any length. Source: boxo, verifcid. */
    private static final int MAX_DIGEST = 128;
    /** Wants, blocks and presences together. A real entry has more than 32 bytes; one of 8 bytes can take 180 bytes of heap. */
    private static final int MAX_ENTRIES = Message.MAX_BYTES / 32;

    private final byte[] bytes;
    private final CodedInputStream in;
    private final List<Want> wants = new ArrayList<>();
    private final List<Block> blocks = new ArrayList<>();
    private final List<Presence> presences = new ArrayList<>();
    private boolean isFull;

    private MessageDecoder(byte[] bytes) {
        this.bytes = bytes;
        this.in = CodedInputStream.newInstance(bytes);
    }

    /**
     * Reads one message, without its length before it. The blocks are parts of this array.
     *
     * @throws IOException says what is wrong with it
     */
    public static Message decode(byte[] bytes) throws IOException {
        MessageDecoder d = new MessageDecoder(bytes);
        try {
            d.fields(d::field);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        return new Message(d.wants, d.isFull, d.blocks, d.presences);
    }

    @FunctionalInterface
    private interface Field {
        void read(int tag) throws IOException;
    }

    private void fields(Field field) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            field.read(tag);
            if (wants.size() + blocks.size() + presences.size() > MAX_ENTRIES) {
                throw new IOException("found at least " + (MAX_ENTRIES + 1) + " entries in a message, expected at most " + MAX_ENTRIES);
            }
        }
    }

    private void nested(Field field) throws IOException {
        int limit = in.pushLimit(in.readRawVarint32());
        fields(field);
        in.popLimit(limit);
    }

    private void skip(int tag) throws IOException {
        if (!in.skipField(tag)) {
            throw new IOException("the end of a group that has not begun");
        }
    }

    private void field(int tag) throws IOException {
        switch (tag) {
            case 1 << 3 | BYTES -> nested(this::wantlist);
            case 3 << 3 | BYTES -> block();
            case 4 << 3 | BYTES -> presence();
            default -> skip(tag);
        }
    }

    private void wantlist(int tag) throws IOException {
        switch (tag) {
            case 1 << 3 | BYTES -> want();
            case 2 << 3 | VARINT -> isFull = in.readBool();
            default -> skip(tag);
        }
    }

    private void want() throws IOException {
        byte[][] cid = {{}};
        int[] priority = {0};
        boolean[] flags = new boolean[3];
        nested(tag -> {
            switch (tag) {
                case 1 << 3 | BYTES -> cid[0] = in.readByteArray();
                case 2 << 3 | VARINT -> priority[0] = in.readInt32();
                case 3 << 3 | VARINT -> flags[0] = in.readBool();
                case 4 << 3 | VARINT -> flags[1] = in.readEnum() == 1;
                case 5 << 3 | VARINT -> flags[2] = in.readBool();
                default -> skip(tag);
            }
        });
        wants.add(new Want(Cid.ofBytes(cid[0]), priority[0], flags[0] ? Kind.CANCEL : flags[1] ? Kind.PRESENCE : Kind.BLOCK, flags[2]));
    }

    private void presence() throws IOException {
        byte[][] cid = {{}};
        boolean[] isMissing = {false};
        nested(tag -> {
            switch (tag) {
                case 1 << 3 | BYTES -> cid[0] = in.readByteArray();
                case 2 << 3 | VARINT -> isMissing[0] = in.readEnum() == 1;
                default -> skip(tag);
            }
        });
        presences.add(new Presence(Cid.ofBytes(cid[0]), !isMissing[0]));
    }

    private void block() throws IOException {
        int[] prefix = new int[PREFIX_NUMBERS];
        ByteBuffer[] data = {ByteBuffer.allocate(0)};
        nested(tag -> {
            switch (tag) {
                case 1 << 3 | BYTES -> prefix(prefix);
                case 2 << 3 | BYTES -> {
                    int length = in.readRawVarint32();
                    int from = in.getTotalBytesRead();
                    in.skipRawBytes(length);
                    data[0] = ByteBuffer.wrap(bytes, from, length).slice().asReadOnlyBuffer();
                }
                default -> skip(tag);
            }
        });
        if (data[0].remaining() > Message.MAX_BLOCK) {
            throw new IOException("found a block of " + data[0].remaining() + " bytes, expected at most " + Message.MAX_BLOCK);
        }
        blocks.add(new Block(cid(prefix, data[0]), data[0]));
    }

    private void prefix(int[] numbers) throws IOException {
        int limit = in.pushLimit(in.readRawVarint32());
        for (int i = 0; i < PREFIX_NUMBERS; i++) {
            numbers[i] = in.readRawVarint32();
        }
        if (!in.isAtEnd()) {
            throw new IOException("more than " + PREFIX_NUMBERS + " numbers before a block");
        }
        in.popLimit(limit);
    }

    private static Cid cid(int[] prefix, ByteBuffer data) throws IOException {
        if (prefix[3] > MAX_DIGEST) {
            throw new IOException("found a digest of " + prefix[3] + " bytes, expected at most " + MAX_DIGEST);
        }
        Multihash hash = Multihash.hash(prefix[2], prefix[3], data);
        return prefix[0] == 0 ? Cid.ofBytes(hash.toBytes()) : Cid.v1(prefix[1], hash);
    }
}
