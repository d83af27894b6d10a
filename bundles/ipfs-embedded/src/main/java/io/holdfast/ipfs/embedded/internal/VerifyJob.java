package io.holdfast.ipfs.embedded.internal;

import io.holdfast.ipfs.embedded.internal.segment.SegmentProbe;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.unixfs.DagVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Verifies the stored copy of one pin. It reads one block at a time, so it never takes more than one of the store's threads. */
@NullMarked
final class VerifyJob {
    private final BlockStore blocks;
    private final PinTable pins;
    private final Work work;
    private final Pin pin;
    private final SegmentProbe probe;
    private final CompletableFuture<Verification> result = new CompletableFuture<>();
    private Cid lastRead;
    private boolean needsSync;

    VerifyJob(BlockStore blocks, PinTable pins, Work work, Pin pin) {
        this.blocks = blocks;
        this.pins = pins;
        this.work = work;
        this.pin = pin;
        this.probe = blocks.probe();
        this.lastRead = pin.cid();
    }

    CompletableFuture<Verification> begin(ReadPace pace) {
        work.run(result, () -> {
            if (isPinned()) {
                walk(pace);
            } else {
                result.complete(Verification.NOT_PINNED);
            }
        });
        return result;
    }

    private boolean isPinned() throws IOException {
        return pins.kind(pin.cid()).is(PinMode.ofDepth(pin.maxDepth()));
    }

    private void walk(ReadPace pace) {
        CompletableFuture<DagVerifier.Report> walk = new DagVerifier(this::read, 1, slice -> work.run(result, slice::run))
                .verify(pin.cid(), pin.maxDepth(), pace::afterBlock);
        result.whenComplete((verification, e) -> walk.cancel(false));
        walk.whenComplete((report, e) -> {
            if (e == null) {
                work.run(result, () -> result.complete(conclude(report)));
            } else {
                result.completeExceptionally(Work.failure(e));
            }
        });
    }

    private CompletionStage<ByteBuffer> read(Cid cid) {
        lastRead = cid;
        try {
            byte[] bytes = blocks.readUnchecked(cid.multihash(), probe);
            needsSync |= blocks.isUnsynced(cid.multihash());
            return bytes == null ? CompletableFuture.failedFuture(new ClusterException.NotFound("block not found"))
                    : CompletableFuture.completedFuture(ByteBuffer.wrap(bytes));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private Verification conclude(DagVerifier.Report report) throws IOException {
        // after an unpin, garbage collection may have removed blocks during the walk
        if (!isPinned()) {
            return Verification.NOT_PINNED;
        }
        if (!report.problem().isEmpty()) {
            // a checked read makes the store record the damage
            blocks.get(lastRead);
            return Verification.damaged(report.bytes(), report.problem());
        }
        // another member may give up its copy because of this answer
        if (needsSync) {
            blocks.sync(new WriteBatch());
        }
        return report.unchecked() == 0 ? Verification.intact(report.bytes())
                : new Verification(Verification.Result.UNCHECKED, report.bytes(), "");
    }
}
