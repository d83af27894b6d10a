package io.holdfast.itest.smoke;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The packed distribution starts and stops, and takes bundles from its deploy folder. One node serves most tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("smoke")
class DistributionIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private final Distribution distribution = Distribution.get();

    private Path data;
    private RunningNode node;
    private List<String> startLog;

    @BeforeAll
    void start(@TempDir Path folder) {
        data = folder;
        node = distribution.start(data);
        startLog = node.log();
    }

    @AfterAll
    void stop() {
        assertThat(node.stop()).isZero();
        assertThat(node.log()).noneMatch(line -> line.contains("\tat ") || line.contains(" ERROR "));
    }

    @Test
    void theDistributionHasItsParts() {
        Path home = distribution.home();
        assertThat(List.of("bin/holdfast", "conf/holdfast.service", "LICENSE", "README", "deploy/README")).allSatisfy(
                f -> assertThat(home.resolve(f)).isRegularFile());
        assertThat(home.resolve("bin/holdfast")).isExecutable();
        assertThat(home.resolve("bundles")).isDirectoryContaining("glob:**.jar");
        assertThat(home.resolve("lib")).isDirectoryContaining("glob:**/launcher-*.jar");
    }

    @Test
    void stopsCleanlyByEachSignalAndStartsAgain(@TempDir Path empty) throws Exception {
        String id = null;
        for (String signal : List.of("TERM", "INT", "HUP")) {
            try (RunningNode other = distribution.launch(empty, Map.of(), Distribution.reactingTo(signal)).awaitServing(BOUND)) {
                String now = other.get("/id").body().replaceAll("(?s).*?\"id\":\"([^\"]+)\".*", "$1");
                assertThat(now).as("the identity").isEqualTo(id == null ? now : id);
                id = now;
                assertThat(other.stop(signal)).as("exit status after SIG" + signal).isZero();
                assertThat(other.log().get(other.log().size() - 1)).contains("stopped in");
                assertThat(other.log()).noneMatch(line -> line.contains("Exception") || line.contains(" ERROR "));
            }
            assertThat(empty.resolve("console.sock")).doesNotExist();
        }
    }

    @Test
    void aKilledNodeStartsAgain(@TempDir Path killed) throws Exception {
        try (RunningNode other = distribution.start(killed)) {
            assertThat(other.upload("name=kept", new byte[] {1}).statusCode()).isEqualTo(200);
            other.kill9();
        }
        try (RunningNode other = distribution.start(killed)) {
            assertThat(other.get("/id").statusCode()).isEqualTo(200);
            assertThat(other.exec("lb")).contains("Active");
            eventually("the pin", BOUND, () -> other.get("/pins").body(), pins -> pins.contains("\"kept\"") && pins.contains("\"pinned\""));
        }
    }

    @Test
    void everyBundleIsActiveAndNoComponentIsBroken() {
        List<String> bundles = node.exec("lb -s").lines().filter(l -> l.matches("\\s*\\d+\\|.*") && !l.contains("tiny")).toList();
        assertThat(bundles).hasSizeGreaterThan(20).allMatch(line -> line.contains("|Active "));
        assertThat(startLog).noneMatch(line -> line.contains(" ERROR ") || line.contains(" WARN "));
    }

    @Test
    void aSecondNodeInTheSameFolderIsRefused() {
        Distribution.Result second = distribution.run(data, Map.of(), "daemon");
        assertThat(second.status()).isEqualTo(1);
        assertThat(second.output().strip()).isEqualTo("holdfast: the data folder " + data + " is in use by another process (pid " + node.pid() + ")");
        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void aBrokenJarInTheDeployFolderIsOneLogLine() throws Exception {
        node.deploy(Files.writeString(data.resolve("broken"), "this is no jar"), "broken.jar");
        node.awaitLog(BOUND, line -> line.contains("broken.jar"));
        assertThat(node.exec("lb")).doesNotContain("broken");
        assertThat(node.get("/version").statusCode()).isEqualTo(200);
        assertThat(node.log().stream().filter(l -> l.contains("broken.jar"))).hasSize(1);
        node.undeploy("broken.jar");
    }

    @Test
    void aBundleInTheDeployFolderComesAndGoesAndSurvivesABadReplacement() throws Exception {
        node.deploy(TinyBundle.write(data.resolve("tiny"), "1.0.0", ""), "tiny.jar");
        eventually("version 1 is active", BOUND, () -> activeTiny().contains("1.0.0"));
        node.deploy(TinyBundle.write(data.resolve("tiny"), "2.0.0", ""), "tiny.jar");
        eventually("version 2 is active", BOUND, () -> activeTiny().contains("2.0.0"));

        node.deploy(Files.writeString(data.resolve("broken"), "this is no jar"), "tiny.jar");
        node.awaitLog(BOUND, line -> line.contains("no readable jar") && line.contains("tiny 2.0.0, which goes on"));
        node.deploy(TinyBundle.write(data.resolve("tiny"), "3.0.0", "no.such.pkg"), "tiny.jar");
        node.awaitLog(BOUND, line -> line.contains("no.such.pkg") && line.contains("tiny 2.0.0, which goes on"));
        eventually("version 2 is active again", BOUND, () -> activeTiny().contains("2.0.0"));

        node.undeploy("tiny.jar");
        eventually("the bundle is gone", BOUND, () -> activeTiny().isEmpty());
    }

    @Test
    void aDeployFolderThatHasTakenThePlaceOfAnotherIsWatched() throws Exception {
        Files.move(data.resolve("deploy"), data.resolve("deploy.before"));
        Files.createDirectory(data.resolve("deploy"));
        node.deploy(TinyBundle.write(data.resolve("tiny"), "4.0.0", ""), "tiny.jar");
        eventually("the bundle is active", BOUND, () -> activeTiny().contains("4.0.0"));
        node.undeploy("tiny.jar");
        eventually("the bundle is gone", BOUND, () -> activeTiny().isEmpty());
    }

    private String activeTiny() {
        return node.exec("lb -s tiny").lines().filter(line -> line.contains("|Active ")).findFirst().orElse("");
    }

    @Test
    void aWrongConfigurationDoesNotStart(@TempDir Path empty) {
        Distribution.Result result = distribution.run(empty, Map.of("CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS", "not-an-address"), "daemon");
        assertThat(result.status()).isEqualTo(1);
        assertThat(result.output()).contains("not-an-address");
    }
}
