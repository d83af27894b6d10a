package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ledger;
import io.holdfast.itest.Load;
import io.holdfast.itest.RunningNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Deletes the jars of serving parts, and reads what the node tells its operator. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeletedJarIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Path PLUGINS = Path.of("src/test/resources/released/339055d/plugins");

    private Path deploy;
    private RunningNode node;
    private List<String> startLog;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        deploy = Files.createDirectory(data.resolve("deploy"));
        Files.copy(PLUGINS.resolve("tracker-example.jar"), deploy.resolve("tracker.jar"));
        node = Distribution.get().start(data, Map.of("HOLDFAST_USE_TRACKER", "example"));
        eventually("the console", BOUND, () -> Files.exists(data.resolve("console.sock")));
        logged("tracker: example", "serves");
        startLog = node.log();
    }

    @AfterAll
    void stop() throws Exception {
        assertThat(node.stop()).isZero();
    }

    @Test
    void aStartWithAConfiguredPlugInHasNoWarning() {
        assertThat(startLog).noneMatch(line -> line.contains(" WARN ") || line.contains(" ERROR "));
    }

    @Test
    void theNextTrackerTakesOver() {
        node.undeploy("tracker.jar");
        logged(" WARN ", "tracker: durable", "serves instead of example");
    }

    @Test
    void aStateStaysUntilThePinsetIsCopied() throws Exception {
        Path jar = node.data().resolve("cache/state.jar");
        BundleCopy.deploy(PLUGINS.resolve("state-volatile.jar"), "memory", "volatile", 200, "1.0.0", jar);
        node.deploy(jar, "state.jar");
        logged("state: volatile", "serves");
        // no copy can complete while this folder is in the way
        Path obstacle = Files.createDirectory(node.data().resolve("state/serving.new"));
        Load load = new Load(node.rest(), 2);
        try (load) {
            eventually("pins", BOUND, () -> load.requests.get() > 30);
            node.undeploy("state.jar");
            logged(" WARN ", "state.jar was deleted, but its bundle stays");
            node.deploy(jar, "state.jar");
            logged("state.jar is back");
            long before = postponements();
            node.undeploy("state.jar");
            eventually("the bundle stays again", BOUND, () -> postponements() > before);
            Files.delete(obstacle);
            logged("state.jar: memory 1.0.0 removed");
        }
        assertThat(load.failures).isEmpty();
        Set<String> pinset = Ledger.cids(node.get("/allocations").body());
        assertThat(pinset).containsAll(load.pinned);
        assertThat(load.unpinned).noneMatch(pinset::contains);
    }

    private long postponements() {
        return node.log().stream().filter(line -> line.contains("was deleted, but its bundle stays")).count();
    }

    @Test
    void aConnectorIsWaitedFor() throws Exception {
        BundleCopy.deploy(PLUGINS.resolve("ipfs-memory.jar"), "connector", "memory", 200, "1.0.0", deploy.resolve("ipfs.jar"));
        logged("ipfs: memory", "serves");
        node.undeploy("ipfs.jar");
        String command = "holdfast exec 'use ipfs embedded'";
        logged(" WARN ", "'memory' is not there", command);
        eventually("the advice", BOUND, () -> node.get("/health/ready"), r -> r.statusCode() == 503 && r.body().contains(command));
        Distribution.Result typed = Distribution.get().run(node.data().resolve("elsewhere"), Map.of(),
                "exec", "--path", node.data().toString(), "use ipfs embedded");
        assertThat(typed.output()).contains("embedded serves");
        eventually("readiness", BOUND, () -> node.get("/health/ready").statusCode() == 200);
    }

    @Test
    void aSettingsFileIsReported() throws Exception {
        Files.writeString(deploy.resolve("com.example.cfg"), "size=1\n");
        logged(" WARN ", "com.example.cfg is ignored", "holdfast.plugins.<name>");
    }

    private void logged(String... words) {
        eventually(List.of(words) + " in the log", BOUND, node::log,
                log -> log.stream().anyMatch(line -> Stream.of(words).allMatch(line::contains)));
    }
}
