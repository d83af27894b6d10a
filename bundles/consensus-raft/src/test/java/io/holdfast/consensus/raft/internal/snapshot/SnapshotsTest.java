package io.holdfast.consensus.raft.internal.snapshot;

import static io.holdfast.testkit.state.TestPins.pin;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsFile;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A State goes from one peer to another as files. */
@Timeout(300)
@Tag("slow")
class SnapshotsTest {
    private static final int PINS = 20_000;
    private static final SnapshotSettings SETTINGS = new SnapshotSettings(10, Duration.ofMinutes(2), 5, Duration.ofSeconds(3),
            Duration.ofMinutes(1), 2);

    @TempDir
    Path data;
    private final FakeNetwork network = new FakeNetwork();
    private final AtomicLong asked = new AtomicLong();
    private volatile boolean member = true;
    private Peer leader;
    private Peer follower;

    /** What raft would say. */
    private record Log(MemoryState state, AtomicLong first, AtomicLong installed, AtomicReference<String> suspended)
            implements SnapshotLog {
        @Override
        public long commitIndex() {
            return state.position();
        }

        @Override
        public boolean compact(long durable, long keep) {
            first.set(Math.min(durable, keep));
            return true;
        }

        @Override
        public SnapshotRecord describe(long position) {
            return new SnapshotRecord(position, 3, List.of("A", "B"));
        }

        @Override
        public String suspension() {
            return suspended.get();
        }

        @Override
        public boolean replace(SnapshotRecord snapshot) {
            return install(snapshot);
        }

        @Override
        public boolean install(SnapshotRecord snapshot) {
            state.install(() -> { });
            installed.set(snapshot.index());
            return true;
        }
    }

    private final class Peer {
        private final MemoryState state = new MemoryState();
        private final Log log = new Log(state, new AtomicLong(), new AtomicLong(), new AtomicReference<>());
        private final FakeHost host = network.host(TestNode.generate(null, null));
        private final Path folder;
        private final Snapshots snapshots;

        Peer(String name) throws IOException {
            folder = data.resolve(name);
            Files.createDirectories(folder.resolve(UUID.randomUUID() + "/in-7/files"));
            snapshots = new Snapshots(folder, state, log, host, SETTINGS, peer -> asked.incrementAndGet() > 0 && member);
            host.handle(List.of(Snapshots.PROTOCOL), snapshots.handler());
            snapshots.start();
        }

        /** What lies there, but for the folder of this run. */
        List<Path> left() throws IOException {
            List<Path> left = new ArrayList<>(list(folder));
            if (left.size() == 1) {
                left.addAll(list(left.remove(0)));
            }
            return left;
        }

        private static List<Path> list(Path in) throws IOException {
            try (Stream<Path> files = Files.list(in)) {
                return files.toList();
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        leader = new Peer("leader");
        follower = new Peer("follower");
        follower.host.peerStore().add(leader.host.id(), leader.host.addresses(), Duration.ofHours(1));
        leader.state.apply(IntStream.range(0, PINS).mapToObj(i -> PinChange.put(pin(i))).toList(), PINS, true);
    }

    @AfterEach
    void stop() {
        follower.snapshots.stop();
        leader.snapshots.stop();
    }

    /** As the leader does at each interval. */
    private void untilInstalled() {
        until("the follower has the State", () -> {
            follower.snapshots.offered(leader.host.id(), 100);
            return follower.log.installed.get() == PINS;
        });
        assertThat(follower.state.count()).isEqualTo(PINS);
        assertThat(follower.state.position()).isEqualTo(PINS);
    }

    private long received() {
        return follower.host.bandwidth().get(Snapshots.PROTOCOL).totalIn();
    }

    /** What is sent after so many bytes does not arrive, until there have been so many more. */
    private void loseBetween(long from, long to) {
        AtomicLong sent = new AtomicLong();
        network.lose((a, b, protocol, bytes) -> {
            long at = a.equals(leader.host.id()) ? sent.getAndAdd(bytes.remaining()) : 0;
            return at > from && at <= to;
        });
    }

    @Test
    void aSuspendedPeerGivesNoSnapshotAndNeverItsOldOne() {
        untilInstalled();
        leader.log.suspended.set("its pinset is wrong");
        leader.snapshots.withdraw();
        until("it refuses", () -> refetch().contains("its pinset is wrong"));

        leader.state.apply(List.of(PinChange.remove(pin(0).cid())), PINS, true);
        leader.log.suspended.set(null);
        until("it gives one", () -> refetch().isEmpty());
        assertThat(follower.state.count()).isEqualTo(PINS - 1);
    }

    /** @return why it failed; empty if it did not */
    private String refetch() {
        try {
            follower.snapshots.replace(leader.host.id());
            return "";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    @Test
    void aFollowerGetsTheStateAndNothingIsLeftBehind() throws IOException {
        assertThat(follower.left()).as("of an earlier run").isEmpty();
        untilInstalled();
        until("its part is removed", () -> {
            try {
                return follower.left().isEmpty();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        });
        assertThat(leader.snapshots.checkpoints()).isEqualTo(1);
    }

    @Test
    void whatStallsIsEndedAndOnlyTheRestIsSentAgain() {
        long whole = leader.state.checkpoint(data.resolve("measured"), true).length();
        assertThat(whole).isGreaterThan(1_300_000);
        loseBetween(800_000, Long.MAX_VALUE);
        follower.snapshots.offered(leader.host.id(), 100);
        until("it has come to the gap", () -> follower.host.bandwidth().containsKey(Snapshots.PROTOCOL) && received() > 700_000);
        until("the leader has given up", () -> leader.host.connections().stream().allMatch(c -> c.streams().isEmpty()));
        network.lose((a, b, protocol, bytes) -> false);
        long before = received();
        untilInstalled();
        // but for one chunk, of which a part had come
        assertThat(received() - before).as("bytes of the second go, after %d", before).isLessThan(whole - before + Wire.CHUNK + 10_000);
        assertThat(leader.snapshots.checkpoints()).as("the same checkpoint").isEqualTo(1);
    }

    @Test
    void aGapIsNoticedAndFilled() {
        loseBetween(500_000, 700_000);
        untilInstalled();
    }

    @Test
    void aByteThatChangesOnTheWayIsNoticedAtOnce() {
        long whole = leader.state.checkpoint(data.resolve("measured"), true).length();
        AtomicLong sent = new AtomicLong();
        network.alter((a, b, protocol, bytes) -> {
            long at = a.equals(leader.host.id()) ? sent.getAndAdd(bytes.remaining()) : Long.MAX_VALUE;
            if (at <= 700_000 && at + bytes.remaining() > 700_000) {
                int place = bytes.position() + (int) (700_000 - at);
                bytes.put(place, (byte) (bytes.get(place) ^ 1));
            }
        });
        untilInstalled();
        assertThat(received()).as("all of it, and one chunk again").isLessThan(whole + 2 * Wire.CHUNK);
        assertThat(leader.snapshots.checkpoints()).as("the same checkpoint").isEqualTo(1);
    }

    @Test
    void aCheckpointThatIsDamagedIsNotGivenAgain() throws IOException {
        loseBetween(300_000, Long.MAX_VALUE);
        follower.snapshots.offered(leader.host.id(), 100);
        until("it has come to the gap", () -> follower.host.bandwidth().containsKey(Snapshots.PROTOCOL) && received() > 200_000);
        until("the leader has given up", () -> leader.host.connections().stream().allMatch(c -> c.streams().isEmpty()));
        try (Stream<Path> files = Files.walk(leader.folder); RandomAccessFile pins = new RandomAccessFile(
                files.filter(f -> f.endsWith(PinsFile.NAME)).findFirst().orElseThrow().toFile(), "rw")) {
            pins.seek(pins.length() - 100);
            int there = pins.read();
            pins.seek(pins.length() - 100);
            pins.write(there ^ 1);
        }
        // not before: what is behind the gap must not have come undamaged
        network.lose((a, b, protocol, bytes) -> false);
        untilInstalled();
        assertThat(leader.snapshots.checkpoints()).as("the damaged one, and another").isEqualTo(2);
    }

    @Test
    void whoIsNoMemberGetsNothing() {
        member = false;
        follower.snapshots.offered(leader.host.id(), 100);
        until("it has been asked for", () -> asked.get() > 0);
        assertThat(leader.snapshots.checkpoints()).isZero();
        member = true;
        untilInstalled();
    }

    @Test
    void entriesBehindACheckpointStayAsLongAsItMayBeRead() {
        assertThat(leader.snapshots.compact()).isTrue();
        assertThat(leader.log.first.get()).isEqualTo(PINS - 4);
        untilInstalled();
        leader.state.apply(List.of(PinChange.put(pin(1))), PINS + 1000, true);
        assertThat(leader.snapshots.compact()).isTrue();
        assertThat(leader.log.first.get()).isEqualTo(PINS);
    }
}
