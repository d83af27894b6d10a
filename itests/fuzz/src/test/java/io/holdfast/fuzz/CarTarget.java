package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.require;
import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.requireSameForAnySplit;
import static io.holdfast.fuzz.Checks.unlessRefused;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.BlockSink;
import io.holdfast.unixfs.CarImporter;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportListener;
import io.holdfast.unixfs.internal.car.CarReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A CAR file has the same sections for any split. Its import gives only blocks that match their CIDs. */
final class CarTarget implements FuzzTarget {
    private static final int V2_HEADER_BYTES = 51;

    @Override
    public List<byte[]> seeds() {
        Map<Cid, byte[]> blocks = SeedValues.unixFsBlocks();
        byte[] link = SeedValues.cborLink(SeedValues.V1);
        blocks.put(SeedValues.cidOf(Cid.DAG_CBOR, "blake3", link), link);
        blocks.put(Cid.v1(Cid.DAG_CBOR, Multihash.of(Multihash.IDENTITY, link)), link);
        List<byte[]> seeds = new ArrayList<>();
        blocks.forEach((cid, block) -> {
            // {"roots": [cid], "version": 1}
            byte[] header = SeedValues.delimited(SeedValues.hex("a2 65726f6f7473 81"), SeedValues.cborLink(cid),
                    SeedValues.hex("6776657273696f6e 01"));
            byte[] car = SeedValues.concat(header, SeedValues.delimited(cid.toBytes(), block));
            seeds.addAll(List.of(car, version2(car)));
        });
        return seeds;
    }

    private static byte[] version2(byte[] inner) {
        byte[] padding = new byte[3];
        ByteBuffer header = ByteBuffer.allocate(V2_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        header.put(SeedValues.hex("0a a1 6776657273696f6e 02")).put(new byte[16]);
        header.putLong(V2_HEADER_BYTES + padding.length).putLong(inner.length);
        return SeedValues.concat(header.array(), padding, inner, padding);
    }

    @Override
    public boolean check(byte[] input) {
        Optional<List<Object>> sections = requireSameForAnySplit(input, CarTarget::sections);
        sections.ifPresent(found -> require(!found.isEmpty(), "a CAR file has a header"));
        unlessRefused(IllegalArgumentException.class, () -> sections(List.of(version2(input))))
                .ifPresent(wrapped -> requireEqual(Optional.of(wrapped), sections));
        return unlessRefused(IllegalArgumentException.class, () -> importRoot(input)).isPresent();
    }

    private static List<Object> sections(List<byte[]> pieces) {
        List<Object> sections = new ArrayList<>();
        CarReader reader = new CarReader(new CarReader.Receiver() {
            @Override
            public void header(byte[] header) {
                sections.add(ByteBuffer.wrap(header));
            }

            @Override
            public void block(Cid cid, byte[] data) {
                sections.add(Map.entry(cid, ByteBuffer.wrap(data)));
            }
        });
        pieces.forEach(piece -> reader.write(ByteBuffer.wrap(piece)));
        reader.end();
        return sections;
    }

    private static Cid importRoot(byte[] car) {
        BlockSink sink = (cid, block) -> requireEqual(cid.multihash().verify(block), Multihash.Verdict.MATCHES);
        try (CarImporter importer = new CarImporter(sink, ImportListener.NONE)) {
            importer.file("input.car", EntryAttributes.NONE);
            importer.data(ByteBuffer.wrap(car));
            importer.endFile();
            return importer.finish();
        }
    }
}
