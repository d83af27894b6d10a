package io.holdfast.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.model.Cid;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.unixfs.CidForm;
import io.holdfast.unixfs.DagShape;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportListener;
import io.holdfast.unixfs.ImportOptions;
import io.holdfast.unixfs.Importer;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Values and byte helpers from which the targets generate their seeds. */
final class SeedValues {
    static final Cid V0 = Cid.v0(new byte[32]);
    static final Cid V1 = Cid.v1(Cid.RAW, new byte[32]);
    static final PeerId PEER = PeerId.parse("12D3KooWA4Xop1JaT3MHxwYMkCepYsv4iPVopMXwCz5iHYdBfeSB");
    static final Multiaddr ADDRESS = Multiaddr.parse("/ip4/127.0.0.1/tcp/9096/p2p/" + PEER);
    static final Instant TIME = Instant.ofEpochSecond(1_700_000_000, 5);
    static final Pin PIN = new Pin(V1,
            new PinOptions(2, 3, "näme", PinMode.DIRECT, 1 << 20, List.of(PEER), TIME, Map.of("k", "v"), V0, List.of(ADDRESS)),
            PinType.DATA, List.of(PEER), 0, V0, TIME);

    private SeedValues() {}

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    static List<byte[]> utf8(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    /** Joins the parts and puts their length before them, as a varint. */
    static byte[] delimited(byte[]... parts) {
        byte[] body = concat(parts);
        ByteArrayOutputStream length = new ByteArrayOutputStream();
        int rest = body.length;
        for (; rest > 0x7f; rest >>= 7) {
            length.write(rest | 0x80);
        }
        length.write(rest);
        return concat(length.toByteArray(), body);
    }

    static byte[] cborLink(Cid cid) {
        return concat(hex("d82a 58"), delimited(hex("00"), cid.toBytes()));
    }

    static Cid cidOf(int codec, String hash, byte[] block) {
        return Cid.v1(codec, Multihash.hash(Multihash.codeOf(hash), -1, ByteBuffer.wrap(block)));
    }

    /** Imports plain and sharded directories with files and a symbolic link. Children come before their parents. */
    static Map<Cid, byte[]> unixFsBlocks() {
        Map<Cid, byte[]> blocks = new LinkedHashMap<>();
        ImportOptions options = new ImportOptions("size-32", CidForm.DEFAULT, false, new DagShape(false, 2, 3, 8), EntryAttributes.NONE,
                false, false);
        try (Importer importer = new Importer(options, blocks::put, ImportListener.NONE)) {
            importer.directory("d", EntryAttributes.NONE);
            importer.directory("d/a", new EntryAttributes(0755, TIME));
            importer.symlink("d/a/a", "../b", EntryAttributes.NONE);
            for (char name = 'b'; name < 'k'; name++) {
                importer.file("d/" + name, new EntryAttributes(0644, TIME));
                importer.data(ByteBuffer.allocate(name == 'b' ? 100 : 3));
                importer.endFile();
            }
            importer.finish();
        }
        return blocks;
    }
}
