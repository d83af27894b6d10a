package io.holdfast.transfer.internal.copy;

import static io.holdfast.transfer.internal.copy.BlockingCalls.await;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of this peer that a transfer works with. Thread-safe. */
public final class TransferPeer {
    private static final Logger LOG = LoggerFactory.getLogger(TransferPeer.class);

    private final Node node;
    private final Parts parts;
    private final boolean isOffline;
    private final Supplier<@Nullable BlockExchange> exchange;
    private final TemporaryPins temporaryPins;

    /** An offline peer is a command on a stopped node's data folder. It has no network, no tracker and no keeper. */
    public TransferPeer(Node node, Parts parts, boolean isOffline, Supplier<@Nullable BlockExchange> exchange) {
        this.node = node;
        this.parts = parts;
        this.isOffline = isOffline;
        this.exchange = exchange;
        temporaryPins = new TemporaryPins(folder());
    }

    public PeerId id() {
        return node.id();
    }

    public boolean isOffline() {
        return isOffline;
    }

    public Path data() {
        return node.data();
    }

    /** The folder for the durable records of transfers. It may not exist yet. */
    public Path folder() {
        return data().resolve("transfers");
    }

    public Path scratch() {
        return data().resolve("cache");
    }

    public <T> Part<T> part(Class<T> type) {
        return parts.part(type);
    }

    public Part<IpfsConnector> ipfs() {
        return part(IpfsConnector.class);
    }

    /** Waits until a swap has let go of the old service, so that no add still writes to an old connector. */
    public void awaitSwaps() {
        await(parts.settled());
    }

    public Optional<Pin> pinOf(Cid cid) {
        return part(State.class).get(state -> state.get(cid));
    }

    public PinBlockFetcher members(Pin pin) {
        return new PinBlockFetcher(exchange.get(), pin);
    }

    TemporaryPins temporaryPins() {
        return temporaryPins;
    }

    /** Removes the temporary pins that an interrupted copy has left on the serving daemon. Blocks. */
    public void releaseTemporaryPins() throws IOException {
        if (temporaryPins.exist()) {
            try (Lease<IpfsConnector> daemon = ipfs().acquire()) {
                temporaryPins.releaseLeftovers(GuardedConnector.unguarded(daemon.service()));
            }
        }
    }

    /** Has the keeper verify this peer's copy, if it should have one, because a block was unreadable. Blocks. */
    public void reportUnreadable(Pin pin) {
        if (isOffline || pin.remoteFor(id())) {
            return;
        }
        try {
            await(part(CopyKeeper.class).call(keeper -> keeper.verify(id(), pin.cid())));
        } catch (ClusterException e) {
            LOG.debug("could not verify {}, so the next scrub will: {}", pin.cid(), e.getMessage());
        }
    }

    /** Has the tracker retry this pin, which has probably failed for lack of its content. Blocks. */
    void arrived(Cid cid) {
        try {
            if (!isOffline) {
                await(part(PinTracker.class).call(tracker -> tracker.recover(cid)));
            }
        } catch (ClusterException.NotFound expected) {
            // the pin has left the pinset
        }
    }

    /**
     * Hands a copy that the pinset does not ask of this peer to the keeper, which releases it once others confirm theirs. A tracker unpins
     * only what it has pinned itself. Blocks.
     */
    void releaseIfSurplus(Cid cid, IpfsConnector guarded) {
        if (!isOffline && pinOf(cid).map(pin -> pin.type() != PinType.META && pin.remoteFor(id())).orElse(true)) {
            await(guarded.unpin(cid));
        }
    }
}
