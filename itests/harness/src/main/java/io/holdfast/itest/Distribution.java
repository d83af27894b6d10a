package io.holdfast.itest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The packed distribution, unpacked once per JVM. The system property {@code holdfast.distribution} names the tar.gz (or a folder
 * unpacked already); without it the one that the build has made is looked for.
 */
public final class Distribution {
    private static final String PROPERTY = "holdfast.distribution";
    /** Options of each JVM that a test starts from the distribution, unless the test has its own. A busy machine slows a stop. */
    private static final String JAVA_OPTIONS = System.getProperty("holdfast.java.opts", "") + " -Dholdfast.stop.millis=30000";
    /** Making the archive pays off after about 20 starts. */
    private static final boolean USES_CLASS_ARCHIVE = Boolean.getBoolean("holdfast.class.archive");
    /** A machine may have to start several at a time. */
    private static final Duration START = Duration.ofMinutes(2);
    private static Distribution shared;

    private final Path home;

    private Distribution(Path home) {
        this.home = home;
    }

    /** What a command gave: its exit status and everything it printed, errors included. */
    public record Result(int status, String output) {
    }

    /** The distribution under test. */
    public static synchronized Distribution get() {
        if (shared == null) {
            shared = new Distribution(unpack(find()));
        }
        return shared;
    }

    /** Another one, from its tar.gz or its unpacked folder. */
    public static Distribution of(Path packed) {
        return new Distribution(unpack(packed));
    }

    /** The unpacked folder; shared by all tests of this JVM, so nothing in it may be changed. */
    public Path home() {
        return home;
    }

    /**
     * Starts a node with ephemeral ports on loopback and waits until it serves HTTP.
     *
     * @param data its data folder, made when absent
     */
    public RunningNode start(Path data) {
        return start(data, Map.of());
    }

    /**
     * Starts a node and waits until it serves HTTP.
     *
     * @param env  more environment; wins over the ephemeral ports
     * @param args after {@code daemon}
     */
    public RunningNode start(Path data, Map<String, String> env, String... args) {
        RunningNode node = launch(data, env, args);
        node.awaitServing(START);
        return node;
    }

    /** As {@link #start(Path, Map, String...)}, without waiting for anything. */
    public RunningNode launch(Path data, Map<String, String> env, String... args) {
        return launch(data, env, List.of(), args);
    }

    /**
     * As {@link #launch(Path, Map, String...)}, by another command.
     *
     * @param by must become the node's process, as {@code ip netns exec} does
     */
    public RunningNode launch(Path data, Map<String, String> env, List<String> by, String... args) {
        List<String> command = new ArrayList<>(by);
        command.addAll(command(data));
        command.add("daemon");
        command.addAll(Arrays.asList(args));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        environment(builder.environment(), withClassArchive(env));
        try {
            return new RunningNode(this, data, builder.start());
        } catch (IOException e) {
            throw new AssertionError("cannot start " + command, e);
        }
    }

    private Map<String, String> withClassArchive(Map<String, String> env) {
        Map<String, String> all = new HashMap<>(env);
        if (USES_CLASS_ARCHIVE && !env.containsKey("HOLDFAST_JAVA_OPTS") && this == get()) {
            all.put("HOLDFAST_JAVA_OPTS", JAVA_OPTIONS + " -XX:SharedArchiveFile=" + ClassArchives.made().archive());
        }
        return all;
    }

    /**
     * A prefix for a command that must react to this signal. A process that was started in the background or by {@code nohup} ignores INT or HUP,
     * and so do all that it starts. Needs the {@code env} of GNU.
     */
    public static List<String> reactingTo(String signal) {
        return List.of("env", "--default-signal=" + signal);
    }

    /** Begins {@code bin/holdfast --config <data> <args>}, which is Java's process at once; its output goes to this file. */
    public Process begin(Path data, Path output, String... args) throws IOException {
        List<String> command = command(data);
        command.addAll(Arrays.asList(args));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        environment(builder.environment(), withClassArchive(Map.of()));
        return builder.start();
    }

    /** Runs {@code bin/holdfast --config <data> <args>} to its end. */
    public Result run(Path data, Map<String, String> env, String... args) {
        List<String> command = command(data);
        command.addAll(Arrays.asList(args));
        return run(command, withClassArchive(env));
    }

    /** Runs this command with a clean environment to its end, at most a minute. */
    public Result run(List<String> command, Map<String, String> env) {
        try {
            Path output = Files.createTempFile("holdfast-out", ".txt");
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile())
                    .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
            environment(builder.environment(), env);
            Process process = builder.start();
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("does not end: " + command + "\n" + Files.readString(output));
            }
            String text = Files.readString(output);
            Files.delete(output);
            return new Result(process.exitValue(), text);
        } catch (IOException e) {
            throw new AssertionError("cannot run " + command, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while running " + command, e);
        }
    }

    private List<String> command(Path data) {
        return new ArrayList<>(List.of(home.resolve("bin/holdfast").toString(), "--config", data.toString()));
    }

    private static void environment(Map<String, String> env, Map<String, String> more) {
        // a variable of the machine's must not change a test
        env.keySet().removeIf(n -> n.startsWith("CLUSTER_") || n.startsWith("HOLDFAST_") || n.startsWith("IPFS_CLUSTER_"));
        Map<String, String> own = new HashMap<>();
        own.put("CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/0");
        own.put("HOLDFAST_HTTP_GATEWAYLISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/0");
        own.put("CLUSTER_LISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/0");
        own.put("HOLDFAST_CDS", "off");
        own.put("HOLDFAST_JAVA_OPTS", JAVA_OPTIONS);
        own.putAll(more);
        env.putAll(own);
    }

    private static Path find() {
        String property = System.getProperty(PROPERTY, "");
        if (!property.isEmpty()) {
            return Path.of(property);
        }
        for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            Path target = folder.resolve("distribution/target");
            if (Files.isDirectory(target)) {
                try (Stream<Path> files = Files.list(target)) {
                    return files.filter(f -> f.getFileName().toString().matches("holdfast-.*\\.tar\\.gz")).findFirst()
                            .orElseThrow(() -> new AssertionError("no packed distribution in " + target));
                } catch (IOException e) {
                    throw new AssertionError("cannot read " + target, e);
                }
            }
        }
        throw new AssertionError("no packed distribution found; set -D" + PROPERTY);
    }

    private static Path unpack(Path packed) {
        if (Files.isDirectory(packed)) {
            return packed.toAbsolutePath();
        }
        try {
            Path folder = temporary("holdfast-dist");
            Process tar = new ProcessBuilder("tar", "xzf", packed.toAbsolutePath().toString(), "-C", folder.toString()).inheritIO().start();
            if (tar.waitFor() != 0) {
                throw new AssertionError("tar cannot unpack " + packed);
            }
            try (Stream<Path> files = Files.list(folder)) {
                return files.findFirst().orElseThrow(() -> new AssertionError(packed + " is empty"));
            }
        } catch (IOException e) {
            throw new AssertionError("cannot unpack " + packed, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while unpacking " + packed, e);
        }
    }

    /** A new folder that is removed when this JVM ends. */
    static Path temporary(String prefix) throws IOException {
        Path folder = Files.createTempDirectory(prefix);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(folder)));
        return folder;
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            System.err.println("left behind: " + folder + ": " + e);
        }
    }
}
