package io.holdfast.ipfs.http.internal;

import static io.holdfast.ipfs.http.internal.Connectors.eventually;
import static io.holdfast.ipfs.http.internal.Connectors.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Blocks of one upload on their way into the daemon. */
class UploadTest {
    private final List<DagPb.Block> leaves = IntStream.range(0, 300).mapToObj(i -> DagPb.leaf("leaf " + i)).toList();
    private final DagPb.Block root = DagPb.node("root", leaves.stream().map(l -> new DagPb.Link("", l.cid())).toList());
    private FakeIpfsDaemon daemon;
    private HttpIpfsConnector connector;

    @BeforeEach
    void open() {
        daemon = FakeIpfsDaemon.start();
        connector = Connectors.to(daemon.multiaddress());
    }

    @AfterEach
    void close() {
        connector.stop();
        daemon.close();
    }

    private long calls(String path) {
        return daemon.calls().stream().filter(c -> c.startsWith(path)).count();
    }

    /** The imports that carry blocks. The others only delay garbage collection. */
    private long imports() {
        return daemon.calls().stream().filter(c -> c.startsWith("dag/import") && c.contains("pin-roots=false")).count();
    }

    /** Puts these and the root, each from an array that is used for the next one when its block is taken. */
    private void upload(List<DagPb.Block> some) {
        try (BlockUpload upload = get(connector.upload())) {
            byte[] array = new byte[1 << 20];
            for (DagPb.Block b : some) {
                System.arraycopy(b.data(), 0, array, 0, b.data().length);
                get(upload.put(b.cid(), ByteBuffer.wrap(array, 0, b.data().length)));
                Arrays.fill(array, (byte) 1);
            }
            get(upload.put(root.cid(), ByteBuffer.wrap(root.data())));
            get(upload.end());
        }
    }

    @Test
    void manyBlocksGoInOneCallAndTheRootOnceMore() {
        upload(leaves);
        assertThat(leaves).allMatch(l -> daemon.repo().has(l.cid()));
        assertThat(daemon.repo().has(root.cid())).isTrue();
        // the first one asks whether that is allowed
        assertThat(imports()).isEqualTo(2);
        assertThat(calls("block/put")).isEqualTo(1);
        upload(leaves);
        assertThat(imports()).isEqualTo(3);
    }

    @Test
    void fewBlocksGoByThemselves() {
        upload(leaves.subList(0, 3));
        assertThat(leaves.subList(0, 3)).allMatch(l -> daemon.repo().has(l.cid()));
        assertThat(calls("block/put")).isEqualTo(4);
    }

    @Test
    void aDaemonThatImportsNothingGetsEachByItself() {
        daemon.always("dag/import", c -> c.answer(403, "Kubo RPC Access Denied"));
        upload(leaves);
        assertThat(leaves).allMatch(l -> daemon.repo().has(l.cid()));
        assertThat(calls("block/put")).isEqualTo(301);
    }

    @Test
    void theDaemonsReasonIsToldThoughItBreaksOff() {
        try (BlockUpload upload = get(connector.upload())) {
            daemon.interrupt("dag/import", c -> c.error("write /blocks/x: no space left on device"));
            assertThatThrownBy(() -> {
                // more than the system takes for a daemon that does not read
                byte[] much = new byte[1 << 20];
                for (int i = 0; i < 100; i++) {
                    much[i] = 1;
                    get(upload.put(Cid.ofRaw(much), ByteBuffer.wrap(much.clone())));
                }
                get(upload.end());
            }).isInstanceOf(ClusterException.NoSpace.class).hasMessageContaining("no space left on device");
        }
    }

    @Test
    void allFailWhenTheDaemonLeaves() {
        try (BlockUpload upload = get(connector.upload())) {
            // The daemon must read nothing, or all blocks could be sent before it stops.
            CompletableFuture<Void> stopped = new CompletableFuture<>();
            daemon.interrupt("dag/import", c -> stopped.join());
            List<CompletableFuture<?>> puts = new ArrayList<>();
            byte[] much = new byte[1 << 20];
            for (int i = 0; i < 50; i++) {
                puts.add(upload.put(Cid.ofRaw(much), ByteBuffer.wrap(much)));
            }
            eventually(() -> imports() == 2);
            daemon.stop();
            stopped.complete(null);
            assertThatThrownBy(() -> puts.forEach(Connectors::get)).isInstanceOf(ClusterException.NotReady.class);
            assertThatThrownBy(() -> get(upload.put(Cid.ofRaw(much), ByteBuffer.wrap(much)))).isInstanceOf(ClusterException.NotReady.class);
        }
    }

    @Test
    void anUploadThatIsGivenUpEndsItsCall() {
        BlockUpload upload = get(connector.upload());
        CompletableFuture<Void> ended = new CompletableFuture<>();
        daemon.interrupt("dag/import", c -> {
            try {
                c.hang();
            } finally {
                ended.complete(null);
            }
        });
        for (DagPb.Block b : leaves) {
            get(upload.put(b.cid(), ByteBuffer.wrap(b.data())));
        }
        assertThat(ended).isNotDone();
        upload.close();
        get(ended);
        assertThat(daemon.repo().has(leaves.get(0).cid())).isFalse();
    }
}
