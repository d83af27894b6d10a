package io.holdfast.spi.copy;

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
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.PinProgress;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.ReferenceUpload;
import io.holdfast.spi.ipfs.RepoCapacity;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The connector that the node's part hands out. Pins and unpins pass the {@link CopyKeeper}, and wait while there is none. A damaged copy
 * reads as not pinned, so each tracker reports it and pins it again, which repairs it.
 */
@NullMarked
public final class GuardedConnector implements IpfsConnector, MetricSource {

    private final IpfsConnector daemon;
    private final Part<CopyKeeper> keeper;
    private final Supplier<Optional<BlockSource>> oldStores;
    private volatile boolean isRetired;

    public GuardedConnector(IpfsConnector daemon, Part<CopyKeeper> keeper) {
        this(daemon, keeper, Optional::empty);
    }

    /** A connector that also reads blocks from the stores of earlier connectors, while their content is being copied. */
    public GuardedConnector(IpfsConnector daemon, Part<CopyKeeper> keeper, Supplier<Optional<BlockSource>> oldStores) {
        this.daemon = daemon;
        this.keeper = keeper;
        this.oldStores = oldStores;
    }

    /** Records that a swap no longer waits for the calls inside this connector. Only the node's part calls it. */
    public void retire() {
        isRetired = true;
    }

    /** Whether content that is pinned on this connector now may be too late for the transfer to the next one. */
    public static boolean isRetired(IpfsConnector connector) {
        return connector instanceof GuardedConnector guarded && guarded.isRetired;
    }

    /** Whether some of this peer's content may still be only in the store of an earlier connector. */
    public static boolean hasOldStores(IpfsConnector connector) {
        return connector instanceof GuardedConnector guarded && guarded.oldStores.get().isPresent();
    }

    /** The connector behind the guard, or the argument itself if it has no guard. Its {@code unpin} can destroy the last copy. */
    public static IpfsConnector unguarded(IpfsConnector connector) {
        return connector instanceof GuardedConnector guarded ? guarded.daemon : connector;
    }

    @Override
    public CompletableFuture<Void> pin(Pin pin, LongConsumer progress) {
        return withGuard(guard -> guard.pin(daemon, pin, progress));
    }

    /** Cancelling does not abort the unpin, because its outcome would be unknown. A swap of the keeper waits for it. */
    @Override
    public CompletableFuture<Void> unpin(Cid cid) {
        return keeper.call(k -> k.guard().unpin(daemon, cid)).toCompletableFuture().copy();
    }

    @Override
    public CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode) {
        return withGuard(
                guard -> guard.isDamaged(cid) ? CompletableFuture.completedFuture(IpfsPinStatus.UNPINNED) : daemon.pinStatus(cid, mode));
    }

    @Override
    public Feed<IpfsPin> pins(Set<PinMode> modes) {
        return Feeds.later(withGuard(
                guard -> CompletableFuture.completedFuture(Feeds.map(daemon.pins(modes), pin -> guard.isDamaged(pin.cid()) ? null : pin))));
    }

    /** Holds the keeper only while the call begins, because a pin can take hours. */
    private <R> CompletableFuture<R> withGuard(Function<ConnectorGuard, CompletableFuture<R>> call) {
        CompletableFuture<R> result = new CompletableFuture<>();
        keeper.call(k -> {
            if (!result.isDone()) {
                follow(call.apply(k.guard()), result);
            }
            return CompletableFuture.completedFuture(null);
        }).exceptionally(result::completeExceptionally);
        return result;
    }

    static <R> void follow(CompletableFuture<R> call, CompletableFuture<R> result) {
        call.thenAccept(result::complete).exceptionally(e -> {
            result.completeExceptionally(e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
            return null;
        });
        result.exceptionally(e -> {
            call.cancel(true);
            return null;
        });
    }

    @Override
    public void collect(MetricSink sink) {
        if (daemon instanceof MetricSource source) {
            source.collect(sink);
        }
    }

    @Override
    public CompletableFuture<IpfsId> id() {
        return daemon.id();
    }

    @Override
    public CompletableFuture<String> version() {
        return daemon.version();
    }

    @Override
    public CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress) {
        return daemon.pinStored(pin, progress);
    }

    @Override
    public CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        return daemon.verify(pin, pace);
    }

    @Override
    public CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        return daemon.repair(pin, progress);
    }

    @Override
    public List<PinProgress> pinsUnderWay() {
        return daemon.pinsUnderWay();
    }

    @Override
    public Duration pinTimeout() {
        return daemon.pinTimeout();
    }

    @Override
    public boolean isOrdered() {
        return daemon.isOrdered();
    }

    @Override
    public CompletableFuture<RepoStat> repoStat() {
        return daemon.repoStat();
    }

    @Override
    public CompletableFuture<RepoCapacity> capacity() {
        return daemon.capacity();
    }

    @Override
    public Feed<RepoGc> repoGc() {
        return daemon.repoGc();
    }

    @Override
    public CompletableFuture<List<PeerId>> swarmPeers() {
        return daemon.swarmPeers();
    }

    @Override
    public Duration connectSwarmsDelay() {
        return daemon.connectSwarmsDelay();
    }

    @Override
    public CompletableFuture<Void> swarmConnect(Multiaddr address) {
        return daemon.swarmConnect(address);
    }

    @Override
    public CompletableFuture<Cid> resolve(String path) {
        return daemon.resolve(path);
    }

    @Override
    public CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data) {
        return daemon.putBlock(cid, data);
    }

    @Override
    public CompletableFuture<BlockUpload> upload() {
        return daemon.upload();
    }

    @Override
    public CompletableFuture<ReferenceUpload> uploadByReference(String chunker) {
        return daemon.uploadByReference(chunker);
    }

    @Override
    public CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        return checked(cid, read(cid, daemon::getBlock));
    }

    @Override
    public CompletableFuture<ByteBuffer> getLocalBlock(Cid cid) {
        return checked(cid, read(cid, daemon::getLocalBlock));
    }

    private CompletableFuture<ByteBuffer> read(Cid cid, Function<Cid, CompletableFuture<ByteBuffer>> fromDaemon) {
        return oldStores.get().map(old -> OldStoreRead.of(cid, daemon, old, fromDaemon)).orElseGet(() -> fromDaemon.apply(cid));
    }

    @Override
    public boolean checksBlocks() {
        return true;
    }

    private CompletableFuture<ByteBuffer> checked(Cid cid, CompletableFuture<ByteBuffer> read) {
        if (daemon.checksBlocks()) {
            return read;
        }
        CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        follow(read.thenApply(block -> {
            if (cid.multihash().verify(block) == Multihash.Verdict.DIFFERS) {
                throw new ClusterException.NotFound("block not found: " + cid + ": its bytes do not match its hash");
            }
            return block;
        }), result);
        result.whenComplete((block, e) -> read.cancel(true));
        return result;
    }
}
