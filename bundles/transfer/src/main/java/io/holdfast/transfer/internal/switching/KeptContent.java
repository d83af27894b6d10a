package io.holdfast.transfer.internal.switching;

import static io.holdfast.transfer.internal.copy.BlockingCalls.await;

import io.holdfast.model.Cid;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.transfer.internal.copy.PinsetCopy;
import io.holdfast.transfer.internal.copy.TransferPeer;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Copies the pins of an old store that are not in the pinset, but that the keeper may want: those of running adds, replaced or recently
 * removed ones, and those of a pinset that may be wrong. The keeper then decides about each copy. For one thread.
 */
final class KeptContent {
    private final TransferPeer peer;
    private final IpfsConnector old;
    private final PinsetCopy copy;

    KeptContent(TransferPeer peer, IpfsConnector old, PinsetCopy copy) {
        this.peer = peer;
        this.old = old;
        this.copy = copy;
    }

    /** Call this before the pass over the pinset: an add that commits meanwhile is then in one of the two. */
    void copyRecorded() {
        for (List<Cid> page = recorded(null); !page.isEmpty(); page = recorded(page.get(page.size() - 1))) {
            copy(page);
        }
    }

    private List<Cid> recorded(@Nullable Cid after) {
        return await(peer.part(CopyKeeper.class).call(keeper -> keeper.kept(peer.id(), after, PinsetCopy.PAGE))).stream()
                .map(CopyRecord::cid).toList();
    }

    /**
     * Call this after the pass over the pinset. The keeper records only what the serving daemon holds, so it misses a pin that leaves the
     * pinset before its content has arrived.
     */
    void copyRemoved() throws IOException {
        // a file, because the daemon's listing must not stay open for as long as the copies take
        Path file = Files.createTempFile(Files.createDirectories(peer.scratch()), "removed-pins-", "");
        try {
            listRemoved(file);
            try (BufferedReader lines = Files.newBufferedReader(file)) {
                for (List<Cid> page = nextPage(lines); !page.isEmpty(); page = nextPage(lines)) {
                    copy(page);
                }
            }
        } finally {
            Files.delete(file);
        }
    }

    private static List<Cid> nextPage(BufferedReader lines) {
        return lines.lines().limit(PinsetCopy.PAGE).map(Cid::parse).toList();
    }

    private void listRemoved(Path file) throws IOException {
        try (BufferedWriter lines = Files.newBufferedWriter(file); Feed<IpfsPin> pins = old.pins(EnumSet.allOf(PinMode.class))) {
            for (List<IpfsPin> page = await(pins.next(PinsetCopy.PAGE)); !page.isEmpty(); page = await(pins.next(PinsetCopy.PAGE))) {
                for (IpfsPin pin : page) {
                    if (peer.pinOf(pin.cid()).isEmpty() && mayBeWanted(pin.cid())) {
                        lines.write(pin.cid() + "\n");
                    }
                }
            }
        }
    }

    private boolean mayBeWanted(Cid cid) {
        return peer.part(State.class).get(state -> Trash.find(state, cid)).isPresent()
                || peer.part(Consensus.class).get(consensus -> consensus.reasonToKeep(cid)).isPresent();
    }

    private void copy(List<Cid> cids) {
        copy.copyOutsidePinset(cids.stream().filter(cid -> peer.pinOf(cid).isEmpty()).map(this::pinOf).toList());
    }

    private Pin pinOf(Cid cid) {
        return Pin.of(cid,
                PinOptions.DEFAULT.withMode(OldStorePass.pins(old, cid, PinMode.RECURSIVE) ? PinMode.RECURSIVE : PinMode.DIRECT));
    }
}
