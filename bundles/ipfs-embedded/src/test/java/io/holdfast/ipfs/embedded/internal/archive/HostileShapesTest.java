package io.holdfast.ipfs.embedded.internal.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.DirectoryReader;
import io.holdfast.unixfs.FileReader;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Files and directories whose shape could make a reader hold much memory, or work without an end. */
class HostileShapesTest {
    private static final byte[] DIRECTORY = {8, 1};
    private static final byte[] SHARD = {8, 5, 0x28, 0x22, 0x30, 16};

    private final Map<Cid, byte[]> blocks = new HashMap<>();
    private final AtomicInteger reads = new AtomicInteger();
    private int readsUntilClientLeaves = 50_000;
    private final BlockSource source = cid -> reads.incrementAndGet() > readsUntilClientLeaves
            ? CompletableFuture.failedFuture(new IllegalStateException("the client has left"))
            : CompletableFuture.completedFuture(ByteBuffer.wrap(blocks.getOrDefault(cid, cid.multihash().digest())));
    private final Cid oneByte = put(Cid.RAW, new byte[] {7});

    private Cid put(int codec, byte[] block) {
        Cid cid = Cid.ofRaw(block).withCodec(codec);
        blocks.put(cid, block);
        return cid;
    }

    private static void number(ByteArrayOutputStream out, int tag, long value) {
        out.write(tag);
        for (; value > 0x7f; value >>= 7) {
            out.write((int) value | 0x80);
        }
        out.write((int) value);
    }

    private static void field(ByteArrayOutputStream out, int tag, byte[] value) {
        number(out, tag, value.length);
        out.writeBytes(value);
    }

    private Cid node(byte[] data, String name, List<Cid> children) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Cid child : children) {
            ByteArrayOutputStream link = new ByteArrayOutputStream();
            field(link, 0x0a, child.toBytes());
            field(link, 0x12, name.getBytes(StandardCharsets.UTF_8));
            field(out, 0x12, link.toByteArray());
        }
        field(out, 0x0a, data);
        return put(Cid.DAG_PB, out.toByteArray());
    }

    private UnixFsNode.File asFile(Cid cid) {
        return (UnixFsNode.File) UnixFs.node(cid, ByteBuffer.wrap(blocks.get(cid)));
    }

    private Cid file(List<Cid> children) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        number(data, 0x08, 2);
        children.forEach(child -> number(data, 0x20, asFile(child).size()));
        return node(data.toByteArray(), "", children);
    }

    private Cid doubled(Cid leaf, int levels) {
        return levels == 0 ? leaf : doubled(file(List.of(leaf, leaf)), levels - 1);
    }

    private CarStream car(Cid root, Map<String, String> query) {
        return new CarStream(source, List.of(), root, CarOptions.read(query::get, name -> null));
    }

    private static byte[] drain(ByteStream stream) {
        ByteStream gathered = new GatheredStream(stream);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stream.generate(() -> gathered.next().toCompletableFuture().join()).takeWhile(Objects::nonNull)
                .forEach(piece -> out.write(piece.array(), piece.arrayOffset() + piece.position(), piece.remaining()));
        return out.toByteArray();
    }

    private List<List<UnixFsNode.Entry>> batches(Cid directory) {
        DirectoryReader reader = new DirectoryReader(source, directory);
        return Stream.generate(() -> reader.next().toCompletableFuture().join()).takeWhile(Objects::nonNull).toList();
    }

    @Test
    void aFileReaderSkipsEmptySubtrees() {
        Cid empty = doubled(put(Cid.RAW, new byte[0]), 60);
        FileReader reader = new FileReader(source, asFile(file(List.of(oneByte, empty, oneByte, empty))), 0, Long.MAX_VALUE);
        assertThat(drain(reader::next)).containsExactly(7, 7);
        assertThat(reads).hasValue(3);
    }

    @Test
    void aFileReaderReadsOneMebibyteAhead() {
        Cid root = doubled(file(Collections.nCopies(8, put(Cid.RAW, new byte[1 << 20]))), 10);
        try (FileReader reader = new FileReader(source, asFile(root), 0, Long.MAX_VALUE)) {
            reader.next().toCompletableFuture().join();
            assertThat(reads).as("the inner blocks and two leaves").hasValue(11 + 2);
        }
    }

    @Test
    void aRangeOfAnExponentialFileHasEachBlockOnce() {
        Cid root = doubled(oneByte, 60);
        byte[] range = drain(car(root, Map.of("entity-bytes", "1:-2")));
        assertThat(reads).hasValueLessThan(3 * 61);
        assertThat(range).isEqualTo(drain(car(root, Map.of())));
    }

    @Test
    void aCarWithoutOutputEndsWithItsClient() {
        readsUntilClientLeaves = 2;
        try (CarStream car = car(file(Collections.nCopies(5000, oneByte)), Map.of())) {
            assertThatThrownBy(() -> drain(car)).hasMessageContaining("the client has left");
        }
    }

    @Test
    void aCarWithDuplicatesAdvancesOnlyAsItIsPulled() {
        try (CarStream car = car(doubled(oneByte, 60), Map.of("car-dups", "y"))) {
            assertThat(new GatheredStream(car).next().toCompletableFuture().join().remaining()).isBetween(65_536, 66_000);
            assertThat(reads).hasValueLessThan(2000);
        }
    }

    @Test
    void aRepeatedShardIsListedOnceInEachDirectory() {
        Cid shard = node(SHARD, "0name", List.of(oneByte));
        for (int level = 0; level < 15; level++) {
            shard = node(SHARD, "0", Collections.nCopies(16, shard));
        }
        assertThat(batches(shard).stream().flatMap(List::stream)).extracting(UnixFsNode.Entry::name).containsExactly("name");
        Cid root = node(DIRECTORY, "d", List.of(shard, shard));
        String tar = new String(drain(new TarStream(source, root)), StandardCharsets.ISO_8859_1);
        assertThat(tar.split(root + "/d/name")).hasSize(3);
    }

    @Test
    void aWideDirectoryComesInBatches() {
        assertThat(batches(node(DIRECTORY, "n", Collections.nCopies(20 * 256, oneByte)))).hasSize(20).allMatch(b -> b.size() == 256);
        assertThat(reads).hasValue(1);
    }

    @Test
    void hugeNamesCidsAndPathsAreRefused() {
        assertThatThrownBy(() -> batches(node(DIRECTORY, "n".repeat(4097), List.of(oneByte))))
                .hasMessageContaining("4097 bytes, expected at most 4096");
        Cid huge = Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, new byte[8188]));
        assertThatThrownBy(() -> batches(node(DIRECTORY, "n", List.of(huge)))).hasMessageContaining("8193 bytes, expected at most 8192");
        Cid deep = node(DIRECTORY, "n".repeat(4096), List.of(node(DIRECTORY, "n".repeat(4096), List.of(oneByte))));
        assertThatThrownBy(() -> drain(new TarStream(source, deep))).hasCauseInstanceOf(NotArchivableException.class);
    }
}
