package io.holdfast.bench;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.ClassArchives;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pinset that was moved here, before a daemon that holds its pins: the import into a stopped node, its first start, the listings, a search, the
 * comparison with the daemon and later starts. {@code HOLDFAST_PINS} says how large it is; a node has its usual heap for any.
 */
final class MoveBenchmark implements Benchmark {
    private static final int PINS = Integer.parseInt(System.getenv().getOrDefault("HOLDFAST_PINS", "1000000"));
    private static final int PIECE = 100_000;
    /** So many pins share a name. */
    private static final int NAMESAKES = 10;
    private static final int ROUNDS = 3;
    private static final Pattern DONE = Pattern.compile("^done.* 0 changed or in an error.* (\\d+) s");
    private static final Duration BOUND = Duration.ofHours(1);

    @Override
    public void run(Run run) throws Exception {
        int pins = run.scaled(PINS);
        Path files = run.folder("moved");
        Path export = files.resolve("export.ndjson");
        Path list = files.resolve("daemon.ndjson");
        write(pins, export, list);
        try (InstantDaemon daemon = new InstantDaemon(list)) {
            Path data = run.folder("node");
            int port = Ports.free();
            URI rest = URI.create("http://127.0.0.1:" + port);
            Map<String, String> env = ClassArchives.made().with(Map.of("HOLDFAST_USE_IPFS", "http", "CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS",
                    "/ip4/127.0.0.1/tcp/" + port, "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", daemon.multiaddress(),
                    "HOLDFAST_KEEPER_SCRUBINTERVAL", "0s"));
            String of = ", " + pins + " pins";
            run.table().row("`state import`, node stopped" + of, pins / seconds(() -> importAll(data, export, files)), "/s");
            Files.delete(export);
            try (RunningNode node = Distribution.get().launch(data, env)) {
                run.table().row("moved: first start until all are known to be pinned" + of, seconds(() -> awaitPinned(rest, node, pins)), "s");
                Proc proc = new Proc(node.pid());
                run.table().row("moved: peak memory of it" + of, proc.peakMiB(), "MiB");
                for (String path : List.of("/allocations", "/pins")) {
                    Listing listing = Listing.measure(rest, proc, path, pins, ROUNDS);
                    run.table().row("moved: `GET " + path + "`" + of, listing.perSecond(), "lines/s");
                    run.table().row("moved: `GET " + path + "`, first line" + of, listing.firstLineMillis(), "ms");
                    run.table().row("moved: `GET " + path + "`, peak memory" + of, listing.peakMiB(), "MiB");
                }
                run.table().row("moved: `GET /allocations?name=`, " + NAMESAKES + " found among " + pins, Listing.find(rest, i -> "moved-" + i, NAMESAKES, ROUNDS), "ms");
                proc.awaitIdle();
                double before = proc.residentMiB();
                proc.forgetPeak();
                run.table().row("moved: comparison with the daemon" + of, sweep(node), "s");
                run.table().row("moved: memory that it took" + of, proc.peakMiB() - before, "MiB");
                node.stop();
            }
            List<Double> starts = new ArrayList<>();
            for (int i = 0; i < ROUNDS; i++) {
                try (RunningNode node = Distribution.get().launch(data, env)) {
                    starts.add(seconds(() -> Answers.awaitFirst(rest, "GET", "/id", node::isAlive)));
                    node.stop();
                }
            }
            run.table().row("moved: start to first answer" + of, Numbers.median(starts), "s");
        }
    }

    @FunctionalInterface
    private interface Work {
        void run() throws Exception;
    }

    private static double seconds(Work work) throws Exception {
        long begin = System.nanoTime();
        work.run();
        double seconds = Numbers.seconds(System.nanoTime() - begin);
        Run.progress("took %.1f s".formatted(seconds));
        return seconds;
    }

    /** The pinset as IPFS Cluster exports it, and what the daemon says it has pinned. */
    private static void write(int pins, Path export, Path list) throws IOException {
        Cids cids = new Cids("moved ");
        try (Writer exported = Files.newBufferedWriter(export, StandardCharsets.US_ASCII);
                Writer listed = Files.newBufferedWriter(list, StandardCharsets.US_ASCII)) {
            for (int done = 0; done < pins; done += PIECE) {
                String[] piece = cids.take(Math.min(PIECE, pins - done));
                for (int i = 0; i < piece.length; i++) {
                    exported.write("{\"cid\":\"" + piece[i] + "\",\"name\":\"moved-" + (done + i) / NAMESAKES + "\",\"type\":\"pin\",\"max_depth\":-1}\n");
                    listed.write(InstantDaemon.line(piece[i]));
                }
            }
        }
    }

    private static void importAll(Path data, Path export, Path files) throws IOException, InterruptedException {
        Path said = files.resolve("import.txt");
        int status = Distribution.get().begin(data, said, "state", "import", export.toString()).waitFor();
        if (status != 0) {
            throw new IOException("the import ended with " + status + ": " + Files.readString(said));
        }
    }

    private static void awaitPinned(URI rest, RunningNode node, int pins) throws IOException {
        Answers.awaitFirst(rest, "GET", "/id", node::isAlive);
        eventually("all are pinned", BOUND, () -> {
            try (Connection connection = new Connection(rest)) {
                return connection.request("GET", "/pins/count").good().start();
            }
        }, count -> count.contains("\"statuses\":{\"pinned\":" + pins + "}"));
    }

    /** As the node says it, in whole seconds: asking starts a Java each time, so it is not asked often. */
    private static double sweep(RunningNode node) {
        node.exec("sweep start");
        String said = eventually("the comparison ends", BOUND, () -> {
            TimeUnit.SECONDS.sleep(2);
            return node.exec("sweep");
        }, s -> !s.startsWith("listing") && !s.startsWith("comparing"));
        Matcher done = DONE.matcher(said);
        if (!done.find()) {
            throw new AssertionError("expected a comparison that changed nothing, found " + said);
        }
        return Integer.parseInt(done.group(1));
    }
}
