package io.holdfast.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestorationTest {
    @TempDir
    Path folder;

    private static void piece(Path in, String name, String content) throws IOException {
        if (name.contains(".") || name.equals("peerstore")) {
            Files.writeString(in.resolve(name), content);
        } else {
            Files.writeString(Files.createDirectories(in.resolve(name)).resolve("file"), content);
        }
    }

    private static String content(Path in, String name) throws IOException {
        Path path = in.resolve(name);
        return Files.notExists(path) ? "none" : Files.readString(Files.isDirectory(path) ? path.resolve("file") : path);
    }

    private Path old() throws IOException {
        Path data = Files.createTempDirectory(folder, "data");
        for (String name : List.of("service.json", "identity.json", "state", "tracker", "raft", "blocks")) {
            piece(data, name, "old");
        }
        return data;
    }

    private Path backup() throws IOException {
        Path files = Files.createTempDirectory(folder, "files");
        piece(files, "service.json", "new");
        piece(files, "peerstore", "new");
        return files;
    }

    private static void isNew(Path data) throws IOException {
        assertThat(content(data, "service.json")).isEqualTo("new");
        assertThat(content(data, "peerstore")).isEqualTo("new");
        assertThat(content(data, "state")).isEqualTo("new");
        assertThat(content(data, "identity.json")).isEqualTo("none");
        assertThat(content(data, "tracker")).isEqualTo("none");
        assertThat(content(data, "raft")).isEqualTo("none");
        assertThat(content(data, "blocks")).isEqualTo("old");
        try (Stream<Path> all = Files.list(data)) {
            List<Path> aside = all.filter(p -> p.getFileName().toString().startsWith("replaced-")).toList();
            assertThat(aside).hasSize(1);
            for (String name : List.of("service.json", "identity.json", "state", "tracker", "raft")) {
                assertThat(content(aside.get(0), name)).isEqualTo("old");
            }
        }
        assertThat(data.resolve(Restoration.READY)).doesNotExist();
        assertThat(data.resolve(Restoration.NEW)).doesNotExist();
    }

    @Test
    void theNewTakesThePlaceOfTheOldWhichIsKept() throws Exception {
        Path data = old();
        Restoration r = new Restoration(data);
        assertThat(r.there()).containsExactly("service.json", "identity.json", "state", "tracker", "raft");
        Path fresh = r.begin(backup());
        assertThat(content(fresh, "service.json")).isEqualTo("new");
        piece(fresh, "state", "new");
        piece(fresh, "cache", "goes");
        assertThat(content(r.commit(), "raft")).isEqualTo("old");
        isNew(data);
        assertThat(data.resolve("cache")).doesNotExist();
    }

    @Test
    void whatWasNotDecidedChangesNothing() throws Exception {
        Path data = old();
        Restoration r = new Restoration(data);
        piece(r.begin(backup()), "state", "new");
        Restoration.finish(data);
        assertThat(content(data, "state")).isEqualTo("old");
        assertThat(data.resolve(Restoration.NEW)).doesNotExist();
        assertThat(r.there()).containsExactly("service.json", "identity.json", "state", "tracker", "raft");
    }

    /** The steps behind the decision, each of which a crash may be the last: opening the folder does the others. */
    @Test
    void aCrashAnywhereBehindTheDecisionIsMadeUpFor() throws Exception {
        List<String> old = List.of("service.json", "identity.json", "state", "tracker", "raft");
        List<String> fresh = List.of("service.json", "peerstore", "state");
        for (int crash = 0; crash <= old.size() + fresh.size() + 1; crash++) {
            Path data = old();
            Path ready = Files.createDirectory(data.resolve(Restoration.READY));
            Files.writeString(ready.resolve(Restoration.PLAN), "replaced-x\n" + String.join("\n", old) + "\n");
            for (String name : fresh) {
                piece(ready, name, "new");
            }
            Path aside = data.resolve("replaced-x");
            List<Path[]> moves = new ArrayList<>();
            old.forEach(n -> moves.add(new Path[] {data.resolve(n), aside.resolve(n)}));
            fresh.forEach(n -> moves.add(new Path[] {ready.resolve(n), data.resolve(n)}));
            for (int i = 0; i < Math.min(crash, moves.size()); i++) {
                Files.createDirectories(aside);
                Files.move(moves.get(i)[0], moves.get(i)[1], StandardCopyOption.ATOMIC_MOVE);
            }
            if (crash > moves.size()) {
                Files.delete(ready.resolve(Restoration.PLAN));
            }
            try (DataFolder open = DataFolder.open(data)) {
                isNew(open.root());
            }
        }
    }

    @Test
    void aRestoreForgetsTheOldRaftFolder() throws Exception {
        Path data = old();
        piece(data, "raft.folder", "log\n");
        Restoration restoration = new Restoration(data);
        restoration.begin(backup());
        assertThat(restoration.commit().resolve("raft.folder")).exists();
        assertThat(data.resolve("raft.folder")).doesNotExist();
    }

    @Test
    void aRefetchKeepsThePinsetUntilACustomLogIsGone() throws Exception {
        piece(folder, "state", "old");
        piece(folder, "raft.folder", "log\n");
        Files.createFile(Files.createDirectory(folder.resolve("log")).resolve("members"));
        assertThatThrownBy(() -> Refetch.run(folder, List.of("address"), (data, out) -> 0))
                .hasMessageContaining("log in " + folder.resolve("log"));
        assertThat(folder.resolve("state")).exists();
        Files.move(folder.resolve("log"), folder.resolve("away"));
        assertThat(Refetch.run(folder, List.of("address"), (data, out) -> 0)).isZero();
        assertThat(folder.resolve("state")).doesNotExist();
    }

    @Test
    void aRefetchSavesTheOldPinsetOrAnEmptyOne() throws Exception {
        for (int status : new int[] {0, 1}) {
            Path node = Files.createDirectory(folder.resolve("node" + status));
            piece(node, "state", "old");
            Files.createDirectories(node.resolve("raft"));
            Refetch.run(node, List.of("address"), (data, out) -> {
                out.print("pins");
                return status;
            });
            try (var saved = Files.list(node.resolve("former-pinsets"))) {
                assertThat(saved.findFirst().orElseThrow().resolve("pinset.json")).hasContent(status == 0 ? "pins" : "");
            }
        }
    }
}
