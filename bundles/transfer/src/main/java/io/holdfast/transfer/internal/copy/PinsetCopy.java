package io.holdfast.transfer.internal.copy;

import static io.holdfast.transfer.internal.copy.BlockingCalls.await;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the content of many pins from a source to the serving daemon, {@value #WORKERS} pins at a time. A pin that fails is counted, and
 * the others go on. An {@link BlockingCalls#isOutage outage} or a switch of connectors throws. For one thread, which closes it.
 */
public final class PinsetCopy implements AutoCloseable {
    public static final int PAGE = 128;
    private static final int WORKERS = 4;
    private static final int MAX_NAME = 1024;

    private final TransferPeer peer;
    private final ContentSource source;
    private final TransferCounts counts;
    private final Lease<IpfsConnector> lease;
    private final IpfsConnector target;
    private final ExecutorService workers = Executors.newFixedThreadPool(WORKERS, BlockingCalls.threads("holdfast-transfer-worker"));
    private final CompletionService<Pin> results = new ExecutorCompletionService<>(workers);
    private volatile boolean isRevoked;

    public PinsetCopy(TransferPeer peer, ContentSource source, TransferCounts counts) {
        this.peer = peer;
        this.source = source;
        this.counts = counts;
        lease = peer.ipfs().acquire();
        target = GuardedConnector.unguarded(lease.service());
        lease.onRevoke(() -> {
            isRevoked = true;
            // the queued tasks must still report to the waiting thread, and they fail at once
            workers.shutdownNow().forEach(Runnable::run);
        });
    }

    /**
     * Goes through the pinset in the order of the CIDs.
     *
     * @param after    null to begin with the first pin
     * @param finished takes a CID up to which all pins are done
     */
    public void copyPinset(@Nullable Cid after, Consumer<Cid> finished) {
        for (List<Pin> page = page(after); !page.isEmpty();) {
            copy(page, counts::addVisited);
            Cid last = page.get(page.size() - 1).cid();
            finished.accept(last);
            page = page(last);
        }
    }

    private List<Pin> page(@Nullable Cid after) {
        return peer.part(State.class).get(state -> {
            counts.setTotal(state.count());
            List<Pin> page = new ArrayList<>();
            try (State.Pins pins = state.list(after)) {
                while (page.size() < PAGE && pins.next()) {
                    page.add(slim(pins.pin()));
                }
            }
            return page;
        });
    }

    /** Drops the metadata, which can be large, and the options that would make a daemon look elsewhere. */
    private static Pin slim(Pin pin) {
        PinOptions all = pin.options();
        return pin.withOptions(PinOptions.DEFAULT.withReplication(all.replicationMin(), all.replicationMax()).withMode(all.mode())
                .withName(all.name().substring(0, Math.min(all.name().length(), MAX_NAME))));
    }

    /** Copies these pins. They do not count as visited. */
    public void copyOutsidePinset(List<Pin> pins) {
        copy(pins, () -> {});
    }

    private void copy(List<Pin> pins, Runnable onVisited) {
        try {
            pins.forEach(pin -> results.submit(task(pin, onVisited)));
            for (int i = 0; i < pins.size(); i++) {
                results.take().get();
            }
        } catch (InterruptedException e) {
            throw BlockingCalls.interrupted();
        } catch (ExecutionException e) {
            throw isRevoked ? switched() : ClusterException.of(e.getCause());
        } catch (RuntimeException e) {
            throw isRevoked ? switched() : e;
        }
    }

    private static ClusterException switched() {
        return BlockingCalls.outage("the IPFS connector was switched or stopped");
    }

    private Callable<Pin> task(Pin pin, Runnable onVisited) {
        return () -> {
            if (isRevoked) {
                throw new CancellationException();
            }
            try {
                visit(pin);
            } catch (ClusterException e) {
                if (BlockingCalls.isOutage(e)) {
                    throw e;
                }
                counts.addFailed(pin, String.valueOf(e.getMessage()));
            }
            onVisited.run();
            return pin;
        };
    }

    private void visit(Pin pin) throws IOException {
        if (pin.type() == PinType.META) {
            // its shards hold the content
            return;
        }
        boolean wasPinned = await(target.pinStatus(pin.cid(), PinMode.ofDepth(pin.maxDepth()))).isPinned(pin.maxDepth());
        boolean isNeeded = wasPinned ? source.replacesDamagedCopies() && source.covers(pin) && !verify(pin).isWhole() : source.covers(pin);
        if (isNeeded) {
            try (PinBlockFetcher members = peer.members(pin);
                    TemporaryPins.Journal temporary = peer.temporaryPins().new Journal(target, pin.cid())) {
                new PinCopy(pin, cid -> read(cid, members), target, temporary, counts::addBytes).run();
            }
            if (wasPinned) {
                checkHealed(pin);
            }
            counts.addCopied();
            peer.arrived(pin.cid());
        }
        if (isNeeded || wasPinned) {
            peer.releaseIfSurplus(pin.cid(), lease.service());
        }
    }

    private Verification verify(Pin pin) {
        return BlockingCalls.awaitProgress(target.pinTimeout(), progress -> target.verify(pin, bytes -> {
            progress.accept(bytes);
            return ReadPace.UNLIMITED.afterBlock(bytes);
        }));
    }

    /** A daemon may skip a block that it has, although the block is damaged. */
    private void checkHealed(Pin pin) {
        Verification result = verify(pin);
        if (result.result() == Verification.Result.DAMAGED) {
            throw new ClusterException.Refused("the daemon keeps a damaged block: " + result.problem());
        }
    }

    /** The source may have the last copy of some blocks, while only the target or another member has the rest. */
    private ByteBuffer read(Cid cid, PinBlockFetcher members) {
        try {
            return source.read(cid);
        } catch (ClusterException e) {
            if (BlockingCalls.isOutage(e)) {
                throw e;
            }
            try {
                return await(target.getLocalBlock(cid).thenApply(block -> BlockChecks.checked(cid, block))
                        .exceptionallyCompose(missing -> members.read(cid)));
            } catch (ClusterException elsewhere) {
                throw new ClusterException.NotFound(BlockChecks.problem(cid, String.valueOf(e.getMessage())));
            }
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        lease.close();
    }
}
