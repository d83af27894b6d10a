package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsId;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.RepoGc;
import io.holdfast.model.RepoStat;
import io.holdfast.model.SteadyClock;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.IpfsCounts;
import io.holdfast.spi.ipfs.PinProgress;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.stream.Feed;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.UnixFs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An IPFS node inside this process. What a pin lacks comes from the other members of the cluster; it has no network of its own besides.
 * Blocks and pins live in {@code <data>/blocks}.
 */
@Component(service = IpfsConnector.class, immediate = false, configurationPid = EmbeddedConfig.PID,
        configurationPolicy = ConfigurationPolicy.OPTIONAL,
        property = {Parts.VARIANT + "=embedded", Parts.RESOURCE + "=blocks", "service.ranking:Integer=100"})
public final class EmbeddedIpfsConnector implements IpfsConnector, MetricSource {
    static final String VERSION = "holdfast-embedded/0.2.0";
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedIpfsConnector.class);
    /** Bytes of blocks that may wait for the disk. */
    private static final long MAX_WAITING = 64L << 20;

    private final Node node;
    private final OrderedStores stores;
    private final EmbeddedSettings settings;
    private final Clock clock;
    private final Set<PinJob> jobs = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Verification>> verifications = ConcurrentHashMap.newKeySet();
    private final OpenUploads uploads;
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicBoolean syncing = new AtomicBoolean();
    private final IpfsCounts counts = new IpfsCounts();
    private volatile BlockExchange exchange;
    private Work work;
    private OrderedStore index;
    private BlockStore blocks;
    private PinTable pins;

    @Activate
    public EmbeddedIpfsConnector(@Reference Node node, @Reference OrderedStores stores, EmbeddedConfig config) {
        this(node, stores, EmbeddedSettings.of(config), new SteadyClock());
    }

    EmbeddedIpfsConnector(Node node, OrderedStores stores, EmbeddedSettings settings, Clock clock) {
        this.node = node;
        this.stores = stores;
        this.settings = settings;
        this.clock = clock;
        this.uploads = new OpenUploads(clock);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addExchange(BlockExchange added) {
        exchange = added;
    }

    // the next one may have come before this one goes
    void removeExchange(BlockExchange removed) {
        if (exchange == removed) {
            exchange = null;
        }
    }

    @Activate
    void start() throws IOException {
        index = IndexRecovery.open(stores);
        try {
            Path folder = node.data().resolve("blocks").resolve("segments");
            blocks = new BlockStore(folder, index, settings, clock);
        } catch (IOException | RuntimeException e) {
            index.close();
            throw e;
        }
        work = new Work("holdfast-ipfs-embedded");
        try {
            pins = new PinTable(blocks, work, counts::changed);
        } catch (IOException | RuntimeException e) {
            stop();
            throw e;
        }
    }

    @Deactivate
    void stop() {
        if (work == null || work.stopping()) {
            return;
        }
        work.stop();
        // one that waits for its pace is in no queue
        verifications.forEach(waiting -> waiting.completeExceptionally(Work.ended()));
        try (OrderedStore closedLast = index) {
            blocks.close();
        } catch (IOException e) {
            LOG.error("the block store did not close cleanly; the next start reads again what is missing", e);
        }
    }

    @Override
    public CompletableFuture<IpfsId> id() {
        return CompletableFuture.completedFuture(new IpfsId(node.id(), List.of(), ""));
    }

    @Override
    public CompletableFuture<String> version() {
        return CompletableFuture.completedFuture(VERSION);
    }

    @Override
    public CompletableFuture<Void> pin(Pin pin, LongConsumer progress) {
        return pin(pin, PinJob.Mode.PIN, progress);
    }

    @Override
    public CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress) {
        return pin(pin, PinJob.Mode.STORED, progress);
    }

    @Override
    public CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        return pin(pin, PinJob.Mode.REPAIR, progress);
    }

    private CompletableFuture<Void> pin(Pin pin, PinJob.Mode mode, LongConsumer progress) {
        List<PeerId> holders = pin.allocations() == null ? List.of() : pin.allocations();
        PinJob job = new PinJob(blocks, pins, work,
                (wakeUp, failed) -> new FetchWindow(() -> exchange, this::store, holders, wakeUp, failed), pin, mode, progress);
        jobs.add(job);
        CompletableFuture<Void> result = job.begin();
        result.whenComplete((ok, e) -> jobs.remove(job));
        return counts.pinRequest(result);
    }

    @Override
    public CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        CompletableFuture<Verification> result = new VerifyJob(blocks, pins, work, pin).begin(pace);
        verifications.add(result);
        result.whenComplete((verification, e) -> verifications.remove(result));
        return result;
    }

    @Override
    public List<PinProgress> pinsUnderWay() {
        return jobs.stream().map(PinJob::progress).toList();
    }

    @Override
    public Duration pinTimeout() {
        return settings.pinTimeout();
    }

    @Override
    public CompletableFuture<Void> unpin(Cid cid) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        pins.unpin(cid, result);
        return result;
    }

    @Override
    public CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode) {
        return work.call(() -> {
            PinTable.Kind kind = pins.kind(cid);
            return kind.is(mode) ? kind.status() : IpfsPinStatus.UNPINNED;
        });
    }

    @Override
    public Feed<IpfsPin> pins(Set<PinMode> modes) {
        return counts.list(pins.list(modes), modes);
    }

    @Override
    public boolean isOrdered() {
        return true;
    }

    @Override
    public CompletableFuture<RepoStat> repoStat() {
        return CompletableFuture.completedFuture(new RepoStat(blocks.used(), settings.storageMax()));
    }

    @Override
    public Feed<RepoGc> repoGc() {
        return new GarbageCollection(blocks, pins, work, this::underWay, uploads, clock, settings.gcGrace());
    }

    private Collection<Cid> underWay() {
        return jobs.stream().map(PinJob::root).toList();
    }

    @Override
    public CompletableFuture<List<PeerId>> swarmPeers() {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public CompletableFuture<Void> swarmConnect(Multiaddr address) {
        return CompletableFuture.failedFuture(new ClusterException.Refused(
                "the embedded IPFS node has no network yet: it cannot connect to " + address));
    }

    @Override
    public CompletableFuture<Cid> resolve(String path) {
        String rest = path.startsWith("/ipfs/") ? path.substring("/ipfs/".length()) : path;
        if (rest.startsWith("/")) {
            return CompletableFuture.failedFuture(new ClusterException.Refused("the embedded IPFS node resolves /ipfs paths only, found '"
                    + path + "'"));
        }
        int end = rest.indexOf('/');
        CompletableFuture<Cid> result = new CompletableFuture<>();
        try {
            Cid root = Cid.parse(end < 0 ? rest : rest.substring(0, end));
            BlockSource source = cid -> endingWith(result, getBlock(cid));
            UnixFs.lookup(source, root, end < 0 ? "" : rest.substring(end)).whenComplete((found, e) -> {
                if (e == null) {
                    result.complete(found);
                } else {
                    result.completeExceptionally(unresolved(path, e));
                }
            });
        } catch (IllegalArgumentException e) {
            result.completeExceptionally(unresolved(path, e));
        }
        return result;
    }

    private static RuntimeException unresolved(String path, Throwable e) {
        Throwable cause = e.getCause() != null && e instanceof java.util.concurrent.CompletionException ? e.getCause() : e;
        if (cause instanceof UnixFs.NoSuchPathException) {
            return new ClusterException.NotFound("cannot resolve '" + path + "': " + cause.getMessage());
        }
        return cause instanceof IllegalArgumentException
                ? new ClusterException.Invalid("cannot resolve '" + path + "': " + cause.getMessage()) : Work.failure(cause);
    }

    @Override
    public CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data) {
        return put(cid, data, true);
    }

    @Override
    public CompletableFuture<BlockUpload> upload() {
        return CompletableFuture.completedFuture(uploads.open((cid, data) -> put(cid, data, false)));
    }

    private CompletableFuture<Void> put(Cid cid, ByteBuffer data, boolean isForeign) {
        ByteBuffer bytes = data.duplicate();
        int size = bytes.remaining();
        if (waitingBytes.addAndGet(size) > MAX_WAITING + size) {
            waitingBytes.addAndGet(-size);
            return CompletableFuture.failedFuture(new ClusterException.NotReady("the embedded IPFS node is busy: " + MAX_WAITING
                    + " bytes of blocks wait for the disk", Duration.ofSeconds(1)));
        }
        CompletableFuture<Void> result = isForeign ? store(cid, bytes) : stored(bytes, () -> blocks.putChecked(cid, bytes));
        result.whenComplete((ok, e) -> waitingBytes.addAndGet(-size));
        return result;
    }

    private CompletableFuture<Void> store(Cid cid, ByteBuffer data) {
        return stored(data, () -> blocks.put(cid, data));
    }

    private CompletableFuture<Void> stored(ByteBuffer data, Work.Step put) {
        return counts.put(work.call(() -> {
            put.run();
            syncSoon();
            return null;
        }), data.remaining());
    }

    @Override
    public void collect(MetricSink sink) {
        counts.collect(sink);
        sink.gauge("holdfast_blocks_bytes", "Bytes that the blocks of the embedded IPFS node take.", blocks.used());
    }

    // keeps what a restart has to read again, and what waits in memory, small
    private void syncSoon() {
        if (blocks.wantsSync() && syncing.compareAndSet(false, true)) {
            work.call(() -> {
                blocks.sync(new io.holdfast.spi.store.WriteBatch());
                return null;
            }).whenComplete((ok, e) -> {
                syncing.set(false);
                if (e != null && !work.stopping()) {
                    LOG.error("blocks could not be made durable; the block store takes no more until it is opened again", e);
                }
            });
        }
    }

    @Override
    public boolean checksBlocks() {
        return true;
    }

    @Override
    public CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        BlockExchange members = exchange;
        if (members == null || !BlockRules.canFetch(cid)) {
            return getLocalBlock(cid);
        }
        CompletableFuture<ByteBuffer> result = new CompletableFuture<>();
        endingWith(result, getLocalBlock(cid)).exceptionallyCompose(e -> Work.failure(e) instanceof ClusterException.NotFound
                ? endingWith(result, MemberBlocks.read(members, cid)) : CompletableFuture.failedFuture(e)).whenComplete((block, e) -> {
                    if (e == null) {
                        result.complete(block);
                    } else {
                        result.completeExceptionally(e);
                    }
                });
        return result;
    }

    /** Cancels the read when the call that needs it ends. */
    private static CompletableFuture<ByteBuffer> endingWith(CompletableFuture<?> call, CompletableFuture<ByteBuffer> read) {
        // the call must not keep the block of a finished read
        AtomicReference<CompletableFuture<ByteBuffer>> running = new AtomicReference<>(read);
        read.whenComplete((block, e) -> running.set(null));
        call.whenComplete((value, e) -> Optional.ofNullable(running.get()).ifPresent(unfinished -> unfinished.cancel(false)));
        return read;
    }

    @Override
    public CompletableFuture<ByteBuffer> getLocalBlock(Cid cid) {
        return work.call(() -> {
            byte[] bytes = blocks.get(cid);
            if (bytes == null) {
                throw new ClusterException.NotFound("block not found: " + BlockRules.quote(cid)
                        + (blocks.locate(cid.multihash()) == null ? "" : ": its stored copy is damaged"));
            }
            return ByteBuffer.wrap(bytes);
        });
    }
}
