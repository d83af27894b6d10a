package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.store.Folders;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.spi.transfer.TransferListener;
import io.holdfast.transfer.internal.copy.ContentSource;
import io.holdfast.transfer.internal.copy.PinsetCopy;
import io.holdfast.transfer.internal.copy.TransferCounts;
import io.holdfast.transfer.internal.copy.TransferPeer;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/**
 * Copies the content of the pinset from a backup to the serving daemon. Two files in the data folder leave work for a running node:
 * <ul>
 * <li>{@code restore.content} has the URI of the backup of an unfinished restore. The launcher commits it together with the pinset.
 * <li>{@code transfers/restored} says that an offline restore has pinned content of other peers. The keeper must learn of it.
 * </ul>
 */
public final class ContentRestore {
    /** The name of the transfer. */
    public static final String NAME = "restore";

    private final TransferPeer peer;
    private final Predicate<Pin> isHeldElsewhere;
    private final Path restoring;
    private final Path restored;

    /** The predicate tells whether another member has pinned the content. It may block. */
    public ContentRestore(TransferPeer peer, Predicate<Pin> isHeldElsewhere) {
        this.peer = peer;
        this.isHeldElsewhere = isHeldElsewhere;
        restoring = peer.data().resolve("restore.content");
        restored = peer.folder().resolve("restored");
    }

    public Transfer run(Path backup, TransferListener listener) throws IOException {
        try (BackupBlocks blocks = BackupBlocks.ofBackup(backup, peer.scratch(), listener::damaged)) {
            if (peer.isOffline() && !Files.exists(restored)) {
                Files.createDirectories(peer.folder());
                Files.createFile(restored);
                Folders.force(peer.folder());
            }
            Transfer result = pass(new BackupSource(blocks), listener);
            Files.deleteIfExists(restoring);
            return result;
        }
    }

    public boolean isUnfinished() {
        return Files.exists(restoring) || Files.exists(restored);
    }

    /** Does the work that an offline restore has left. */
    public Transfer finish(TransferListener listener) throws IOException {
        Transfer result = Files.exists(restoring) ? run(Path.of(URI.create(Files.readString(restoring))), listener)
                : pass(new NoSource(), listener);
        forget();
        return result;
    }

    /** Drops the work that an offline restore has left. */
    public void forget() throws IOException {
        Files.deleteIfExists(restoring);
        Files.deleteIfExists(restored);
        Folders.force(peer.data());
    }

    private Transfer pass(ContentSource source, TransferListener listener) throws IOException {
        TransferCounts counts = new TransferCounts(NAME, listener);
        try (PinsetCopy copy = new PinsetCopy(peer, source, counts)) {
            copy.copyPinset(null, finished -> {});
        }
        peer.releaseTemporaryPins();
        return counts.in(Phase.DONE);
    }

    private final class BackupSource implements ContentSource {
        private final BackupBlocks blocks;

        BackupSource(BackupBlocks blocks) {
            this.blocks = blocks;
        }

        /** The peers that a restored pin is allocated to may all be gone, so this peer takes their content too. */
        @Override
        public boolean covers(Pin pin) {
            return peer.isOffline() || !pin.remoteFor(peer.id()) || !isHeldElsewhere.test(pin);
        }

        @Override
        public boolean replacesDamagedCopies() {
            return true;
        }

        @Override
        public ByteBuffer read(Cid cid) {
            return blocks.read(cid);
        }
    }

    /** A pass without a source only hands surplus copies to the keeper. */
    private static final class NoSource implements ContentSource {
        @Override
        public boolean covers(Pin pin) {
            return false;
        }

        @Override
        public boolean replacesDamagedCopies() {
            return false;
        }

        @Override
        public ByteBuffer read(Cid cid) {
            throw new ClusterException.NotFound("this pass has no source");
        }
    }
}
