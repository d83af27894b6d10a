package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ledger;
import io.holdfast.itest.Load;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import io.holdfast.model.Cid;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Swaps each of the five interfaces in four ways under load: 16 clients write and read, bulk requests pin and unpin, and the pinset is listed.
 * No request fails, no acknowledged change is lost, and no class loader leaks. {@code -Dholdfast.swaps=20} swaps more often.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SwapIT {
    private static final int SWAPS = Integer.getInteger("holdfast.swaps", 2);
    private static final int CLIENTS = 16;
    private static final int KEPT = 1000;
    private static final Duration BOUND = Duration.ofMinutes(1);

    private RunningNode node;
    private Shell shell;
    private Path bundles;
    private FakeIpfsDaemon kubo;
    private final Ledger ledger = new Ledger(1, text -> Cid.ofRaw(text.getBytes(StandardCharsets.UTF_8)).toString());

    /** What is swapped: its name, the jar whose copy is its rival, the variant that serves first, and another one. */
    enum Subject {
        API("api/rest", "api-rest", "rest", "rival"),
        TRACKER("tracker", "tracker-durable", "durable", "map"),
        STATE("state", "store-mvstore", "rocksdb", "mvstore"),
        CONSENSUS("consensus", "consensus-local", "local", "rival"),
        IPFS("ipfs", "ipfs-embedded", "embedded", "http");

        final String part;
        final String jar;
        final String usual;
        final String other;

        Subject(String part, String jar, String usual, String other) {
            this.part = part;
            this.jar = jar;
            this.usual = usual;
            this.other = other;
        }

        /** The bundle whose stop takes the usual variant away. */
        String stopped() {
            return this == STATE ? "io.holdfast.store-rocksdb" : "io.holdfast." + jar;
        }

        /** What tells the rival's row in {@code parts}: its bundle; a State of the rival's store belongs to the bundle state. */
        String rival() {
            return this == STATE ? "mvstore" : "rival." + jar;
        }

        /** The variant of the copy. A connector is never exchanged for another variant than the configured one. */
        String copied() {
            return this == IPFS ? usual : "rival";
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        kubo = FakeIpfsDaemon.start();
        node = Distribution.get().start(folder.resolve("data"), Map.of("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress(),
                "HOLDFAST_USE_IPFS", "embedded"));
        bundles = Distribution.get().home().resolve("bundles");
        eventually("the console", BOUND, () -> Files.exists(node.data().resolve("console.sock")));
        shell = new Shell(node.data());
    }

    @AfterAll
    void stop() throws Exception {
        shell.close();
        assertThat(node.stop()).isZero();
        kubo.close();
        assertThat(node.log()).as("traces in the log").noneMatch(l -> l.contains("\tat "));
    }

    @ParameterizedTest
    @EnumSource(Subject.class)
    void byUse(Subject s) throws Exception {
        String before = s.other.equals("rival") ? deployRival(s, 0, 1) : null;
        underLoad(s, i -> {
            shell.run("use " + s.part + " " + (i % 2 == 0 ? s.other : s.usual));
            serving(s, i % 2 == 0 ? s.other : s.usual);
        });
        shell.run("use " + s.part);
        serving(s, s.usual);
        if (before != null) {
            node.undeploy(before);
        }
    }

    @ParameterizedTest
    @EnumSource(Subject.class)
    void byStoppingAndStartingTheBundle(Subject s) throws Exception {
        long id = bundleId(s.stopped());
        underLoad(s, i -> {
            shell.run("felix:stop " + id);
            shell.run("felix:start " + id);
            serving(s, s.usual);
        });
    }

    @ParameterizedTest
    @EnumSource(Subject.class)
    void byReplacingTheJar(Subject s) throws Exception {
        String jar = deployRival(s, 200, 1);
        serving(s, s.rival());
        underLoad(s, i -> {
            deployRival(s, 200, i + 2);
            String version = "1.0." + (i + 2);
            eventually("version " + version + " is active", BOUND, () -> shell.run("felix:lb -s"), l -> l.lines()
                    .anyMatch(b -> b.contains("rival." + s.jar) && b.contains(version) && b.contains("Active")));
            serving(s, s.rival());
        });
        noneLeftBehind(s, 2);
        node.undeploy(jar);
        serving(s, s.usual);
    }

    @ParameterizedTest
    @EnumSource(Subject.class)
    void byABetterBundleThatComesAndGoes(Subject s) throws Exception {
        underLoad(s, i -> comeAndGo(s));
        noneLeftBehind(s, 1);
    }

    private void comeAndGo(Subject s) throws Exception {
        String jar = deployRival(s, 200, 1);
        serving(s, s.rival());
        node.undeploy(jar);
        serving(s, s.usual);
    }

    private interface Swap {
        void run(int i) throws Exception;
    }

    private void underLoad(Subject s, Swap swap) throws Exception {
        Load load = new Load(node.rest(), CLIENTS);
        Streams streams = new Streams(node.rest(), ledger, KEPT);
        try (load; streams) {
            eventually("the load runs", BOUND, () -> load.requests.get() > 50 && streams.lines() > 0);
            for (int i = 0; i < SWAPS; i++) {
                swap.run(i);
            }
        }
        assertThat(load.failures).as("failed requests of %d", load.requests.get()).isEmpty();
        assertThat(streams.failures()).as("what went wrong with %d lines and %d listings", streams.lines(), streams.listings()).isEmpty();
        Set<String> there = Ledger.cids(node.get("/allocations").body());
        assertThat(there).containsAll(ledger.mustBeThere(Instant.now()));
        assertThat(ledger.mustBeGone()).noneMatch(there::contains);
        assertThat(there).as("acknowledged pins").containsAll(load.pinned);
        assertThat(load.unpinned).as("acknowledged unpins").noneMatch(there::contains);
        System.out.printf("%s: %d swaps, %d requests, longest %d ms; %d lines, %d listings%n", s, SWAPS, load.requests.get(),
                load.longestMillis.get(), streams.lines(), streams.listings());
    }

    private String deployRival(Subject s, int ranking, int version) throws IOException {
        String name = s.jar + "-rival.jar";
        Path jar = bundles.resolve(s.jar + "-0.2.0.jar");
        BundleCopy.deploy(jar, "rival." + s.jar, s.copied(), ranking, "1.0." + version, node.data().resolve("deploy").resolve(name));
        if (ranking == 0) {
            eventually("the rival is there", BOUND, () -> row(parts(), s).contains("rival"));
        }
        return name;
    }

    private String parts() throws IOException {
        return shell.run("parts");
    }

    private void serving(Subject s, String variant) {
        eventually(variant + " serves " + s.part, BOUND, this::parts, p -> serves(p, s, variant));
    }

    private static boolean serves(String parts, Subject s, String variant) {
        return row(parts, s).lines().anyMatch(l -> l.contains(" * ") && l.contains(" " + variant + " ")) && row(parts, s).contains("serving");
    }

    /** The lines of the table that are about this part. */
    private static String row(String parts, Subject s) {
        StringBuilder rows = new StringBuilder();
        boolean on = false;
        for (String line : parts.lines().toList()) {
            if (!line.isEmpty() && !Character.isWhitespace(line.charAt(0))) {
                on = line.startsWith(s.part + " ");
            }
            if (on) {
                rows.append(line).append('\n');
            }
        }
        return rows.toString();
    }

    private long bundleId(String name) throws IOException {
        Matcher m = Pattern.compile("(\\d+)\\|[^\\n]*\\|\\s*" + Pattern.quote(name) + " ").matcher(shell.run("felix:lb -s"));
        assertThat(m.find()).as("bundle %s", name).isTrue();
        return Long.parseLong(m.group(1));
    }

    private void noneLeftBehind(Subject s, int there) {
        String packages = "io.holdfast." + s.jar.replace('-', '.') + ".";
        eventually("old class loaders are collected", BOUND, () -> node.loaders(packages), l -> l.size() <= there + RunningNode.KEPT_LOADERS);
    }
}
