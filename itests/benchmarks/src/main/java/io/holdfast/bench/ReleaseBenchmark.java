package io.holdfast.bench;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/** Compares single pins and unpins of this build with those of the last release, in alternating rounds. */
final class ReleaseBenchmark implements Benchmark {
    private static final String RELEASE = "fb189d5";
    private static final int ROUNDS = 10;
    private static final int CLIENTS = 64;
    private static final int PINS_OF_A_ROUND = 10_000;
    private static final int PINS_OF_ONE_CLIENT = 1_000;
    /** Enough for the JIT compiler to finish. */
    private static final int WARM_UP_ROUNDS = 10;

    @Override
    public void run(Run run) throws Exception {
        String folder = System.getenv("HOLDFAST_RELEASED");
        if (folder == null || folder.isEmpty()) {
            run.table()
                    .note("Without the release " + RELEASE + ": HOLDFAST_RELEASED is not set (itests/released/install makes that folder).");
            return;
        }
        Distribution released = Distribution.of(Path.of(folder, RELEASE + ".tar.gz"));
        for (int peers : List.of(1, 3)) {
            try (Version ours = new Version(); Version theirs = new Version()) {
                ours.start(run, Distribution.get(), peers);
                theirs.start(run, released, peers);
                rounds(ours, theirs, run.scaled(WARM_UP_ROUNDS), CLIENTS, run.scaled(PINS_OF_A_ROUND));
                // a single client takes other paths, which are compiled later
                rounds(ours, theirs, run.scaled(WARM_UP_ROUNDS), 1, run.scaled(PINS_OF_ONE_CLIENT));
                String who = peers == 1 ? "one peer, " : "3 peers, raft, ";
                report(run, who + "1 client", rounds(ours, theirs, ROUNDS, 1, run.scaled(PINS_OF_ONE_CLIENT)));
                report(run, who + CLIENTS + " clients", rounds(ours, theirs, ROUNDS, CLIENTS, run.scaled(PINS_OF_A_ROUND)));
            }
        }
    }

    /** @param cpuMillis the processor time of one change, on all peers */
    private record Speed(double perSecond, double cpuMillis) {}

    private record Round(Speed pins, Speed unpins) {}

    private record Rounds(List<Round> ours, List<Round> theirs) {}

    private static Rounds rounds(Version ours, Version theirs, int count, int clients, int pins) throws Exception {
        Rounds rounds = new Rounds(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < count * 2; i++) {
            // in the order A B B A, so that neither always follows the other's background work
            if ((i + 1) / 2 % 2 == 0) {
                rounds.ours.add(ours.round(clients, pins));
            } else {
                rounds.theirs.add(theirs.round(clients, pins));
            }
        }
        return rounds;
    }

    private static void report(Run run, String who, Rounds rounds) {
        row(run, who + ": pins", "/s", rounds, round -> round.pins.perSecond);
        row(run, who + ": unpins", "/s", rounds, round -> round.unpins.perSecond);
        row(run, who + ": processor time of a pin", "ms", rounds, round -> round.pins.cpuMillis);
        row(run, who + ": processor time of an unpin", "ms", rounds, round -> round.unpins.cpuMillis);
    }

    private static void row(Run run, String what, String unit, Rounds rounds, ToDoubleFunction<Round> value) {
        run.table().row(what + ", median of " + ROUNDS, Numbers.median(rounds.ours.stream().map(value::applyAsDouble).toList()), unit,
                RELEASE, Numbers.median(rounds.theirs.stream().map(value::applyAsDouble).toList()));
    }

    /** The peers of one version, and their daemons. */
    private static final class Version implements AutoCloseable {
        private final List<InstantDaemon> daemons = new ArrayList<>();
        private final List<HoldfastPeer> members = new ArrayList<>();
        private final List<Proc> processes = new ArrayList<>();
        private final Cids cids = new Cids("pin ");
        private RunningNode single;
        private URI rest;
        private long changes;

        /** One peer uses the local consensus. Of several, the leader gets the requests, so that both versions do the same work. */
        void start(Run run, Distribution distribution, int peers) throws IOException {
            if (peers == 1) {
                single = distribution.start(run.folder("node"),
                        Map.of("HOLDFAST_USE_IPFS", "http", "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", daemon()));
                processes.add(new Proc(single.pid()));
                rest = URI.create(single.rest());
                return;
            }
            for (int i = 0; i < peers; i++) {
                members.add(new HoldfastPeer(distribution, run.folder("node"), daemon()));
            }
            for (HoldfastPeer member : members) {
                member.found(members.stream().filter(other -> other != member).toList());
                member.launch();
                processes.add(member.proc());
            }
            for (HoldfastPeer member : members) {
                Answers.awaitFirst(member.rest(), "GET", "/health/ready", member::runs);
            }
        }

        private String daemon() throws IOException {
            InstantDaemon daemon = new InstantDaemon();
            daemons.add(daemon);
            return daemon.multiaddress();
        }

        /** Pins new CIDs, and unpins them. */
        Round round(int clients, int count) throws Exception {
            if (single == null) {
                rest = members.get(0).leader(members).rest();
            }
            String[] batch = cids.take(count);
            changes += count;
            return new Round(measure("POST", batch, clients, daemon -> daemon.awaitPinned(changes)),
                    measure("DELETE", batch, clients, daemon -> daemon.awaitUnpinned(changes)));
        }

        private Speed measure(String method, String[] batch, int clients, Consumer<InstantDaemon> awaitDone) throws Exception {
            double cpuBefore = cpu();
            long requests =
                    Clients.run(clients, batch.length, List.of(rest), (to, i) -> to.request(method, "/pins/" + batch[i]).good()).nanos();
            long answered = System.nanoTime();
            daemons.forEach(awaitDone);
            double seconds = Numbers.seconds(requests + System.nanoTime() - answered);
            return new Speed(batch.length / seconds, (cpu() - cpuBefore) * 1000 / batch.length);
        }

        private double cpu() throws IOException {
            double seconds = 0;
            for (Proc process : processes) {
                seconds += process.cpu();
            }
            return seconds;
        }

        @Override
        public void close() throws IOException {
            if (single != null) {
                single.close();
            }
            members.forEach(HoldfastPeer::close);
            for (InstantDaemon daemon : daemons) {
                daemon.close();
            }
        }
    }
}
