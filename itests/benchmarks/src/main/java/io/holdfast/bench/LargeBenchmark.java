package io.holdfast.bench;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.ClassArchives;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * A peer with a million pins: how fast they come in, both listings of them, a search among them, and a start with them. Real peers are
 * given the same pinset as a file and stand before the same daemon.
 */
final class LargeBenchmark implements Benchmark {
    private static final int PINS = 1_000_000;
    private static final int REQUEST = 100_000;
    private static final int ROUNDS = 5;
    private static final int THEIR_ROUNDS = 2;

    private final Cids starts = new Cids("start of a large one ");

    /** One peer's figures; the start is that to its first pin. */
    private record Figures(String name, Listing allocations, Listing pins, double startSeconds) {
    }

    @Override
    public void run(Run run) throws Exception {
        int pins = run.scaled(PINS);
        try (InstantDaemon daemon = new InstantDaemon()) {
            Path export = run.folder("export").resolve("pins.ndjson");
            Figures ours = ours(run, daemon, pins, export);
            List<Figures> others = new ArrayList<>();
            if (Peers.have(ClusterPeer.PROGRAM)) {
                for (String consensus : List.of("raft", "crdt")) {
                    others.add(theirs(run, daemon, pins, export, consensus));
                }
            } else {
                run.table().note(Peers.missing("a large pinset of IPFS Cluster", ClusterPeer.PROGRAM));
            }
            rows(run, "`GET /allocations`, " + pins + " pins", ours, others, Figures::allocations);
            rows(run, "`GET /pins`, " + pins + " pins", ours, others, Figures::pins);
            row(run, "start to first pin, " + pins + " pins", "s", ours, others, Figures::startSeconds);
        }
    }

    private Figures ours(Run run, InstantDaemon daemon, int pins, Path export) throws Exception {
        Path data = run.folder("large");
        int port = Ports.free();
        URI rest = URI.create("http://127.0.0.1:" + port);
        Map<String, String> env = ClassArchives.made().with(Map.of("HOLDFAST_USE_IPFS", "http", "CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS",
                "/ip4/127.0.0.1/tcp/" + port, "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", daemon.multiaddress(),
                "HOLDFAST_KEEPER_SCRUBINTERVAL", "0s"));
        Listing allocations;
        Listing listed;
        try (RunningNode node = Distribution.get().launch(data, env)) {
            Answers.awaitFirst(rest, "GET", "/id", node::isAlive);
            fill(run, rest, pins);
            eventually(pins + " pins in the daemon", Duration.ofMinutes(20), daemon::pinned, p -> p >= pins);
            HttpClient.newHttpClient().send(HttpRequest.newBuilder(rest.resolve("/allocations")).build(), HttpResponse.BodyHandlers.ofFile(export));
            Proc proc = new Proc(node.pid());
            allocations = Listing.measure(rest, proc, "/allocations", pins, ROUNDS);
            listed = Listing.measure(rest, proc, "/pins", pins, ROUNDS);
            // each request of the filling has begun to count anew
            run.table().row("`GET /allocations?name=`, among " + pins + " pins",
                    Listing.find(rest, i -> "pin-" + i, pins / Math.min(pins, REQUEST), ROUNDS), "ms");
            node.stop();
        }
        List<Double> answers = new ArrayList<>();
        List<Double> firstPins = new ArrayList<>();
        for (int i = 0; i < ROUNDS; i++) {
            long begin = System.nanoTime();
            try (RunningNode node = Distribution.get().launch(data, env)) {
                answers.add(Numbers.seconds(Answers.awaitFirst(rest, "GET", "/id", node::isAlive) - begin));
                firstPins.add(Numbers.seconds(Answers.awaitFirst(rest, "POST", "/pins/" + starts.take(1)[0], node::isAlive) - begin));
                node.stop();
            }
        }
        run.table().row("start to first answer, " + pins + " pins, median of " + ROUNDS, Numbers.median(answers), "s");
        return new Figures("Holdfast", allocations, listed, Numbers.median(firstPins));
    }

    private Figures theirs(Run run, InstantDaemon daemon, int pins, Path export, String consensus) throws Exception {
        String name = ClusterPeer.PROGRAM + ", " + consensus;
        try (ClusterPeer peer = new ClusterPeer(run.folder("peer"), daemon.multiaddress(), consensus)) {
            long begin = System.nanoTime();
            peer.importState(export);
            Run.progress("%s: import of %d pins in %.0f s".formatted(name, pins, Numbers.seconds(System.nanoTime() - begin)));
            List<Double> firstPins = new ArrayList<>();
            for (int i = 1; i <= THEIR_ROUNDS; i++) {
                begin = System.nanoTime();
                peer.start(starts.take(1)[0]);
                firstPins.add(Numbers.seconds(System.nanoTime() - begin));
                if (i < THEIR_ROUNDS) {
                    peer.stop();
                }
            }
            return new Figures(name, Listing.measure(peer.rest(), peer.proc(), "/allocations", pins + THEIR_ROUNDS, THEIR_ROUNDS),
                    Listing.measure(peer.rest(), peer.proc(), "/pins", pins + THEIR_ROUNDS, THEIR_ROUNDS), Numbers.median(firstPins));
        }
    }

    private static void rows(Run run, String what, Figures ours, List<Figures> others, Function<Figures, Listing> of) {
        row(run, what, "lines/s", ours, others, f -> of.apply(f).perSecond());
        row(run, what + ", first line", "ms", ours, others, f -> of.apply(f).firstLineMillis());
        row(run, what + ", peak memory", "MiB", ours, others, f -> of.apply(f).peakMiB());
    }

    private static void row(Run run, String what, String unit, Figures ours, List<Figures> others, ToDoubleFunction<Figures> value) {
        Map<String, Double> values = new LinkedHashMap<>();
        others.forEach(o -> values.put(o.name, value.applyAsDouble(o)));
        run.table().row(what, value.applyAsDouble(ours), unit, values);
    }

    private static void fill(Run run, URI rest, int pins) throws IOException {
        List<Double> rates = new ArrayList<>();
        int each = Math.min(pins, REQUEST);
        Cids cids = new Cids("large ");
        for (int done = 0; done < pins; done += each) {
            rates.add(BulkBenchmark.send(rest, "POST", BulkBenchmark.pins(cids.take(each)), each));
            Run.progress((done + each) + " pins");
        }
        run.table().row("bulk, up to " + pins + " pins, " + each + " in a request, while the daemon is given them", Numbers.median(rates), "/s");
    }
}
