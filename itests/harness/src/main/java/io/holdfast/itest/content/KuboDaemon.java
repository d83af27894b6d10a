package io.holdfast.itest.content;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A real kubo from the folder {@code HOLDFAST_PEERS}. It listens on loopback, has no bootstrap peers, and keeps its ports at a restart. */
public final class KuboDaemon {
    private static final Duration START = Duration.ofMinutes(2);

    public final int apiPort = Ports.free();
    final int swarmPort = Ports.free();
    private final Path repo;
    private final Path log;
    private volatile Process process;

    KuboDaemon(Path repo, Path log) throws IOException {
        this.repo = repo;
        this.log = log;
        run("init", "--profile=test", "--empty-repo");
        run("config", "--json", "Addresses",
                "{\"API\":\"/ip4/127.0.0.1/tcp/%d\",\"Swarm\":[\"/ip4/127.0.0.1/tcp/%d\"]}".formatted(apiPort, swarmPort));
        // by default, kubo's blocks do not survive a power cut
        Path config = repo.resolve("config");
        Files.writeString(config, Files.readString(config).replace("\"sync\": false", "\"sync\": true"));
    }

    /** Starts the daemon unless it runs, and waits until it answers. */
    public void start() throws IOException {
        if (!isRunning()) {
            ProcessBuilder builder = new ProcessBuilder(program(), "daemon", "--routing=none").redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
            builder.environment().putAll(environment());
            process = builder.start();
        }
        eventually("kubo answers", START, () -> {
            if (!isRunning()) {
                throw new AssertionError("kubo has ended: " + Files.readString(log));
            }
            return call("id").isOk();
        });
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** Calls a command of the RPC API, such as {@code pin/ls?type=direct}. */
    public HttpCall.Answer call(String command) throws IOException {
        return HttpCall.send(apiPort, "POST", "/api/v0/" + command);
    }

    /** Sends SIGTERM and waits for the end. */
    public void stop() {
        process.destroy();
        eventually("kubo ends", START, () -> !isRunning());
    }

    /** Sends SIGKILL and waits for the end. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Makes the daemon stand still. Its connections stay open. */
    public void freeze() {
        run(List.of("kill", "-STOP", Long.toString(pid())));
    }

    /** Ends a {@link #freeze}. */
    public void thaw() {
        run(List.of("kill", "-CONT", Long.toString(pid())));
    }

    /** Deletes all blocks and pins. The daemon keeps its ID. It must not run. */
    public void wipe() throws IOException {
        files().deleteAll();
        try (Stream<Path> files = Files.walk(repo.resolve("datastore"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    BlockFiles files() {
        return new FlatfsFiles(repo.resolve("blocks"));
    }

    private void run(String... args) {
        List<String> command = new ArrayList<>(List.of(program()));
        command.addAll(List.of(args));
        run(command);
    }

    private void run(List<String> command) {
        Distribution.Result result = Distribution.get().run(command, environment());
        if (result.status() != 0) {
            throw new AssertionError(command + ": " + result.output());
        }
    }

    private Map<String, String> environment() {
        return Map.of("IPFS_PATH", repo.toString(), "IPFS_TELEMETRY", "off");
    }

    private static String program() {
        String folder = System.getenv("HOLDFAST_PEERS");
        if (folder == null || !Files.isExecutable(Path.of(folder, "ipfs"))) {
            throw new AssertionError("HOLDFAST_PEERS=" + folder + ": expected a folder with ipfs (itests/peers/install makes it)");
        }
        return Path.of(folder, "ipfs").toString();
    }
}
