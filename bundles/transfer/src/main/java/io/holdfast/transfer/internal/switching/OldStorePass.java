package io.holdfast.transfer.internal.switching;

import static io.holdfast.transfer.internal.copy.BlockingCalls.await;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.spi.transfer.TransferListener;
import io.holdfast.transfer.internal.copy.BackgroundTransfer;
import io.holdfast.transfer.internal.copy.BlockChecks;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.copy.ContentSource;
import io.holdfast.transfer.internal.copy.PinsetCopy;
import io.holdfast.transfer.internal.copy.TransferCounts;
import io.holdfast.transfer.internal.copy.TransferPeer;
import io.holdfast.transfer.internal.switching.SwitchRecord.Old;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies what an old store pins for the cluster: the pins of the pinset, and the {@link KeptContent}. Other pins of the old daemon belong
 * to somebody else. After an outage, the next run continues where this one stopped. For one thread.
 */
final class OldStorePass implements BackgroundTransfer.Pass {
    private static final Logger LOG = LoggerFactory.getLogger(OldStorePass.class);

    private final TransferPeer peer;
    private final OldStore store;
    private final Consumer<Old> onProgress;
    private Old position;
    private boolean isFirstPass = true;

    OldStorePass(TransferPeer peer, OldStore store, Old position, Consumer<Old> onProgress) {
        this.peer = peer;
        this.store = store;
        this.position = position;
        this.onProgress = onProgress;
    }

    @Override
    public Transfer run(TransferListener listener) throws IOException {
        IpfsConnector old = store.connector();
        TransferCounts counts = new TransferCounts(position.progress(), listener);
        String daemon = daemonOf(old);
        if (daemon == null) {
            return counts.in(Phase.DONE);
        }
        peer.awaitSwaps();
        await(peer.part(Consensus.class).call(Consensus::waitForSync));
        try (PinsetCopy copy = new PinsetCopy(peer, new Source(old, isFirstPass), counts)) {
            KeptContent kept = new KeptContent(peer, old, copy);
            kept.copyRecorded();
            copy.copyPinset(position.after(), last -> advance(new Old(position.daemon(), last, counts.in(Phase.COPYING))));
            kept.copyRemoved();
        }
        peer.releaseTemporaryPins();
        Transfer result = counts.in(Phase.DONE);
        isFirstPass = false;
        advance(position.restarted());
        if (!position.daemon().equals(SwitchRecord.UNKNOWN) && !position.daemon().equals(daemon)) {
            throw new ClusterException.Refused("found the IPFS daemon " + daemon + " behind '" + position.variant() + "', expected "
                    + position.daemon() + ": restore its address in service.json");
        }
        return result.failed() == 0 ? result : counts.in(Phase.WAITING);
    }

    private void advance(Old next) {
        position = next;
        onProgress.accept(next);
    }

    /** Returns null for a daemon that has never answered this node. It cannot have any content of the cluster. */
    private @Nullable String daemonOf(IpfsConnector old) {
        try {
            return String.valueOf(await(old.id()).id());
        } catch (ClusterException.NotReady e) {
            if (!position.daemon().equals(SwitchRecord.UNKNOWN)) {
                throw BlockingCalls.outage("the old daemon does not answer: " + e.getMessage());
            }
            LOG.warn("the IPFS daemon behind '{}' has never answered, so no content is copied from it: {}", position.variant(),
                    e.getMessage());
            return null;
        }
    }

    static boolean pins(IpfsConnector daemon, Cid cid, PinMode mode) {
        return await(daemon.pinStatus(cid, mode)).isPinned(mode.depth());
    }

    private record Source(IpfsConnector old, boolean replacesDamagedCopies) implements ContentSource {
        @Override
        public boolean covers(Pin pin) {
            return pins(old, pin.cid(), PinMode.RECURSIVE) || (pin.maxDepth() == 0 && pins(old, pin.cid(), PinMode.DIRECT));
        }

        @Override
        public ByteBuffer read(Cid cid) {
            return BlockChecks.checked(cid, await(old.getLocalBlock(cid)));
        }
    }
}
