package io.holdfast.ipfs.http.internal.supply;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockReceiver;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.testkit.exchange.FakeExchange;
import io.holdfast.testkit.ipfs.DagPb;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** The blocks of a daemon, or of the other members. */
final class FakeStore implements DaemonStore, BlockExchange {
    final Map<Cid, byte[]> blocks = new ConcurrentHashMap<>();
    /** What was asked for, in the order it came. */
    final List<Cid> asked = new CopyOnWriteArrayList<>();
    /** While set, members do not answer. */
    volatile boolean silent;
    final List<CompletableFuture<ByteBuffer>> waiting = new CopyOnWriteArrayList<>();
    volatile Collection<PeerId> first = List.of();
    private volatile ClusterException refusal;

    Cid put(DagPb.Block block) {
        blocks.put(block.cid(), block.data());
        return block.cid();
    }

    /** It takes no blocks, for this reason. */
    void refuse(ClusterException reason) {
        refusal = reason;
    }

    @Override
    public CompletableFuture<ByteBuffer> get(Cid cid) {
        asked.add(cid);
        byte[] block = blocks.get(cid);
        return block == null ? CompletableFuture.failedFuture(new ClusterException.NotFound("no block " + cid))
                : CompletableFuture.completedFuture(ByteBuffer.wrap(block));
    }

    @Override
    public CompletableFuture<?> stat(Cid cid) {
        return get(cid);
    }

    @Override
    public CompletableFuture<Void> put(Cid cid, ByteBuffer block) {
        if (refusal != null) {
            return CompletableFuture.failedFuture(refusal);
        }
        blocks.put(cid, block.array());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public BlockSession open(Collection<PeerId> holders, BlockReceiver receiver) {
        first = holders;
        return new FakeExchange(this::give).open(holders, receiver);
    }

    private CompletableFuture<ByteBuffer> give(Cid cid) {
        if (silent) {
            asked.add(cid);
            waiting.add(new CompletableFuture<>());
            return waiting.get(waiting.size() - 1);
        }
        return get(cid);
    }

    @Override
    public void arrived(Cid cid) {
        // nobody waits
    }
}
