package io.holdfast.transfer.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.transfer.ContentTransfers;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.spi.transfer.TransferListener;
import io.holdfast.transfer.internal.backup.ContentBackup;
import io.holdfast.transfer.internal.backup.ContentRestore;
import io.holdfast.transfer.internal.copy.BackgroundTransfer;
import io.holdfast.transfer.internal.copy.BackgroundTransfer.BackOff;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.copy.TransferPeer;
import io.holdfast.transfer.internal.switching.ConnectorSwitches;
import io.holdfast.transfer.internal.switching.ConnectorVariants;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's {@link ContentTransfers}. On a stopped node's data folder, it starts nothing in the background. */
@Component(service = {ContentTransfers.class, MetricSource.class}, immediate = true)
public final class TransferService implements ContentTransfers, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(TransferService.class);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable BlockExchange exchange;
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable Cluster cluster;

    private final Node node;
    private final TransferPeer peer;
    private final BackOff backOff;
    private final ContentRestore restore;
    private final ConnectorSwitches switches;
    private final ExecutorService operator = Executors.newSingleThreadExecutor(BlockingCalls.threads("holdfast-transfer-end"));
    private volatile @Nullable BackgroundTransfer unfinishedRestore;
    private @Nullable AutoCloseable subscription;
    private boolean isStopped;

    @Activate
    public TransferService(@Reference Node node, @Reference Parts parts, BundleContext context) {
        this(node, parts, Boolean.parseBoolean(context.getProperty("holdfast.offline")), new RegisteredConnectors(context, parts),
                BackOff.DEFAULT);
    }

    TransferService(Node node, Parts parts, boolean isOffline, ConnectorVariants connectors, BackOff backOff) {
        this.node = node;
        this.backOff = backOff;
        peer = new TransferPeer(node, parts, isOffline, () -> exchange);
        restore = new ContentRestore(peer, this::isHeldElsewhere);
        switches = new ConnectorSwitches(peer, connectors, backOff);
    }

    @Activate
    void start() {
        if (!peer.isOffline()) {
            subscription = peer.ipfs().onServing(connector -> switches.changed());
            switches.start();
            node.started().thenRun(this::finishRestore);
        }
    }

    private synchronized void finishRestore() {
        if (!isStopped && restore.isUnfinished()) {
            Transfer begun = new Transfer(ContentRestore.NAME, Phase.COPYING, 0, 0, 0, 0, 0, "");
            unfinishedRestore = new BackgroundTransfer("unfinished restore", begun, restore::finish, backOff).start();
        }
    }

    @Deactivate
    synchronized void stop() throws Exception {
        isStopped = true;
        if (subscription != null) {
            subscription.close();
        }
        Optional.ofNullable(unfinishedRestore).ifPresent(BackgroundTransfer::stop);
        operator.shutdown();
        switches.close();
    }

    @Override
    public Transfer backup(Path folder, PinsetBackup pinset, TransferListener listener) throws IOException {
        if (peer.isOffline()) {
            throw new ClusterException.Refused("--content needs a running node, because other members may hold some of the content");
        }
        return new ContentBackup(peer).write(folder, pinset, listener);
    }

    @Override
    public Transfer restore(Path folder, TransferListener listener) throws IOException {
        return restore.run(folder, listener);
    }

    private boolean isHeldElsewhere(Pin pin) {
        Cluster members = cluster;
        return members != null && Optional.ofNullable(BlockingCalls.await(members.status(pin.cid(), false)).peerMap()).stream()
                .flatMap(peers -> peers.values().stream()).anyMatch(peerStatus -> peerStatus.status() == TrackerStatus.PINNED);
    }

    @Override
    public List<Transfer> list() {
        List<Transfer> all = new ArrayList<>(switches.list());
        Optional.ofNullable(unfinishedRestore).map(BackgroundTransfer::status).ifPresent(all::add);
        return all;
    }

    @Override
    public CompletionStage<Void> end(String name) {
        return CompletableFuture.runAsync(() -> endNow(name), operator);
    }

    private void endNow(String name) {
        if (!endRestore(name) && !switches.end(name)) {
            throw new ClusterException.NotFound("found no unfinished transfer '" + name + "', expected one of "
                    + list().stream().filter(transfer -> transfer.phase() != Phase.DONE).map(Transfer::name).toList());
        }
        try {
            peer.releaseTemporaryPins();
        } catch (IOException | ClusterException e) {
            LOG.warn("temporary pins stay on the IPFS daemon until the next transfer: {}", e.getMessage());
        }
    }

    private synchronized boolean endRestore(String name) {
        BackgroundTransfer running = unfinishedRestore;
        if (running == null || !name.equals(ContentRestore.NAME) || running.status().phase() == Phase.DONE) {
            return false;
        }
        running.stop();
        try {
            restore.forget();
        } catch (IOException e) {
            throw new ClusterException.Internal("cannot end the restore: " + e, e);
        }
        unfinishedRestore = null;
        return true;
    }

    @Override
    public Optional<BlockSource> oldStores(String serving) {
        return peer.isOffline() ? Optional.empty() : switches.oldStores(serving);
    }

    @Override
    public void collect(MetricSink sink) {
        List<Transfer> all = list();
        sink.gauge("holdfast_transfers_unfinished", "Transfers of content from an old IPFS connector or a backup that have not finished.",
                (double) all.stream().filter(transfer -> transfer.phase() != Phase.DONE).count());
        for (Transfer transfer : all) {
            sink.gauge("holdfast_transfer_pins_remaining", "Pins that the transfer's current pass has not looked at yet.",
                    (double) (transfer.total() - transfer.visited()), "name", transfer.name());
            sink.gauge("holdfast_transfer_pins_failed", "Pins that the transfer's current pass could not copy.",
                    (double) transfer.failed(), "name", transfer.name());
            sink.gauge("holdfast_transfer_bytes", "Bytes that the transfer's current pass has copied.", (double) transfer.bytes(),
                    "name", transfer.name());
        }
    }
}
