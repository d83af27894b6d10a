package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plug-ins that were built against a released version serve on this one. */
@ParameterizedClass
@ValueSource(strings = {"339055d", "fb189d5"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedPluginsIT {
    private static final Duration BOUND = Duration.ofMinutes(1);

    @Parameter
    String release;
    private Path folder;
    private RunningNode node;
    private Shell shell;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void start(@TempDir Path folder) throws Exception {
        this.folder = folder;
        node = Distribution.get().start(folder.resolve("data"));
        eventually("the console", BOUND, () -> Files.exists(node.data().resolve("console.sock")));
        shell = new Shell(node.data());
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    void stop() throws Exception {
        shell.close();
        assertThat(node.stop()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"tracker, example, tracker-example", "state, volatile, state-volatile", "consensus, serial, consensus-serial",
            "ipfs, memory, ipfs-memory"})
    void pinsByTheReleasedPlugin(String part, String variant, String jar) throws Exception {
        use(part, variant, jar);
        Path file = Files.writeString(folder.resolve(jar), jar);
        String cid = shell.run("add " + file).replaceAll("(?s).*added (\\S+) .*", "$1");
        eventually("the pin", BOUND, () -> node.get("/pins/" + cid).body(), body -> body.contains("\"status\":\"pinned\""));
        assertThat(node.get("/allocations").body()).contains(cid);
        remove(jar);
    }

    @Test
    void theReleasedApiAnswers() throws Exception {
        use("api/rest", "greeting", "api-greeting");
        eventually("the answer", BOUND, () -> node.get("/").body(), body -> body.matches("hello from \\d+ pins"));
        remove("api-greeting");
        eventually("the usual API", BOUND, () -> node.get("/version").body(), body -> body.contains("\"version\""));
    }

    private void use(String part, String variant, String jar) throws Exception {
        node.deploy(Path.of("src/test/resources/released", release, "plugins", jar + ".jar"), jar + ".jar");
        eventually(jar + " is there", BOUND, () -> shell.run("parts"), parts -> parts.contains(jar));
        shell.run("use " + part + " " + variant);
    }

    private void remove(String jar) {
        node.undeploy(jar + ".jar");
        eventually(jar + " is gone", BOUND, () -> shell.run("parts"), parts -> !parts.contains(jar));
    }
}
