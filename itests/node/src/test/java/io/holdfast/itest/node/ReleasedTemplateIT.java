package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plug-in template of a release, built with that release's SDK, works on this version. */
class ReleasedTemplateIT {
    private static final Duration BOUND = Duration.ofMinutes(1);

    @Test
    void itsSettingsRouteAndTrackerWork(@TempDir Path data) throws Exception {
        try (RunningNode node = Distribution.get().start(data, Map.of("HOLDFAST_PLUGINS_HELLO_GREETING", "Ahoy"));
                Shell shell = new Shell(data)) {
            node.deploy(Path.of("src/test/resources/released/fb189d5/plugins/hello.jar"), "hello.jar");
            eventually("the route", BOUND, () -> node.get("/hello").body(), "Ahoy, 0 pins are queued\n"::equals);
            eventually("both components", BOUND,
                    () -> shell.run("parts").lines().filter(line -> line.contains("com.example.hello")).count() == 2);
            shell.run("use tracker hello");
            node.upload("", new byte[] {1});
            eventually("the pin", BOUND, () -> node.get("/pins").body(), body -> body.contains("\"status\":\"pinned\""));
        }
    }
}
