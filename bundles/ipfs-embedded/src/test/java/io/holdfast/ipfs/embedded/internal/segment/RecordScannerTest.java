package io.holdfast.ipfs.embedded.internal.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordScannerTest {
    @TempDir
    Path folder;
    private final List<Multihash> written = new ArrayList<>();
    private BlockSegment segment;
    private FileChannel file;

    @BeforeEach
    void open() throws IOException {
        segment = BlockSegment.create(folder, 1);
        file = FileChannel.open(segment.path(), StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    @AfterEach
    void close() throws IOException {
        file.close();
        segment.close();
    }

    private Location append(byte[] block) throws IOException {
        written.add(Cid.ofRaw(block).multihash());
        return segment.append(written.get(written.size() - 1), Location.UNKNOWN, ByteBuffer.wrap(block), 0);
    }

    private static byte[] random(int seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private void flip(long bit) throws IOException {
        ByteBuffer one = ByteBuffer.allocate(1);
        file.read(one, bit / 8);
        file.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 1 << bit % 8)}), bit / 8);
    }

    private List<Multihash> scan() throws IOException {
        List<Multihash> hashes = new ArrayList<>();
        RecordScanner records = new RecordScanner(segment, 0, 0);
        for (RecordScanner.Found found = records.next(); found != null; found = records.next()) {
            hashes.add(found.hash());
        }
        return hashes;
    }

    @Test
    void eachFlippedBitCostsOnlyItsRecord() throws IOException {
        // a record has 64 bytes, so a wrong length can lead exactly to a later record
        for (int i = 0; i < 4; i++) {
            append(random(i, 20));
        }
        for (int bit = 0; bit < 4 * 64 * 8; bit++) {
            flip(8 * BlockSegment.HEADER + bit);
            List<Multihash> expected = new ArrayList<>(written);
            expected.remove(bit / 8 / 64);
            assertThat(scan()).as("bit %d", bit).isEqualTo(expected);
            flip(8 * BlockSegment.HEADER + bit);
        }
    }

    @Test
    void findsTheRecordsBehindWritesThatAPowerCutHasLost() throws IOException {
        append(random(1, 5000));
        append(random(2, 20_000));
        append(new byte[0]);
        append(random(3, 5000));
        file.write(ByteBuffer.allocate(8192), 4096);

        assertThat(scan()).isEqualTo(written.subList(2, 4));
    }

    @Test
    void doesNotBelieveAFalseRecordInsideADamagedBlock() throws IOException {
        append(random(1, 100));
        try (BlockSegment other = BlockSegment.create(folder, 2)) {
            other.append(written.get(0), Location.UNKNOWN, ByteBuffer.wrap(random(2, 100)), 0);
        }
        Location container = append(Files.readAllBytes(BlockSegment.path(folder, 2)));
        append(random(3, 100));
        flip(8L * container.at());

        assertThat(scan()).containsExactly(written.get(0), written.get(2));
    }

    @Test
    void passesADamagedBlockThatIsFullOfFalseFrames() throws IOException {
        ByteBuffer frames = ByteBuffer.allocate(BlockSegment.MAX_BLOCK);
        while (frames.remaining() >= 12) {
            frames.putInt(frames.remaining() / 2).putInt(0).put(new byte[] {0, 34, 0x12, 32});
        }
        Location hostile = append(frames.array());
        append(random(1, 100));
        flip(8L * hostile.at());

        assertThat(scan()).containsExactly(written.get(1));
    }
}
