package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.supply.BlockSupply;
import io.holdfast.ipfs.http.internal.supply.RunningPin;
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
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.event.EventListeners;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.IpfsCounts;
import io.holdfast.spi.ipfs.PinProgress;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.ReferenceUpload;
import io.holdfast.spi.ipfs.RepoCapacity;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.stream.Feed;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** A kubo daemon over its HTTP RPC. Source: kubo's RPC reference; IPFS Cluster's {@code ipfshttp}. */
@Component(
        service = IpfsConnector.class,
        configurationPid = {"io.holdfast.ipfs_connector.ipfshttp", "io.holdfast.ipfs_http"},
        configurationPolicy = ConfigurationPolicy.OPTIONAL,
        property = {Parts.VARIANT + "=http", "service.ranking:Integer=0"})
public final class HttpIpfsConnector implements IpfsConnector, MetricSource {
    private static final String OFFLINE = "this action must be run in online mode, try running 'ipfs daemon' first";
    private static final Duration LINGER = Duration.ofSeconds(3);

    private final KuboSettings settings;
    private final boolean allowsNoCopy;
    private final SSLContext tls;
    private final Workers workers = new Workers();
    private final EventListeners events = new EventListeners();
    private final IpfsCounts counts = new IpfsCounts();
    private final BlockSupply supply = new BlockSupply(new LocalStore(this), new SteadyClock(), workers.timer());
    private final Duration linger;
    private volatile Transport transport;
    private StoredCopies copies;
    private KuboRpc rpc;
    private Pinning pinning;
    private RepoLimit limit;
    private BlockWriter writer;
    private Uploads uploads;

    /** @throws IllegalArgumentException names the key that is wrong, its value and what is expected */
    @Activate
    public HttpIpfsConnector(HttpConfig config) {
        this(KuboSettings.of(config), null, config.allow__nocopy(), LINGER);
    }

    HttpIpfsConnector(KuboSettings settings, SSLContext tls) {
        this(settings, tls, false, LINGER);
    }

    /** @param linger how long garbage collection waits for the pin of an upload that has ended */
    HttpIpfsConnector(KuboSettings settings, SSLContext tls, boolean allowsNoCopy, Duration linger) {
        this.linger = linger;
        this.settings = settings;
        this.allowsNoCopy = allowsNoCopy;
        this.tls = tls;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addListener(EventListener listener) {
        events.add(listener);
        if (transport != null) {
            transport.repeatUp(listener);
        }
    }

    void removeListener(EventListener listener) {
        events.remove(listener);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addExchange(BlockExchange added) {
        supply.from(added);
    }

    void removeExchange(BlockExchange removed) {
        supply.notFrom(removed);
    }

    @Override
    public void collect(MetricSink sink) {
        counts.collect(sink);
        sink.gauge("holdfast_ipfs_up", "1 when the last connection to the IPFS daemon could be made.", transport.isReachable() ? 1 : 0);
    }

    /** Makes no connection yet: the daemon may come later. */
    @Activate
    public void start() throws Exception {
        SSLContext context = tls == null && settings.node().tls() ? SSLContext.getDefault() : tls;
        transport = new Transport(settings, context, workers.lookups(), events);
        rpc = new KuboRpc(transport);
        pinning = new Pinning(settings, rpc, counts, workers, this::swarmConnect);
        writer = new BlockWriter(this::putAlone, this::call, settings.requestTimeout());
        uploads = new Uploads(request -> call(request, KuboAnswers::imported), this::putAlone, counts, workers.callbacks(), settings.requestTimeout());
        limit = new RepoLimit(settings.node(), this::repoPath, workers.lookups());
        copies = new StoredCopies(this, settings, workers, supply::exchange, linger);
        transport.start();
    }

    @Deactivate
    public void stop() {
        if (copies != null) {
            copies.close();
        }
        if (transport != null) {
            transport.close();
        }
        workers.close();
    }

    /** The daemon's address as configured. */
    String address() {
        return settings.node().text();
    }

    @Override
    public CompletableFuture<IpfsId> id() {
        return ask("id", KuboAnswers::id);
    }

    @Override
    public CompletableFuture<String> version() {
        return ask("version", body -> Json.text(Json.object(body), "Version"));
    }

    @Override
    public CompletableFuture<Void> pin(Pin pin, LongConsumer progress) {
        RunningPin running = supply.began(pin, progress);
        CompletableFuture<Void> call = counts.pinRequest(new SuppliedPin(pin, running,
                (version, told) -> operation(op -> pinning.pin(op, version, told))).begin());
        call.whenComplete((done, e) -> supply.ended(running));
        return call;
    }

    @Override
    public CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress) {
        return copies.pinStored(pin, progress, () -> counts.changed(1));
    }

    /** Sends {@code pin/add} without asking whether the CID is pinned. */
    CompletableFuture<Void> addPin(Pin pin, LongConsumer progress) {
        return operation(op -> pinning.add(op, pin, progress));
    }

    @Override
    public CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        return copies.verify(pin, pace);
    }

    @Override
    public CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        return copies.repair(pin, progress);
    }

    @Override
    public List<PinProgress> pinsUnderWay() {
        return supply.underWay();
    }

    @Override
    public Duration pinTimeout() {
        return settings.pinTimeout();
    }

    @Override
    public CompletableFuture<Void> unpin(Cid cid) {
        return operation(op -> pinning.unpin(op, cid));
    }

    @Override
    public CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode) {
        return operation(op -> pinning.status(op, cid, mode));
    }

    @Override
    public Feed<IpfsPin> pins(Set<PinMode> modes) {
        List<Call.Request> requests = new ArrayList<>();
        for (PinMode mode : PinMode.values()) {
            if (modes.contains(mode)) {
                requests.add(Call.Request.stream("pin/ls?stream=true&type=" + mode.text(), settings.requestTimeout()));
            }
        }
        return counts.list(new LineFeed<>(rpc, workers.callbacks(), requests,
                (b, offset, length) -> Lines.pin("pin/ls?stream=true", b, offset, length)), modes);
    }

    @Override
    public boolean isOrdered() {
        return false;
    }

    @Override
    public CompletableFuture<RepoStat> repoStat() {
        return operation(this::repoStat);
    }

    private CompletableFuture<RepoStat> repoStat(Operation<?> op) {
        return rpc.call(op, Call.Request.of("repo/stat?size-only=true", settings.requestTimeout()), KuboAnswers::repoStat);
    }

    @Override
    public CompletableFuture<RepoCapacity> capacity() {
        return operation(op -> repoStat(op).thenApplyAsync(limit::capacity, workers.callbacks()));
    }

    private CompletableFuture<String> repoPath() {
        return operation(op -> rpc.call(op, Call.Request.slow("repo/stat", null), body -> Json.text(Json.object(body), "RepoPath")));
    }

    @Override
    public Feed<RepoGc> repoGc() {
        String path = "repo/gc?stream-errors=true";
        return new LineFeed<>(rpc, workers.callbacks(), List.of(Call.Request.stream(path, settings.repoGcTimeout())),
                (b, offset, length) -> Lines.removed(path, b, offset, length), KuboErrors::isGcSummary);
    }

    @Override
    public CompletableFuture<List<PeerId>> swarmPeers() {
        Call.Request request = Call.Request.of("swarm/peers", settings.requestTimeout());
        return operation(op -> rpc.call(op, request, KuboAnswers::peers).exceptionallyCompose(
                // a daemon started with --offline has no connections, which is an answer
                e -> KuboErrors.isRefused(e, OFFLINE) ? CompletableFuture.completedFuture(List.of()) : CompletableFuture.failedFuture(e)));
    }

    @Override
    public Duration connectSwarmsDelay() {
        return settings.connectSwarmsDelay();
    }

    @Override
    public CompletableFuture<Void> swarmConnect(Multiaddr address) {
        Call.Request request = Call.Request.slow("swarm/connect?arg=" + escape(address.toString()), settings.requestTimeout());
        return operation(op -> rpc.call(op, request, body -> null));
    }

    @Override
    public CompletableFuture<Cid> resolve(String path) {
        try {
            String whole = path.startsWith("/") ? path : "/ipfs/" + path;
            String[] parts = whole.split("/", 4);
            if (parts.length < 3 || parts[2].isEmpty()) {
                throw new ClusterException.Invalid("invalid path '" + path + "': expected /ipfs/<cid>/… or /ipns/<name>/…");
            }
            if (parts[1].equals("ipfs")) {
                Cid root = Cid.parse(parts[2]);
                if (parts.length == 3 || parts[3].isEmpty()) {
                    return CompletableFuture.completedFuture(root);
                }
            }
            Call.Request request = Call.Request.lookup("resolve?arg=" + escape(whole), settings.requestTimeout());
            return call(request, KuboAnswers::resolved);
        } catch (ClusterException e) {
            return CompletableFuture.failedFuture(e);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new ClusterException.Invalid("invalid path '" + path + "': " + e.getMessage()));
        }
    }

    @Override
    public CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data) {
        if (Blocks.isIdentity(cid)) {
            return data.equals(ByteBuffer.wrap(cid.multihash().digest())) ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.failedFuture(new ClusterException.Invalid("block " + cid + ": its bytes are not those of its CID"));
        }
        return counts.put(copies.putBlock(cid, data, () -> writer.put(cid, data)), data.remaining());
    }

    @Override
    public CompletableFuture<BlockUpload> upload() {
        return uploads.begin().thenApply(copies::healing);
    }

    @Override
    public CompletableFuture<ReferenceUpload> uploadByReference(String chunker) {
        if (!allowsNoCopy) {
            return CompletableFuture.failedFuture(
                    new ClusterException.Invalid("parameter nocopy: found 'true', expected false while holdfast.ipfs_http.allow_nocopy is off"));
        }
        return FilestoreUpload.begin(this, copies, chunker,
                (options, location) -> new FilestoreAdd(this, options, location, workers.callbacks(), settings.requestTimeout()));
    }

    /** Stores this block, which pins may wait for. */
    CompletableFuture<Void> putWanted(Cid cid, ByteBuffer data) {
        return counts.put(putAlone(cid, data), data.remaining());
    }

    CompletableFuture<Void> putAlone(Cid cid, ByteBuffer data) {
        return operation(op -> rpc.call(op, Blocks.put(cid, data, settings.requestTimeout()), body -> KuboAnswers.stored(cid, body)));
    }

    @Override
    public boolean checksBlocks() {
        return true;
    }

    @Override
    public CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        return copies.getBlock(cid);
    }

    @Override
    public CompletableFuture<ByteBuffer> getLocalBlock(Cid cid) {
        return copies.getLocalBlock(cid);
    }

    /** The bytes that kubo sends, unchecked. */
    CompletableFuture<ByteBuffer> block(Cid cid, Call.Request request) {
        return Blocks.isIdentity(cid) ? CompletableFuture.completedFuture(ByteBuffer.wrap(cid.multihash().digest()))
                : operation(op -> rpc.block(op, request));
    }

    <T> CompletableFuture<T> ask(String path, KuboRpc.Reader<T> reader) {
        return call(Call.Request.of(path, settings.requestTimeout()), reader);
    }

    <T> CompletableFuture<T> call(Call.Request request, KuboRpc.Reader<T> reader) {
        return operation(op -> rpc.call(op, request, reader));
    }

    CompletableFuture<Void> lines(Call.Request request, KuboRpc.LineReader reader) {
        return operation(op -> rpc.lines(op, request, reader));
    }

    private <T> CompletableFuture<T> operation(Function<Operation<T>, CompletableFuture<T>> steps) {
        Operation<T> op = new Operation<>(rpc);
        try {
            return op.follow(steps.apply(op), workers.callbacks());
        } catch (ClusterException e) {
            op.completeExceptionally(e);
            return op;
        }
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
