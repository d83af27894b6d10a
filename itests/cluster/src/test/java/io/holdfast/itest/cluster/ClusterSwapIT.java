package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Load;
import io.holdfast.itest.Member;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A peer alone becomes a cluster of three while clients write to it; then parts of one are swapped while all three serve, and the leader is stopped
 * while the others do. No request fails.
 */
class ClusterSwapIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Pattern CID = Pattern.compile("\"cid\":\"([a-z0-9A-Z]+)\"");
    private static final int CLIENTS = 4;
    /** Whether this is one of the long runs. */
    private static final boolean LONG = Integer.getInteger("holdfast.swaps", 0) > 0;

    private Member a;
    private Member b;
    private Member c;
    private FakeIpfsDaemon kubo;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        kubo = FakeIpfsDaemon.start();
        a = new Member(folder.resolve("a"));
        b = new Member(folder.resolve("b"));
        c = new Member(folder.resolve("c"));
        a.local();
        for (Member m : List.of(a, b, c)) {
            m.set("HOLDFAST_USE_IPFS", "embedded");
            m.set("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress());
        }
    }

    @AfterEach
    void stop() {
        Stream.of(a, b, c).forEach(Member::close);
        kubo.close();
        Stream.of(a, b, c).filter(m -> m.node() != null).forEach(m -> assertThat(m.node().log()).as("traces in the log").noneMatch(l -> l.contains("\tat ")));
    }

    @Test
    void noRequestFails() throws Exception {
        a.start();
        Load first = new Load(a.node().rest(), CLIENTS);
        try (first; Shell shell = new Shell(a.data)) {
            some(first);
            shell.run("use consensus raft");
            eventually("it leads itself", BOUND, () -> shell.run("leader").trim(), a.id::equals);
            some(first);
            b.start("--bootstrap", a.address());
            c.start("--bootstrap", a.address());
            Stream.of(a, b, c).forEach(m -> m.sees(a, b, c));
            some(first);
        }
        assertThat(first.failures).isEmpty();
        List<Load> loads = List.of(new Load(a.node().rest(), CLIENTS), new Load(b.node().rest(), CLIENTS), new Load(c.node().rest(), CLIENTS));
        try {
            swap(a, loads);
            if (LONG) {
                // one that follows
                swap(b, loads);
            }
            loads.get(0).close();
            handOver(loads.subList(1, 3));
        } finally {
            for (Load l : loads) {
                l.close();
            }
        }
        Set<String> pinned = new HashSet<>(first.pinned);
        for (Load l : loads) {
            assertThat(l.failures).as("failed requests of %d", l.requests.get()).isEmpty();
            pinned.addAll(l.pinned);
        }
        for (Member m : List.of(a, b, c)) {
            eventually("lost or left over on " + m.data.getFileName(), BOUND, () -> difference(pinned, pinset(m.node())), Set::isEmpty);
        }
    }

    private static void swap(Member m, List<Load> loads) throws Exception {
        try (Shell shell = new Shell(m.data)) {
            for (String use : List.of("tracker map", "tracker stateless", "tracker", "ipfs http", "ipfs", "state mvstore", "state")) {
                shell.run("use " + use);
                for (Load l : loads) {
                    some(l);
                }
            }
        }
    }

    private void handOver(List<Load> loads) throws IOException {
        assertThat(a.node().exec("holdfast:leader").trim()).isEqualTo(a.id);
        assertThat(a.node().stop()).isZero();
        assertThat(a.node().log()).as("given up after a while").noneMatch(l -> l.contains("has not ended") || l.contains("did not end in time"));
        loads.forEach(ClusterSwapIT::some);
        // what was chosen on the console ends with the node
        a.found(List.of());
        a.start();
    }

    private static void some(Load load) {
        long before = load.requests.get();
        eventually("more requests", BOUND, () -> load.requests.get() > before + 50);
    }

    private static Set<String> difference(Set<String> expected, Set<String> found) {
        Set<String> both = new HashSet<>(expected);
        both.retainAll(found);
        return Stream.of(expected, found).flatMap(Set::stream).filter(c -> !both.contains(c)).map(c -> (found.contains(c) ? "left over " : "lost ") + c)
                .collect(Collectors.toSet());
    }

    private static Set<String> pinset(RunningNode node) throws IOException, InterruptedException {
        return node.get("/allocations").body().lines().map(l -> {
            Matcher m = CID.matcher(l);
            return m.find() ? m.group(1) : "";
        }).collect(Collectors.toSet());
    }
}
