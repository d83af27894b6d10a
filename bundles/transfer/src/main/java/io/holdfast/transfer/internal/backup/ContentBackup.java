package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinProto;
import io.holdfast.model.PinType;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.PinsFile;
import io.holdfast.spi.transfer.ContentTransfers.PinsetBackup;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.spi.transfer.TransferListener;
import io.holdfast.transfer.internal.copy.BlockingCalls;
import io.holdfast.transfer.internal.copy.TransferCounts;
import io.holdfast.transfer.internal.copy.TransferPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** Adds one backup to a {@link BackupFolder}: first a checkpoint of the pinset, then the content of exactly those pins. */
public final class ContentBackup {
    private final TransferPeer peer;
    private final long carBytes;

    public ContentBackup(TransferPeer peer) {
        this(peer, CarWriter.FILE_BYTES);
    }

    ContentBackup(TransferPeer peer, long carBytes) {
        this.peer = peer;
        this.carBytes = carBytes;
    }

    /** The result has the path of the new backup as its name. */
    public Transfer write(Path root, PinsetBackup pinset, TransferListener listener) throws IOException {
        try (BackupFolder folder = BackupFolder.lock(root)) {
            folder.prepare();
            Instant begun = Instant.now();
            Path unfinished = folder.temporary();
            pinset.write(unfinished);
            TransferCounts counts = new TransferCounts(root.toString(), listener);
            try (BackupBlocks stored = BackupBlocks.ofFolder(folder.root(), peer.scratch(), listener::damaged);
                    CarWriter cars = new CarWriter(folder, carBytes);
                    DagBackup dags = new DagBackup(peer, stored, cars, counts::addBytes)) {
                writeContent(unfinished.resolve("state"), dags, counts);
                cars.finish();
            }
            BlockingCalls.checkInterrupt();
            Transfer end = counts.in(Phase.DONE);
            return new Transfer(folder.commit(unfinished, begun).toString(), Phase.DONE, end.visited(), end.total(), end.copied(),
                    end.bytes(), end.failed(), end.problem());
        }
    }

    private static void writeContent(Path checkpoint, DagBackup dags, TransferCounts counts) throws IOException {
        counts.setTotal(Checkpoint.read(checkpoint).count());
        try (PinsFile.Reader pins = new PinsFile.Reader(Checkpoint.files(checkpoint).resolve(PinsFile.NAME), true)) {
            while (pins.next()) {
                Pin pin = PinProto.decode(pins.pin(), Cid.ofBytes(pins.cid()));
                // the shards hold the content of a meta pin
                if (pin.type() != PinType.META) {
                    dags.write(pin).ifPresentOrElse(problem -> counts.addFailed(pin, problem), counts::addCopied);
                }
                counts.addVisited();
            }
        }
    }
}
