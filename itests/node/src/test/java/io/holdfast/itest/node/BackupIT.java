package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.BulkStream;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ledger;
import io.holdfast.itest.RunningNode;
import io.holdfast.model.Cid;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/holdfast state}, {@code backup} and {@code restore}, beside a node that runs and on the data of one that does not. */
class BackupIT {
    private static final Duration BOUND = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private Distribution.Result run(Path data, String... args) {
        return Distribution.get().run(data, Map.of(), args);
    }

    private String good(Path data, String... args) {
        Distribution.Result result = run(data, args);
        assertThat(result.status()).as(String.join(" ", args) + ": " + result.output()).isZero();
        return result.output();
    }

    private Path lines(String name, int n) throws Exception {
        return Files.write(folder.resolve(name), IntStream.range(0, n).mapToObj(i -> "{\"cid\":\"" + Cid.ofRaw((name + i).getBytes(StandardCharsets.UTF_8))
                + "\",\"name\":\"" + name + i + "\",\"metadata\":{\"k\":\"" + i + "\"},\"timestamp\":\"2024-05-01T10:20:30Z\"}").toList());
    }

    private List<String> exported(Path data, String name) throws Exception {
        Path file = folder.resolve(name);
        good(data, "state", "export", "--file", file.toString());
        return Files.readAllLines(file);
    }

    @Test
    void thePinsetOfANodeThatRunsAndOfOneThatDoesNot() throws Exception {
        Path data = folder.resolve("data");
        Path in = lines("in ' $1", 1000);
        List<String> online;
        try (RunningNode node = Distribution.get().start(data)) {
            eventually("the console", BOUND, () -> Files.exists(data.resolve("console.sock")));
            assertThat(good(data, "state", "import", in.toString())).isEqualTo("1000 pins imported\n");
            online = exported(data, "online");
            assertThat(online).hasSize(1000).isEqualTo(node.get("/allocations").body().lines().toList());
            assertThat(run(data, "restore", folder.toString()).status()).isNotZero();
            assertThat(node.stop()).isZero();
        }
        assertThat(exported(data, "offline")).isEqualTo(online);
        assertThat(run(data, "state", "cleanup").output()).contains("--force");
        assertThat(good(data, "state", "cleanup", "--force")).isEqualTo("1000 pins removed\n");
        good(data, "state", "import", folder.resolve("online").toString());
        try (RunningNode node = Distribution.get().start(data)) {
            assertThat(node.get("/allocations").body().lines().toList()).isEqualTo(online);
            eventually("the console", BOUND, () -> Files.exists(data.resolve("console.sock")));
            assertThat(good(data, "state", "cleanup", "--force")).isEqualTo("1000 pins removed\n");
            assertThat(node.get("/allocations").body()).isEmpty();
        }
    }

    @Test
    void incompleteContentIsNamedAndFailsTheCommand() throws Exception {
        Path data = folder.resolve("data");
        Path backups = folder.resolve("backups");
        String absent = Cid.ofRaw(new byte[] {1}).toString();
        try (RunningNode node = Distribution.get().start(data)) {
            eventually("the console", BOUND, () -> Files.exists(data.resolve("console.sock")));
            assertThat(node.upload("name=first", new byte[] {2}).statusCode()).isEqualTo(200);
            good(data, "backup", "--content", backups.toString());
            assertThat(node.upload("name=second", new byte[] {3}).statusCode()).isEqualTo(200);
            assertThat(node.post("/pins/" + absent + "?name=absent").statusCode()).isEqualTo(200);
            Distribution.Result second = run(data, "backup", "--content", backups.toString());
            assertThat(second.status()).isEqualTo(1);
            assertThat(second.output()).contains("incomplete: " + absent + " 'absent'", "1 of 3 pins");
        }
        Path car;
        try (Stream<Path> files = Files.list(backups.resolve("blocks"))) {
            car = files.sorted().findFirst().orElseThrow();
        }
        Path moved = Files.move(car, folder.resolve("moved.car"));
        Path restored = folder.resolve("restored");

        Distribution.Result first = run(restored, "restore", backups.toString());

        assertThat(first.status()).isEqualTo(1);
        assertThat(first.output()).contains(car.getFileName() + " is missing", "'first'", "'absent'", "the content of 1 pins,");
        Files.move(moved, car);
        try (RunningNode node = Distribution.get().start(restored)) {
            eventually("the console", BOUND, () -> Files.exists(restored.resolve("console.sock")));
            assertThat(node.delete("/pins/" + absent).statusCode()).isEqualTo(200);
            assertThat(good(restored, "restore", "--content-only", backups.toString())).contains("the content of 1 pins,");
            eventually("both are pinned", BOUND, () -> node.get("/pins?filter=pinned").body().lines().count(), count -> count == 2);
        }
    }

    @Test
    void whatRaftAgreesOnIsChangedOnlyWhileTheNodeRuns() throws Exception {
        Path data = folder.resolve("data");
        good(data, "init", "--consensus", "raft");
        Path in = lines("in", 100);
        try (RunningNode node = Distribution.get().start(data)) {
            eventually("the console", BOUND, () -> Files.exists(data.resolve("console.sock")));
            eventually("raft takes pins", BOUND, () -> node.post("/pins/" + Cid.ofRaw(new byte[] {1})).statusCode() == 200);
            assertThat(good(data, "state", "import", in.toString())).isEqualTo("100 pins imported\n");
            assertThat(node.stop()).isZero();
        }
        Distribution.Result refused = run(data, "state", "import", in.toString());
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.output()).contains("agreed on by raft").contains("start the node");
        assertThat(run(data, "state", "cleanup", "--force").output()).contains("agreed on by raft");
        assertThat(exported(data, "offline")).as("the pinset is as it was").hasSize(101);
    }

    @Test
    void aBackupUnderLoadIsRestoredAsItWas() throws Exception {
        Path data = folder.resolve("data");
        Path backup = folder.resolve("a b/backup");
        Set<String> before;
        List<String> all;
        try (RunningNode node = Distribution.get().start(data)) {
            eventually("the console", BOUND, () -> Files.exists(data.resolve("console.sock")));
            good(data, "state", "import", lines("in", 1000).toString());
            Ledger ledger = new Ledger(1, text -> Cid.ofRaw(text.getBytes(StandardCharsets.UTF_8)).toString());
            BulkStream stream = new BulkStream(node.rest(), "POST", 200, ledger.pins());
            try (stream) {
                eventually("lines are answered", BOUND, () -> stream.done() > 1000 || stream.broken() != null);
                before = ledger.mustBeThere(Instant.now());
                good(data, "backup", backup.toString());
            }
            assertThat(stream.broken()).isNull();
            assertThat(stream.refused()).isEmpty();
            all = exported(data, "all");
            assertThat(run(data, "backup", backup.toString()).output()).contains("expected a folder that is empty or not there yet");
            assertThat(node.stop()).isZero();
        }
        Path other = folder.resolve("other");
        good(other, "restore", backup.toString());
        List<String> restored;
        try (RunningNode node = Distribution.get().start(other)) {
            restored = node.get("/allocations").body().lines().toList();
            assertThat(node.stop()).isZero();
        }
        assertThat(all).containsAll(restored);
        assertThat(restored.size()).isGreaterThanOrEqualTo(1000 + before.size());
        String text = String.join("\n", restored);
        assertThat(before).allMatch(text::contains);
        assertThat(Files.readString(other.resolve("identity.json"))).isEqualTo(Files.readString(data.resolve("identity.json")));
        isNotOverwrittenUnlessTold(other, backup, restored);
    }

    private void isNotOverwrittenUnlessTold(Path data, Path backup, List<String> there) throws Exception {
        assertThat(run(data, "restore", backup.toString()).output()).contains("--force puts that aside");
        damage(backup);
        assertThat(run(data, "restore", "--force", backup.toString()).output()).contains("the backup is damaged");
        assertThat(exported(data, "still")).isEqualTo(there);
        try (Stream<Path> left = Files.list(data)) {
            assertThat(left.map(p -> p.getFileName().toString())).noneMatch(n -> n.startsWith("restore.") || n.startsWith("replaced-"));
        }
    }

    private static void damage(Path backup) throws Exception {
        try (Stream<Path> files = Files.list(backup.resolve("state/files"))) {
            Path file = files.max(Comparator.comparingLong(f -> f.toFile().length())).orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= 1;
            // not in place: the node's own files may be the same ones
            Files.delete(file);
            Files.write(file, bytes);
        }
    }
}
