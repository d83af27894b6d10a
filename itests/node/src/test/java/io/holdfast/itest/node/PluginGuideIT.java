package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/plugins.md in an empty folder, with only the packed distribution and a Maven repository of its own. */
class PluginGuideIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String LOGIN = "Basic " + Base64.getEncoder().encodeToString("admin:secret".getBytes(StandardCharsets.UTF_8));

    @TempDir
    Path folder;
    private final Map<String, String> env = new HashMap<>();
    private final Deque<String> blocks = new ArrayDeque<>();

    /** JUnit would log a warning for each link. */
    @AfterEach
    void removeLinks() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("repository"), 2)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    @Test
    void leadsFromAnEmptyFolderToADeployedPlugin() throws Exception {
        Pattern.compile("(?s)```\\w+\n(.*?)\n```").matcher(Files.readString(Path.of("../../docs/plugins.md"))).results()
                .forEach(block -> blocks.add(block.group(1)));
        assertThat(blocks.remove()).matches("HOLDFAST=\\S+\nAPI=\\S+");
        env.put("HOLDFAST", Distribution.get().home().toString());
        env.put("PATH", System.getProperty("maven.home") + "/bin:" + System.getenv("PATH"));
        env.put("MAVEN_OPTS",
                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -DargLine=-XX:TieredStopAtLevel=1 -Dmaven.repo.local=" + repository());
        env.put("CLUSTER_MDNSINTERVAL", "0s");
        run(blocks.remove());
        assertThat(folder.resolve("repository/io/holdfast/testkit")).isDirectory();
        assertThat(run(blocks.remove())).containsPattern("Tests run: [1-9]\\d+, Failures: 0, Errors: 0");

        // with exec, the process that the test stops is the node and not its shell
        String start = "cd \"$0\"\n" + blocks.remove().replace("\n", "\nexec ");
        try (RunningNode node = Distribution.get().launch(folder.resolve("node"), env, List.of("sh", "-ec", start, folder.toString()))
                .awaitServing(BOUND); Shell console = new Shell(node.data())) {
            env.put("API", node.rest());
            String deploy = blocks.remove();
            run(deploy);
            awaitGreeting(node, "Hello");
            assertThat(run(blocks.remove())).isEqualTo("Hello, 0 pins are queued\n");
            assertThat(node.get("/hello").statusCode()).isEqualTo(401);
            eventually("both components", BOUND, () -> components(console) == 2);
            run(blocks.remove());
            awaitLog(node, "tracker: hello");
            pin(node, console, "by the plug-in");

            String file = Files.readString(node.data().resolve("service.json"))
                    .replace("\"holdfast\": {", "\"holdfast\": {" + blocks.remove());
            changesSettings(node, console, file);
            updatesWithoutAFailedRequest(node, deploy);
            stopsForAWrongValue(node, console, file, blocks.remove());

            run(blocks.remove());
            assertThat(blocks).as("blocks that were not used").isEmpty();
            eventually("the plug-in is gone", BOUND, () -> components(console) == 0);
            save(node, file.replace("Ahoy", "Kept").replace("\"plugins\": {", "\"plugins\": {\"other\": {},"));
            awaitLog(node, "holdfast.plugins.other is kept");
            run(deploy);
            awaitGreeting(node, "Kept");
            save(node, file.replace("\"tracker\": \"\"", "\"tracker\": \"hello\""));
            assertThat(node.stop()).isZero();
        }
        startsWithThePluginAndAVariable();
    }

    private void changesSettings(RunningNode node, Shell console, String file) throws Exception {
        save(node, file);
        awaitGreeting(node, "Ahoy");
        awaitLog(node, "the hello tracker uses 8 workers");
        pin(node, console, "with other settings");
    }

    /** The new version's route no longer requires its configuration, so the node has to stop it by other means. */
    private void updatesWithoutAFailedRequest(RunningNode node, String deploy) throws Exception {
        try (FileSystem jar = FileSystems.newFileSystem(folder.resolve("hello/target/hello.jar"))) {
            Path component = jar.getPath("OSGI-INF/com.example.hello.HelloApi.xml");
            assertThat(Files.readString(component)).contains("\"require\"");
            Files.writeString(component, Files.readString(component).replace("\"require\"", "\"optional\"")
                    .replace("value=\"hello\"", "value=\"second\""));
        }
        run(deploy);
        eventually("the new version serves", BOUND, () -> {
            assertThat(get(node, "/hello").body()).startsWith("Ahoy");
            return node.log().stream().anyMatch(line -> line.contains("api/rest/hello: second"));
        });
    }

    private void stopsForAWrongValue(RunningNode node, Shell console, String file, String message) throws Exception {
        save(node, file.replace("\"workers\": 8", "\"workers\": 0"));
        awaitLog(node, message);
        eventually("the plug-in has stopped", BOUND, () -> components(console) == 0);
        pin(node, console, "by the built-in tracker");
        save(node, file);
        eventually("the plug-in is back", BOUND, () -> components(console) == 2);
        awaitGreeting(node, "Ahoy");
    }

    private void startsWithThePluginAndAVariable() {
        env.put("HOLDFAST_PLUGINS_HELLO_GREETING", "Moin");
        try (RunningNode node = Distribution.get().start(folder.resolve("node"), env)) {
            awaitGreeting(node, "Moin");
            awaitLog(node, "tracker: hello");
            assertThat(node.log()).noneMatch(line -> line.contains(" ERROR "));
        }
    }

    private static long components(Shell console) throws IOException {
        return console.run("parts").lines().filter(line -> line.contains("com.example.hello")).count();
    }

    private void pin(RunningNode node, Shell console, String content) throws IOException {
        String cid = console.run("add " + Files.writeString(folder.resolve("content"), content)).replaceAll("(?s).*added (\\S+) .*", "$1");
        eventually("pinned " + content, BOUND, () -> get(node, "/pins/" + cid).body(), body -> body.contains("\"status\":\"pinned\""));
    }

    private static void awaitGreeting(RunningNode node, String greeting) {
        eventually(greeting, BOUND, () -> get(node, "/hello").body(), body -> body.startsWith(greeting));
    }

    private static void awaitLog(RunningNode node, String text) {
        eventually(text, BOUND, () -> String.join("\n", node.log()), log -> log.contains(text));
    }

    private static HttpResponse<String> get(RunningNode node, String path) throws IOException, InterruptedException {
        return node.request("GET", path, HttpRequest.BodyPublishers.noBody(), "Authorization", LOGIN);
    }

    private void save(RunningNode node, String json) throws IOException {
        Files.move(Files.writeString(folder.resolve("next"), json), node.data().resolve("service.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    private String run(String commands) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", commands).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        // those of the build that runs this test could name its project or its repository
        builder.environment().keySet().removeIf(name -> name.startsWith("MAVEN_"));
        builder.environment().putAll(env);
        builder.environment().put("MAVEN_SKIP_RC", "true");
        Process process = builder.start();
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as("%s%n%s", commands, Files.readString(output)).isZero();
        return Files.readString(output);
    }

    /** Shares the downloads of the build's repository through links, except for io.holdfast. */
    private Path repository() throws IOException {
        Path shared = Path.of(System.getProperty("localRepository"));
        Path own = folder.resolve("repository");
        link(shared, own, "io");
        link(shared.resolve("io"), own.resolve("io"), "holdfast");
        return own;
    }

    private static void link(Path shared, Path own, String except) throws IOException {
        Files.createDirectories(own);
        try (Stream<Path> entries = Files.list(shared)) {
            for (Path entry : entries.filter(each -> !each.endsWith(except)).toList()) {
                Files.createSymbolicLink(own.resolve(entry.getFileName()), entry);
            }
        }
    }
}
