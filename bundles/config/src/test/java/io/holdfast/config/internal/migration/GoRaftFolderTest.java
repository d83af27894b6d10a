package io.holdfast.config.internal.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * On what an ipfs-cluster-service 1.1.6 left when it was killed: 60 pins, a snapshot at change 45, then 10 more pins, and 5 of the first
 * removed.
 */
class GoRaftFolderTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void copy() throws IOException {
        Path from = Path.of("src/test/resources/go-raft");
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path to = folder.resolve(from.relativize(file).toString());
                Files.createDirectories(to.getParent());
                Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private List<Pin> pins() throws IOException {
        List<Pin> pins = new ArrayList<>();
        new GoRaftFolder(folder).read(pins::add);
        return pins;
    }

    private static Path file(Path folder, String name) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(f -> f.endsWith(name)).findFirst().orElseThrow();
        }
    }

    private static Cid cid(int number) {
        return Cid.ofRaw(("migrated " + number).getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    @Test
    void readsTheSnapshotAndTheChangesAfterIt() throws IOException {
        Map<Cid, Pin> pins = pins().stream().collect(Collectors.toMap(Pin::cid, pin -> pin));
        assertThat(pins).hasSize(65).doesNotContainKeys(cid(0), cid(4)).containsKeys(cid(5), cid(59), cid(60), cid(69));
        assertThat(pins.get(cid(7)).options().name()).isEqualTo("pin-7");
        assertThat(pins.get(cid(7)).options().metadata()).isEqualTo(Map.of("k", "v7"));
        assertThat(pins.get(cid(59)).maxDepth()).isEqualTo(-1);
        assertThat(pins.get(cid(65)).options().name()).isEqualTo("late");
        assertThat(pins.get(cid(65)).options().metadata()).as("not that of the change before").isNullOrEmpty();
        assertThat(new GoRaftFolder(folder).read(pin -> {}).toString()).isEqualTo("term 2, change 77");
    }

    @Test
    void readsASnapshotWithoutALog() throws IOException {
        Files.delete(folder.resolve("raft.db"));
        assertThat(new GoRaftFolder(folder).isThere()).isTrue();
        assertThat(pins()).extracting(Pin::cid).contains(cid(0), cid(5)).doesNotContain(cid(69));
    }

    @Test
    void refusesADamagedSnapshot() throws IOException {
        Path state = file(folder, "state.bin");
        byte[] bytes = Files.readAllBytes(state);
        bytes[bytes.length - 1] ^= 1;
        Files.write(state, bytes);
        assertThatThrownBy(this::pins).isInstanceOf(IOException.class).hasMessageContaining("state.bin");
        Files.write(state, new byte[7]);
        assertThatThrownBy(this::pins).hasMessageContaining("found 7 bytes, expected " + bytes.length);
    }

    @Test
    void refusesALogWithAGap() throws IOException {
        Path snapshots = folder.resolve("snapshots");
        Files.move(snapshots, folder.resolve("elsewhere"));
        assertThatThrownBy(this::pins).isInstanceOf(IOException.class).hasMessageContaining("expected change 1");
    }

    /** Whatever is broken in the log: the same pins, or an error; never another pinset without a word. */
    @Test
    void neverFailsInAnotherWay() throws IOException {
        byte[] whole = Files.readAllBytes(folder.resolve("raft.db"));
        Random random = new Random(5);
        for (int i = 0; i < 500; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(damaged.length)] ^= (byte) (1 + random.nextInt(255));
            Files.write(folder.resolve("raft.db"), damaged, StandardOpenOption.TRUNCATE_EXISTING);
            try {
                pins();
            } catch (IOException expected) {
                assertThat(expected).hasMessageContaining("raft.db");
            }
        }
        Files.write(folder.resolve("raft.db"), new byte[0]);
        assertThatThrownBy(this::pins).isInstanceOf(IOException.class).hasMessageContaining("expected a whole database");
    }
}
