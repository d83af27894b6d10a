package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.BulkStream;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ledger;
import io.holdfast.itest.Member;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three peers of a released version are upgraded one after the other, each over its data folder, while clients pin and unpin through all
 * of them. Each version is the leader for a while. The variable {@code HOLDFAST_RELEASED} names the folder with the releases.
 */
@EnabledIfEnvironmentVariable(named = UpgradeIT.RELEASED, matches = ".+",
        disabledReason = "itests/released/install builds the releases")
@ParameterizedClass
@ValueSource(strings = {"339055d", "fb189d5"})
class UpgradeIT {
    static final String RELEASED = "HOLDFAST_RELEASED";
    private static final Duration BOUND = Duration.ofMinutes(2);
    /** Few, so that the nodes get to start beside them. */
    private static final int TOGETHER = 2;
    private static final int KEPT = 100;

    private final FakeIpfsDaemon kubo = FakeIpfsDaemon.start();
    private final Ledger ledger = new Ledger(1, this::content);
    private final Distribution released;
    private final Distribution present = Distribution.get();
    private final List<Member> members = new ArrayList<>();
    private final Map<Member, List<BulkStream>> clients = new HashMap<>();

    UpgradeIT(String release) {
        released = Distribution.of(Path.of(System.getenv(RELEASED), release + ".tar.gz"));
    }

    private String content(String text) {
        DagPb.Block block = DagPb.leaf(text);
        kubo.repo().put(block);
        return block.cid().toString();
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        for (String name : List.of("a", "b", "c")) {
            members.add(new Member(folder.resolve(name)));
        }
        for (Member m : members) {
            m.found(members.stream().filter(other -> other != m).toList());
            m.set("HOLDFAST_USE_IPFS", "http");
            m.set("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress());
            m.use(released);
            m.launch();
        }
        members.forEach(Member::serving);
        members.forEach(this::connect);
    }

    @AfterEach
    void stop() {
        members.forEach(Member::close);
        kubo.close();
    }

    @Test
    void noAcknowledgedChangeIsLost() throws Exception {
        goOn();
        restart(members.get(0), present);
        isLedBy(released);
        goOn();
        restart(members.get(1), present);
        isLedBy(present);
        goOn();
        restart(members.get(2), present);
        goOn();

        for (Member m : members) {
            List<BulkStream> streams = disconnect(m);
            assertThat(streams).extracting(BulkStream::broken).as("requests to a peer that runs").containsOnlyNulls();
        }
        Set<String> pinset = eventually("all have the same pinset", BOUND, this::pinsets, s -> s.stream().distinct().count() == 1).get(0);
        assertThat(ledger.faults(pinset)).isEmpty();
    }

    /** Leaders of the other version are restarted until one of this version is elected. */
    private void isLedBy(Distribution version) throws InterruptedException {
        for (Member leader = leader(); leader.distribution() != version; leader = leader()) {
            restart(leader, leader.distribution());
        }
    }

    private Member leader() {
        String id =
                eventually("somebody leads", BOUND, () -> members.get(0).node().tryExec("leader"), r -> r.status() == 0).output().trim();
        return members.stream().filter(m -> m.id.equals(id)).findFirst().orElseThrow(() -> new AssertionError("who is " + id));
    }

    /** Stops it in the middle of its clients' requests. */
    private void restart(Member m, Distribution next) throws InterruptedException {
        m.node().stop();
        disconnect(m);
        m.use(next);
        m.start();
        connect(m);
    }

    private void connect(Member m) {
        String rest = m.node().rest();
        clients.put(m, List.of(new BulkStream(rest, "POST", TOGETHER, ledger.pins()),
                new BulkStream(rest, "DELETE", TOGETHER, ledger.removals(KEPT))));
    }

    private List<BulkStream> disconnect(Member m) throws InterruptedException {
        List<BulkStream> streams = clients.remove(m);
        for (BulkStream s : streams) {
            s.close();
        }
        return streams;
    }

    /** Waits until more pins and removals through each peer have succeeded. */
    private void goOn() {
        for (List<BulkStream> streams : clients.values()) {
            for (BulkStream s : streams) {
                long enough = s.done() + 10;
                eventually(enough + " lines are done", BOUND, () -> s, now -> now.done() >= enough || now.broken() != null);
                assertThat(s.broken()).isNull();
            }
        }
    }

    private List<Set<String>> pinsets() throws Exception {
        List<Set<String>> sets = new ArrayList<>();
        for (Member m : members) {
            sets.add(Ledger.cids(m.node().get("/allocations").body()));
        }
        return sets;
    }
}
