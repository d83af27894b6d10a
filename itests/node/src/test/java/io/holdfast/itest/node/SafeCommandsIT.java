package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command does harm by surprise: literal words, the caller's folder, protected keys, cancellation, and other people's files. */
class SafeCommandsIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    /** Files of the user, at places where the node works. */
    private static final List<String> FOREIGN = List.of("data/console.sock", "data/cluster.lock", "data/service.json.new",
            "data/identity.json.new", "data/peerstore.new", "data/restore.new/notes", "data/restore.ready/notes",
            "data/cache/bundles/notes", "log/notes.tmp", "log/snapshot-1.png", "log/snapshots/one", "pins.part", "backup.part/notes");

    @TempDir
    static Path folder;
    private static RunningNode node;

    @BeforeAll
    static void start() throws IOException {
        for (String name : FOREIGN) {
            plant(name);
        }
        Path data = folder.resolve("data");
        assertThat(Distribution.get().run(data, Map.of(), "init", "--consensus", "raft").status()).isZero();
        node = Distribution.get().start(data, Map.of("LC_ALL", "C", "CLUSTER_RAFT_DATAFOLDER", folder.resolve("log").toString()));
        eventually("the node is ready", BOUND, () -> node.tryExec("ready").status() == 0);
        Path first = plant("first");
        eventually("a first pin", BOUND, () -> node.tryExec("add --name first --raw-leaves " + first).status() == 0);
    }

    @AfterAll
    static void foreignFilesSurvive() {
        assertThat(node.stop()).isZero();
        assertThat(folder.resolve("log/meta")).exists();
        assertThat(FOREIGN).allSatisfy(name -> assertThat(folder.resolve(name)).hasContent(name));
    }

    private static Path plant(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), name);
    }

    /** Runs a shell script in the test's folder, and checks its status. */
    private static String sh(int status, String script) {
        Distribution.Result result = Distribution.get().run(List.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()),
                Map.of("PATH", Distribution.get().home().resolve("bin") + ":" + System.getenv("PATH"),
                        "HOLDFAST_PATH", node.data().toString(), "LC_ALL", "C"));
        assertThat(result.status()).as(result.output()).isEqualTo(status);
        return result.output();
    }

    @Test
    void aFileNameIsNeverACommand() throws Exception {
        plant("report; cleanup --force");
        assertThat(sh(0, "holdfast exec add \"$PWD/report; cleanup --force\"")).contains("added ", " report; cleanup --force");
        assertThat(node.get("/allocations").body()).contains("\"first\"");
    }

    @Test
    void aWordKeepsNewlinesAndUmlautsInTheCLocale() throws Exception {
        sh(0, "n=$(printf '\\303\\244\\n$x'); mkdir \"$n\"; cd \"$n\"; echo a > \"$n\"; holdfast exec add --name \"$n\" \"$n\"");
        assertThat(node.get("/allocations").body()).contains("\"ä\\n$x\"");
    }

    @Test
    void relativePathsStartAtTheCallersFolder() throws IOException {
        plant("site/index.html");
        assertThat(sh(0, "cd site; holdfast exec add .")).contains(" site/index.html").endsWith(" site\n").hasLineCount(2);
        assertThat(sh(0, "printf 'export > all\\nimport all\\nbackup backup\\ncd site\\nadd index.html' | holdfast console"))
                .contains("pins imported", " index.html");
        assertThat(folder.resolve("backup/state")).isDirectory();
    }

    @Test
    void addRefusesAParentOfTheDataFolder() {
        assertThat(sh(1, "holdfast exec add .")).contains("contains the node's data folder").hasLineCount(1);
    }

    @Test
    void addRefusesACopyOfTheConfiguration() {
        assertThat(sh(1, "cp data/service.json copy.json; holdfast exec add copy.json")).contains("key or secret");
    }

    @Test
    void aRedirectionFollowsACdOnTheSameLine() throws IOException {
        Path outer = plant("keep");
        sh(0, "mkdir inner; holdfast exec 'cd inner; id > keep'; test -s inner/keep");
        assertThat(outer).hasContent("keep");
    }

    @Test
    void theLogLinesOfACommandStayInTheLog() {
        assertThat(sh(0, "holdfast exec felix:stop io.holdfast.web")).doesNotContain("Slot:");
        node.awaitLog(BOUND, line -> line.contains("io.holdfast.web") && line.contains("is leaving"));
    }

    @Test
    void anExportReplacesOnlyAnExport() {
        sh(0, "holdfast state export -f pins; holdfast state export -f pins; grep first pins");
        assertThat(sh(1, "holdfast state export -f data/identity.json")).contains("not an export");
    }

    @Test
    void aMigrationKeepsAnotherIdentity() throws IOException {
        Path identity = plant("other/identity.json");
        assertThat(sh(1, "mkdir go; cp data/*.json go; holdfast -c other migrate go")).contains(identity + ": found another file");
        assertThat(identity).hasContent("other/identity.json");
    }

    @Test
    void anAddEndsWithItsClientAndPinsNothing() throws Exception {
        Path sparse = folder.resolve("sparse");
        try (RandomAccessFile file = new RandomAccessFile(sparse.toFile(), "rw")) {
            file.setLength(1L << 40);
        }
        Process client = Distribution.get().begin(node.data(), folder.resolve("out"), "exec", "add", "--name=cut", sparse.toString());
        try {
            eventually("the add runs", BOUND, () -> node.diagnose("Thread.print").contains("ContentCommands.file"));
        } finally {
            client.destroyForcibly();
        }
        eventually("the add has ended", BOUND, () -> !node.diagnose("Thread.print").contains("ContentCommands"));
        node.exec("add --name after " + plant("after"));
        assertThat(node.get("/allocations").body()).contains("\"after\"").doesNotContain("\"cut\"");
    }

    @Test
    void followedEventsAppearBeforeTheCommandIsCancelled() throws Exception {
        Path output = folder.resolve("events");
        Process client = Distribution.get().begin(node.data(), output, "exec", "events", "-f", "-n", "1");
        try {
            eventually("an event is printed", BOUND, () -> Files.size(output) > 0);
            assertThat(client.isAlive()).isTrue();
        } finally {
            client.destroy();
        }
    }
}
