package io.holdfast.transfer.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsId;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.RepoGc;
import io.holdfast.model.RepoStat;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.ipfs.DagPb.Block;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** A daemon that behaves like kubo: it keys blocks by hash, returns rotten bytes unchecked, and collects every unpinned block. */
public final class MemoryDaemon implements IpfsConnector {
    public final Map<Multihash, byte[]> blocks = new ConcurrentHashMap<>();
    public final Map<Cid, Integer> pins = new ConcurrentHashMap<>();
    public final AtomicInteger puts = new AtomicInteger();
    public volatile PeerId id = TestNode.generate(Path.of("."), null).id();
    public volatile boolean isAway;
    /** Run before each write and each read of a block. They may throw a ClusterException. */
    public volatile Consumer<Cid> onPut = cid -> {};
    public volatile Consumer<Cid> onRead = cid -> {};

    public void store(List<Block> content) {
        content.forEach(block -> blocks.put(block.cid().multihash(), block.data().clone()));
    }

    public void rot(Cid cid) {
        blocks.get(cid.multihash())[0] ^= 1;
    }

    public synchronized void collectGarbage() {
        Set<Multihash> live = new HashSet<>();
        pins.forEach((cid, depth) -> isWhole(cid, depth, live));
        blocks.keySet().retainAll(live);
    }

    public boolean holds(Pin pin) {
        return pins.containsKey(pin.cid()) && isWhole(pin.cid(), pin.maxDepth(), new HashSet<>());
    }

    private boolean isWhole(Cid cid, int depth, Set<Multihash> reached) {
        reached.add(cid.multihash());
        byte[] data = cid.multihash().code() == Multihash.IDENTITY ? cid.multihash().digest() : blocks.get(cid.multihash());
        if (data == null || cid.multihash().verify(data) != Multihash.Verdict.MATCHES) {
            return false;
        }
        return depth == 0
                || UnixFs.links(cid, ByteBuffer.wrap(data)).stream().filter(link -> !isWhole(link, depth - 1, reached)).toList().isEmpty();
    }

    private <T> CompletableFuture<T> answer(Supplier<T> work) {
        try {
            if (isAway) {
                throw new ClusterException.NotReady("IPFS is away", Duration.ZERO);
            }
            return CompletableFuture.completedFuture(work.get());
        } catch (ClusterException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<IpfsId> id() {
        return answer(() -> new IpfsId(id, List.of(), ""));
    }

    @Override
    public synchronized CompletableFuture<Void> pin(Pin pin, LongConsumer progress) {
        return answer(() -> {
            if (!isWhole(pin.cid(), pin.maxDepth(), new HashSet<>())) {
                throw new ClusterException.NotFound("a block of " + pin.cid() + " is missing");
            }
            pins.put(pin.cid(), pin.maxDepth());
            return null;
        });
    }

    @Override
    public CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        return answer(() -> holds(pin) ? Verification.intact(0) : Verification.damaged(0, "a block is bad"));
    }

    @Override
    public CompletableFuture<Void> unpin(Cid cid) {
        return answer(() -> pins.remove(cid)).thenApply(depth -> null);
    }

    @Override
    public CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode) {
        return answer(() -> !pins.containsKey(cid) || PinMode.ofDepth(pins.get(cid)) != mode ? IpfsPinStatus.UNPINNED
                : mode == PinMode.DIRECT ? IpfsPinStatus.DIRECT : IpfsPinStatus.RECURSIVE);
    }

    @Override
    public CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data) {
        return answer(() -> {
            onPut.accept(cid);
            byte[] copy = new byte[data.remaining()];
            data.duplicate().get(copy);
            blocks.put(cid.multihash(), copy);
            puts.incrementAndGet();
            return null;
        });
    }

    @Override
    public CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        return answer(() -> {
            onRead.accept(cid);
            byte[] data = blocks.get(cid.multihash());
            if (data == null) {
                throw new ClusterException.NotFound("no such block");
            }
            return ByteBuffer.wrap(data).asReadOnlyBuffer();
        });
    }

    @Override
    public Duration pinTimeout() {
        return Duration.ofMinutes(1);
    }

    @Override
    public boolean isOrdered() {
        return false;
    }

    @Override
    public CompletableFuture<String> version() {
        throw unused();
    }

    @Override
    public Feed<IpfsPin> pins(Set<PinMode> modes) {
        return Feeds.of(pins.entrySet().stream().filter(pin -> modes.contains(PinMode.ofDepth(pin.getValue())))
                .map(pin -> new IpfsPin(pin.getKey(), pin.getValue() == 0 ? IpfsPinStatus.DIRECT : IpfsPinStatus.RECURSIVE)).toList());
    }

    @Override
    public CompletableFuture<RepoStat> repoStat() {
        throw unused();
    }

    @Override
    public Feed<RepoGc> repoGc() {
        throw unused();
    }

    @Override
    public CompletableFuture<List<PeerId>> swarmPeers() {
        throw unused();
    }

    @Override
    public CompletableFuture<Void> swarmConnect(Multiaddr address) {
        throw unused();
    }

    @Override
    public CompletableFuture<Cid> resolve(String path) {
        throw unused();
    }

    private static AssertionError unused() {
        return new AssertionError("a transfer must not need this call");
    }
}
