package io.holdfast.ipfs.http.internal;

import static io.holdfast.ipfs.http.internal.Connectors.eventually;
import static io.holdfast.ipfs.http.internal.Connectors.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Blocks that come faster than the daemon takes them. */
class BlockWriterTest {
    private final List<DagPb.Block> leaves = IntStream.range(0, 300).mapToObj(i -> DagPb.leaf("leaf " + i)).toList();
    private FakeIpfsDaemon daemon;
    private HttpIpfsConnector connector;
    private BlockWriter writer;

    @BeforeEach
    void open() {
        daemon = FakeIpfsDaemon.start();
        connector = Connectors.to(daemon.multiaddress());
        writer = new BlockWriter(connector::putAlone, connector::call, Duration.ofMinutes(1));
    }

    @AfterEach
    void close() {
        connector.stop();
        daemon.close();
    }

    private CompletableFuture<Void> put(Cid cid, byte[] data) {
        return writer.put(cid, ByteBuffer.wrap(data));
    }

    /** Puts all leaves and what is done meanwhile while the daemon is busy with the first two. */
    private List<CompletableFuture<Void>> putAll(Runnable meanwhile) {
        CountDownLatch busy = new CountDownLatch(1);
        for (int i = 0; i < 2; i++) {
            daemon.next("block/put", c -> {
                busy.await();
                c.answer(200, "{\"Key\":\"" + leaves.get(0).cid() + "\"}");
            });
        }
        List<CompletableFuture<Void>> puts = new ArrayList<>();
        puts.add(put(leaves.get(0).cid(), leaves.get(0).data()));
        puts.add(put(leaves.get(0).cid(), leaves.get(0).data()));
        eventually(() -> daemon.calls().size() == 2);
        leaves.subList(1, leaves.size()).forEach(l -> puts.add(put(l.cid(), l.data())));
        meanwhile.run();
        busy.countDown();
        return puts;
    }

    private long calls(String path) {
        return daemon.calls().stream().filter(c -> c.startsWith(path)).count();
    }

    @Test
    void leavesGoTogether() {
        putAll(() -> {}).forEach(Connectors::get);
        assertThat(leaves.subList(1, leaves.size())).allMatch(l -> daemon.repo().has(l.cid()));
        assertThat(calls("block/put")).isEqualTo(2);
        assertThat(calls("dag/import")).isEqualTo(3);
    }

    @Test
    void aBlockWithLinksGoesByItselfAtOnce() {
        DagPb.Block root = DagPb.node("root", List.of(new DagPb.Link("", leaves.get(0).cid())));
        List<CompletableFuture<Void>> puts = putAll(() -> get(put(root.cid(), root.data())));
        assertThat(daemon.calls().get(2)).startsWith("block/put").contains("cid-codec=dag-pb");
        puts.forEach(Connectors::get);
    }

    @Test
    void oneWrongBlockHarmsNoOther() {
        List<CompletableFuture<Void>> wrong = new ArrayList<>();
        putAll(() -> wrong.add(put(Cid.ofRaw(new byte[] {1}), new byte[] {2}))).forEach(Connectors::get);
        assertThatThrownBy(() -> get(wrong.get(0))).isInstanceOf(ClusterException.Invalid.class)
                .hasMessageContaining("not those of its CID");
        assertThat(leaves.subList(1, leaves.size())).allMatch(l -> daemon.repo().has(l.cid()));
    }

    @Test
    void aDaemonThatImportsNothingGetsEachByItself() {
        daemon.always("dag/import", c -> c.answer(403, "Kubo RPC Access Denied"));
        putAll(() -> {}).forEach(Connectors::get);
        assertThat(leaves.subList(1, leaves.size())).allMatch(l -> daemon.repo().has(l.cid()));
    }

    @Test
    void allFailWhenTheDaemonLeaves() {
        putAll(daemon::stop).forEach(p -> assertThatThrownBy(() -> get(p)).isInstanceOf(ClusterException.NotReady.class));
    }
}
