package io.holdfast.bench;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.ClassArchives;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** The peak memory of one process that takes in a million pins, lists them, and verifies them all. */
final class MemoryBenchmark implements Benchmark {
    private static final int PINS = 1_000_000;
    private static final int REQUEST = 100_000;
    private static final Duration BOUND = Duration.ofMinutes(30);
    private static final double MB_PER_MIB = 1.048576;

    @Override
    public void run(Run run) throws Exception {
        int pins = run.scaled(PINS);
        try (InstantDaemon daemon = new InstantDaemon();
                RunningNode node = Distribution.get().start(run.folder("memory"), ClassArchives.made()
                        .with(Map.of("HOLDFAST_USE_IPFS", "http", "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", daemon.multiaddress())))) {
            URI rest = URI.create(node.rest());
            Proc proc = new Proc(node.pid());
            String during = "peak memory with " + pins + " pins, during ";
            fill(rest, daemon, pins);
            run.table().row(during + "bulk requests and pinning", proc.peakMiB() * MB_PER_MIB, "MB");
            for (String path : new String[] {"/allocations", "/pins"}) {
                run.table().row(during + "`GET " + path + "`", Listing.measure(rest, proc, path, pins, 1).peakMiB() * MB_PER_MIB, "MB");
            }
            proc.forgetPeak();
            scrub(node, pins);
            run.table().row(during + "a scrub", proc.peakMiB() * MB_PER_MIB, "MB");
        }
    }

    private static void fill(URI rest, InstantDaemon daemon, int pins) throws IOException {
        Cids cids = new Cids("memory ");
        int each = Math.min(pins, REQUEST);
        for (int done = 0; done < pins; done += each) {
            BulkBenchmark.send(rest, "POST", BulkBenchmark.pins(cids.take(each, daemon::store)), each);
            Run.progress((done + each) + " pins");
        }
        eventually(pins + " pins in the daemon", BOUND, daemon::pinned, pinned -> pinned >= pins);
    }

    private static void scrub(RunningNode node, int pins) throws IOException {
        try (Connection connection = new Connection(URI.create(node.rest()))) {
            connection.request("POST", "/scrub").good();
        }
        String pass = eventually("the end of the scrub", BOUND, () -> node.get("/scrub").body(),
                body -> body.contains("\"on_demand\":true") && body.contains("\"visited\":" + pins + ","));
        if (pass.matches("(?s).*\"damaged\":[1-9].*")) {
            throw new IOException("found " + pass + ", expected no damaged copy");
        }
    }
}
