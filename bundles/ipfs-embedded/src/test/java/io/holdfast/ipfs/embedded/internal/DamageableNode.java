package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.RepoGc;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.exchange.FakeExchange;
import io.holdfast.testkit.ipfs.BlockFaults;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** An embedded node whose files a test can damage. One other member has the blocks that were offered. */
final class DamageableNode implements BlockFaults, AutoCloseable {
    /** The bytes of a record before its block, with SHA-256. */
    static final int RECORD_HEAD = 44;

    final Path folder;
    final UnsyncedWrites index;
    EmbeddedIpfsConnector ipfs;
    private final Stores stores;
    private final EmbeddedSettings settings;
    private final Map<Cid, byte[]> elsewhere = new ConcurrentHashMap<>();

    DamageableNode(Path data, EmbeddedSettings settings) throws IOException {
        this.folder = data.resolve("blocks/segments");
        this.stores = new Stores(data);
        this.index = new UnsyncedWrites(stores.stores());
        this.settings = settings;
        restart();
    }

    void restart() throws IOException {
        restart(Clock.systemUTC());
    }

    void restart(Clock clock) throws IOException {
        if (ipfs != null) {
            ipfs.stop();
        }
        ipfs = new EmbeddedIpfsConnector(stores.node, index, settings, clock);
        ipfs.addExchange(new FakeExchange(cid -> elsewhere.containsKey(cid)
                ? CompletableFuture.completedFuture(ByteBuffer.wrap(elsewhere.get(cid)))
                : CompletableFuture.failedFuture(new ClusterException.NotFound("no member has this content"))));
        ipfs.start();
    }

    Dags.Dag add(Dags.Dag dag) {
        dag.putInto(ipfs);
        ipfs.pinStored(Dags.recursive(dag.root()), n -> {}).join();
        return dag;
    }

    Verification.Result verify(Dags.Dag dag) {
        return ipfs.verify(Dags.recursive(dag.root()), ReadPace.UNLIMITED).join().result();
    }

    List<RepoGc> collect() {
        return Feeds.toList(ipfs.repoGc()).toCompletableFuture().join();
    }

    /** The blocks of this DAG that the node cannot read. */
    List<Cid> unreadable(Dags.Dag dag) {
        return dag.blocks().keySet().stream().filter(cid -> ipfs.getLocalBlock(cid)
                .handle((block, e) -> !ByteBuffer.wrap(dag.blocks().get(cid)).equals(block)).join()).toList();
    }

    /** Null if the index on disk lacks the block. */
    Location indexed(Cid cid) {
        try {
            byte[] value = index.opened().get(Keys.block(cid.multihash()));
            return value == null ? null : Location.ofBytes(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Location locate(Cid cid) {
        // a pin writes all waiting index entries
        Cid empty = Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, new byte[0]));
        ipfs.pin(Dags.direct(empty), n -> {}).thenCompose(pinned -> ipfs.unpin(empty)).join();
        return indexed(cid);
    }

    Path file(int id) {
        return BlockSegment.path(folder, id);
    }

    static void flip(Path file, long at, int bits) {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int old = bytes.read();
            bytes.seek(at);
            bytes.write(old ^ bits);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void alter(Cid cid) {
        Location at = locate(cid);
        flip(file(at.segment()), at.end() - 1, 1);
    }

    @Override
    public void delete(Cid cid) {
        alter(cid);
        try {
            index.opened().write(new WriteBatch().delete(Keys.block(cid.multihash())), true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void offerElsewhere(Cid cid, byte[] data) {
        elsewhere.put(cid, data);
    }

    @Override
    public void close() {
        ipfs.stop();
        stores.close();
    }
}
