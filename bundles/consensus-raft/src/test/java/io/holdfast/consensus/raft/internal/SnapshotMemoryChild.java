package io.holdfast.consensus.raft.internal;

import static io.holdfast.testkit.state.TestPins.pin;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;

import io.holdfast.consensus.raft.internal.snapshot.SnapshotLog;
import io.holdfast.consensus.raft.internal.snapshot.SnapshotRecord;
import io.holdfast.consensus.raft.internal.snapshot.SnapshotSettings;
import io.holdfast.consensus.raft.internal.snapshot.Snapshots;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.state.internal.LiveStates;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The process of {@link SnapshotMemoryTest}: gives a pinset to itself that does not fit into its memory. */
final class SnapshotMemoryChild {
    static final int PINS = 200_000;
    private static final int BATCH = 1_000;
    private static final FakeNetwork NETWORK = new FakeNetwork();

    private SnapshotMemoryChild() {
    }

    /** What raft would say. */
    private record Log(State state) implements SnapshotLog {
        @Override
        public long commitIndex() {
            return state.position();
        }

        @Override
        public boolean compact(long durable, long keep) {
            return true;
        }

        @Override
        public SnapshotRecord describe(long position) {
            return new SnapshotRecord(position, 1, List.of("A", "B"));
        }

        @Override
        public String suspension() {
            return null;
        }

        @Override
        public boolean replace(SnapshotRecord snapshot) {
            return false;
        }

        @Override
        public boolean install(SnapshotRecord snapshot) {
            state.install(() -> { });
            return true;
        }
    }

    private record Peer(LiveStates states, State state, FakeHost host, Snapshots snapshots) {
        static Peer start(Path folder, String kind) throws Exception {
            LiveStates states = new LiveStates(Files.createDirectories(folder), kind);
            State state = new ServingState(states.state());
            FakeHost host = NETWORK.host(TestNode.generate(folder, null));
            Snapshots snapshots = new Snapshots(folder.resolve("snapshots"), state, new Log(state), host, SnapshotSettings.DEFAULT, peer -> true);
            host.handle(List.of(Snapshots.PROTOCOL), snapshots.handler());
            snapshots.start();
            return new Peer(states, state, host, snapshots);
        }

        void takeFrom(Peer giver) throws Exception {
            host.peerStore().add(giver.host.id(), giver.host.addresses(), Duration.ofHours(1));
            until("the pinset is there", Duration.ofMinutes(3), () -> {
                snapshots.offered(giver.host.id(), PINS);
                return state.position() == PINS;
            });
            System.out.println(giver.state.kind() + " to " + state.kind() + ": " + state.count());
            snapshots.stop();
            states.close();
        }
    }

    /** Argument: a folder. */
    public static void main(String[] args) {
        try {
            run(Path.of(args[0]));
            Runtime.getRuntime().halt(0);
        } catch (Exception | AssertionError e) {
            e.printStackTrace();
            // other threads would keep the process
            Runtime.getRuntime().halt(2);
        }
    }

    private static void run(Path folder) throws Exception {
        Peer giver = Peer.start(folder.resolve("giver"), "rocksdb");
        for (int i = 0; i < PINS; i += BATCH) {
            List<PinChange> changes = new ArrayList<>();
            for (int n = i; n < i + BATCH; n++) {
                changes.add(PinChange.put(pin(n, "a name that makes it longer ".repeat(10) + n)));
            }
            giver.state.apply(changes, i + BATCH, false);
        }
        Peer.start(folder.resolve("same"), "rocksdb").takeFrom(giver);
        Peer.start(folder.resolve("other"), "mvstore").takeFrom(giver);
    }
}
