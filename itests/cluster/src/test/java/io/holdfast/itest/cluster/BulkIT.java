package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.BulkStream;
import io.holdfast.itest.Ledger;
import io.holdfast.itest.Member;
import io.holdfast.itest.Shell;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lines that are pinned and unpinned through the leader and through a follower, while parts of both are swapped and the leader dies: each is
 * answered, and what was answered as done is so on all peers.
 */
class BulkIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final int TOGETHER = 100;
    private static final int KEPT = 1000;
    /** Whether this is one of the long runs. */
    private static final boolean LONG = Integer.getInteger("holdfast.swaps", 0) > 0;

    private final FakeIpfsDaemon kubo = FakeIpfsDaemon.start();
    private final Ledger ledger = new Ledger(1, this::content);
    private final List<BulkStream> streams = new ArrayList<>();
    private Member a;
    private Member b;
    private Member c;

    private String content(String text) {
        DagPb.Block block = DagPb.leaf(text);
        kubo.repo().put(block);
        return block.cid().toString();
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        a = new Member(folder.resolve("a"));
        b = new Member(folder.resolve("b"));
        c = new Member(folder.resolve("c"));
        a.found(List.of(b, c));
        b.found(List.of(a, c));
        c.found(List.of(a, b));
        for (Member m : List.of(a, b, c)) {
            m.set("HOLDFAST_USE_IPFS", "http");
            m.set("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress());
            m.launch();
        }
        Stream.of(a, b, c).forEach(Member::serving);
        Stream.of(a, b, c).forEach(m -> m.sees(a, b, c));
    }

    @AfterEach
    void stop() {
        Stream.of(a, b, c).forEach(Member::close);
        kubo.close();
    }

    @Test
    void noAcknowledgedLineIsLost() throws Exception {
        String id = eventually("somebody leads", BOUND, () -> a.node().tryExec("leader"), r -> r.status() == 0).output().trim();
        Member leader = Stream.of(a, b, c).filter(m -> m.id.equals(id)).findFirst().orElseThrow(() -> new AssertionError("who is " + id));
        Member follower = leader == a ? b : a;
        BulkStream toTheLeader = open(leader, "POST", ledger.pins());
        BulkStream toAFollower = open(follower, "POST", ledger.pins());
        BulkStream removals = open(follower, "DELETE", ledger.removals(KEPT));
        goOn(toTheLeader, toAFollower, removals);
        swap(leader);
        if (LONG) {
            swap(follower);
        }
        leader.node().kill9();
        goOn(toAFollower, removals);
        leader.start();
        // while it is behind the others it may not be able to tell that a line is done
        BulkStream toTheOneThatIsBack = open(leader, "POST", ledger.pins());
        goOn(toAFollower, removals);
        eventually("lines are answered", BOUND, () -> toTheOneThatIsBack, s -> s.done() + s.refused().size() > 0);
        for (BulkStream s : streams) {
            s.close();
        }
        assertThat(streams.stream().filter(s -> s != toTheLeader).map(BulkStream::broken)).as("requests to those that live").containsOnlyNulls();
        Set<String> pinset = eventually("all have the same pinset", BOUND, this::pinsets, s -> s.stream().distinct().count() == 1).get(0);
        assertThat(ledger.faults(pinset)).isEmpty();
        System.out.printf("%d lines done, %d refused%n", streams.stream().mapToLong(BulkStream::done).sum(),
                streams.stream().mapToInt(s -> s.refused().size()).sum());
    }

    private BulkStream open(Member to, String method, BulkStream.Source source) {
        BulkStream stream = new BulkStream(to.node().rest(), method, TOGETHER, source);
        streams.add(stream);
        return stream;
    }

    private void swap(Member m) throws IOException {
        try (Shell shell = new Shell(m.data)) {
            for (String use : List.of("tracker map", "tracker", "ipfs embedded", "ipfs http", "state mvstore", "state rocksdb")) {
                shell.run("use " + use);
                goOn(streams.toArray(BulkStream[]::new));
            }
        }
    }

    /** Waits until each has some more lines done. */
    private static void goOn(BulkStream... streams) {
        for (BulkStream s : streams) {
            long before = s.done();
            eventually("more lines are done than " + before, BOUND, () -> s, now -> now.done() > before + TOGETHER || now.broken() != null);
            assertThat(s.broken()).isNull();
        }
    }

    private List<Set<String>> pinsets() throws Exception {
        List<Set<String>> sets = new ArrayList<>();
        for (Member m : List.of(a, b, c)) {
            sets.add(Ledger.cids(m.node().get("/allocations").body()));
        }
        return sets;
    }
}
