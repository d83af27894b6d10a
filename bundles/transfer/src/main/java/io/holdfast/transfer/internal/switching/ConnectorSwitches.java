package io.holdfast.transfer.internal.switching;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.transfer.internal.copy.BackgroundTransfer;
import io.holdfast.transfer.internal.copy.BackgroundTransfer.BackOff;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.copy.TransferPeer;
import io.holdfast.transfer.internal.switching.SwitchRecord.Old;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when another connector serves, also across a restart. It then keeps the old one running, and has its content copied to the new
 * one. One control thread makes all changes; any thread may ask.
 */
public final class ConnectorSwitches implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectorSwitches.class);
    /** How often the progress is saved. */
    private static final Duration TICK = Duration.ofSeconds(5);
    private static final int TICKS_PER_ID = 12;

    private final TransferPeer peer;
    private final ConnectorVariants connectors;
    private final BackOff backOff;
    private final Map<String, Running> running = new ConcurrentSkipListMap<>();
    private final Map<String, Transfer> finished = new ConcurrentSkipListMap<>();
    private final ScheduledThreadPoolExecutor control = new ScheduledThreadPoolExecutor(1,
            BlockingCalls.threads("holdfast-transfer-control"));
    /** The serving variant for which {@link #running} is up to date. */
    private volatile String followed = "";
    private volatile String refusal = "";
    private @Nullable SwitchJournal journal;
    private long ticks;

    private record Running(OldStore store, BackgroundTransfer transfer) {}

    public ConnectorSwitches(TransferPeer peer, ConnectorVariants connectors, BackOff backOff) {
        this.peer = peer;
        this.connectors = connectors;
        this.backOff = backOff;
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    public void start() {
        control.scheduleWithFixedDelay(() -> follow(++ticks % TICKS_PER_ID == 0), 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Notes that a connector has begun to serve. Never blocks. */
    public void changed() {
        // the next switch may come before the control thread has time for this one
        String serving = connectors.serving();
        later(() -> {
            follow(serving, false);
            follow(true);
        });
    }

    private void later(Runnable task) {
        try {
            control.execute(task);
        } catch (RejectedExecutionException expected) {
            // the next start reads the journal
        }
    }

    private void follow(boolean asksForId) {
        follow(connectors.serving(), asksForId);
    }

    private void follow(String serving, boolean asksForId) {
        try {
            if (serving.isEmpty() || !refusal.isEmpty()) {
                return;
            }
            SwitchJournal known = journal == null ? SwitchJournal.open(peer.folder().resolve("connectors"), peer.data(), serving) : journal;
            journal = known;
            if (!serving.equals(followed)) {
                switchTo(serving, known);
            }
            known.write();
            if (asksForId || known.current().daemon().equals(SwitchRecord.UNKNOWN)) {
                learnDaemon(serving, known);
            }
        } catch (SwitchRecord.NewerFormatException e) {
            refusal = String.valueOf(e.getMessage());
            LOG.error("content does not follow a switch of IPFS connectors: {}", refusal);
        } catch (RuntimeException e) {
            LOG.debug("cannot check the IPFS connector now, and will retry: {}", e.toString());
        }
    }

    private void switchTo(String serving, SwitchJournal known) {
        List<Running> before = List.copyOf(running.values());
        before.forEach(old -> old.transfer.stop());
        String previous = known.current().serving();
        if (!previous.equals(serving)) {
            boolean isSameStore = connectors.shareStore(previous, serving);
            known.change(record -> isSameStore ? record.switchedTo(serving).without(previous) : record.switchedTo(serving));
            known.write();
            finished.clear();
        }
        known.current().olds().forEach(old -> running.put(old.variant(), begin(old, known)));
        running.values().removeAll(before);
        before.forEach(old -> old.store.close());
        followed = serving;
    }

    private Running begin(Old old, SwitchJournal known) {
        OldStore store = new OldStore(old.variant(), connectors);
        try {
            store.connector();
        } catch (ClusterException e) {
            LOG.debug("the transfer retries: {}", e.getMessage());
        }
        OldStorePass pass = new OldStorePass(peer, store, old, position -> later(() -> {
            if (isCurrent(old.variant(), store)) {
                known.change(record -> record.with(position));
            }
        }));
        return new Running(store, new BackgroundTransfer("transfer from '" + old.variant() + "'", old.progress(), listener -> {
            Transfer result = pass.run(listener);
            if (result.phase() == Phase.DONE) {
                later(() -> finish(store, result));
            }
            return result;
        }, backOff).start());
    }

    /** A pass that another switch has stopped must not change the journal. */
    private boolean isCurrent(String variant, OldStore store) {
        Running now = running.get(variant);
        return now != null && now.store == store;
    }

    private void finish(OldStore store, Transfer result) {
        String serving = connectors.serving();
        // after another switch, the pass may have had another target, and is about to be repeated
        if (journal != null && isCurrent(result.name(), store) && (serving.isEmpty() || serving.equals(followed))) {
            journal.change(record -> record.without(result.name()));
            journal.write();
            store.close();
            finished.put(result.name(), result);
            running.remove(result.name());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void learnDaemon(String serving, SwitchJournal known) {
        peer.ipfs().call(IpfsConnector::id).thenAccept(id -> later(() -> {
            if (serving.equals(followed) && serving.equals(connectors.serving())) {
                known.change(record -> new SwitchRecord(serving, String.valueOf(id.id()), record.olds()));
                known.write();
            }
        }));
    }

    /** Includes a switch that has just happened. A transfer is {@code DONE} only when the journal says so. */
    public List<Transfer> list() {
        String before = followed;
        String serving = connectors.serving();
        Map<String, Transfer> all = new ConcurrentSkipListMap<>();
        running.forEach((variant, old) -> all.put(variant, unfinished(old.transfer.status())));
        all.putAll(finished);
        if (!before.isEmpty() && !serving.isEmpty() && !serving.equals(before)) {
            all.remove(serving);
            all.put(before, Old.of(before, SwitchRecord.UNKNOWN).progress());
        }
        return new ArrayList<>(all.values());
    }

    private static Transfer unfinished(Transfer at) {
        return at.phase() != Phase.DONE ? at
                : new Transfer(at.name(), Phase.COPYING, at.visited(), at.total(), at.copied(), at.bytes(), at.failed(), at.problem());
    }

    /** Ends the transfer from this variant, and returns whether there was one. Blocks. */
    public boolean end(String variant) {
        return BlockingCalls.await(CompletableFuture.supplyAsync(() -> {
            follow(false);
            Running old = running.get(variant);
            if (old == null) {
                return false;
            }
            old.transfer.stop();
            Transfer at = old.transfer.status();
            finish(old.store, new Transfer(variant, Phase.DONE, at.visited(), at.total(), at.copied(), at.bytes(), at.failed(),
                    "ended by an operator"));
            LOG.warn("transfer from '{}': ended by an operator; content that has not arrived stays in the old store", variant);
            return true;
        }, control));
    }

    /** As {@link io.holdfast.spi.transfer.ContentTransfers#oldStores}. */
    public Optional<BlockSource> oldStores(String serving) {
        if (serving.equals(followed) || !refusal.isEmpty() || control.isShutdown()) {
            return running.isEmpty() ? Optional.empty() : Optional.of(this::find);
        }
        // a read just after a switch waits until the old store is open
        return Optional.of(cid -> CompletableFuture.runAsync(() -> follow(false), control).thenCompose(done -> find(cid)));
    }

    private CompletionStage<Optional<ByteBuffer>> find(Cid cid) {
        CompletionStage<Optional<ByteBuffer>> result = CompletableFuture.completedFuture(Optional.empty());
        for (Running old : running.values()) {
            result = result.thenCompose(found -> found.isPresent() ? CompletableFuture.completedFuture(found) : old.store.find(cid));
        }
        return result;
    }

    @Override
    public void close() {
        later(() -> {
            running.values().forEach(old -> old.transfer.stop());
            running.values().forEach(old -> old.store.close());
            running.clear();
            if (journal != null) {
                journal.write();
            }
        });
        control.shutdown();
        try {
            if (!control.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.warn("an old IPFS connector is still starting or stopping");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
