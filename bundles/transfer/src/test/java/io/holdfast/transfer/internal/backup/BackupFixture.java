package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Pin;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.transfer.internal.TestPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A peer to back up, and an empty one to restore into. */
abstract class BackupFixture {
    @TempDir
    Path temp;
    Path folder;
    TestPeer source;
    TestPeer target;
    long carBytes = CarWriter.FILE_BYTES;

    @BeforeEach
    void createPeers() throws IOException {
        folder = temp.resolve("backups");
        source = new TestPeer(temp.resolve("source"));
        target = new TestPeer(temp.resolve("target"));
    }

    Transfer backup() throws IOException {
        return new ContentBackup(source.transferPeer(false), carBytes).write(folder,
                part -> source.state.checkpoint(Files.createDirectory(part).resolve("state"), true), source);
    }

    Transfer restore(Pin... pins) throws IOException {
        List.of(pins).forEach(target::commit);
        return new ContentRestore(target.transferPeer(true), pin -> false).run(folder, target);
    }

    List<Path> cars() throws IOException {
        return BackupFolder.cars(folder);
    }

    /** Each file below the folder, with its bytes. */
    Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    static void flip(Path file, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[Math.floorMod(position, bytes.length)] ^= 0x40;
        Files.write(file, bytes);
    }
}
