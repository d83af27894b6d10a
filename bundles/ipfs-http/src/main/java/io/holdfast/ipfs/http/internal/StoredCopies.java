package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.hold.GcGuard;
import io.holdfast.ipfs.http.internal.job.Job;
import io.holdfast.ipfs.http.internal.job.Jobs;
import io.holdfast.ipfs.http.internal.repair.BlockReplacer;
import io.holdfast.ipfs.http.internal.repair.CheckedReads;
import io.holdfast.ipfs.http.internal.repair.HealingUpload;
import io.holdfast.ipfs.http.internal.repair.MemberBlockFetcher;
import io.holdfast.ipfs.http.internal.repair.PinRepair;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.unixfs.DagVerifier;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The connector's calls that guarantee correct bytes: checked reads, healing writes, and the verification and repair of pins. Thread-safe.
 */
@NullMarked
final class StoredCopies implements AutoCloseable {
    private static final int READS_PER_WALK = 4;

    private final HttpIpfsConnector kubo;
    private final Duration requestTimeout;
    private final Jobs jobs;
    private final GcGuard guard;
    private final KuboBlockCalls blocks;
    private final PinRepair.Tools tools;
    private final CheckedReads reads;

    /** Creates the calls. An upload stays protected from garbage collection for {@code linger} after its end. */
    StoredCopies(HttpIpfsConnector kubo, KuboSettings settings, Workers workers, Supplier<Optional<BlockExchange>> exchange,
            Duration linger) {
        this.kubo = kubo;
        requestTimeout = settings.requestTimeout();
        jobs = new Jobs(workers.timer());
        // the tracker gives up a pin or a repair that waits for pin_timeout, so all waits are shorter
        Duration patience = settings.pinTimeout().dividedBy(4);
        guard = new GcGuard(() -> new ImportHold(kubo, workers.callbacks(), requestTimeout),
                new GcGuard.Limits(linger, patience.multipliedBy(2)), workers.timer());
        blocks = new KuboBlockCalls(kubo, guard, jobs, workers.callbacks(), requestTimeout);
        tools = new PinRepair.Tools(blocks, new DagVerifier(blocks::read, READS_PER_WALK, workers.walks()),
                new MemberBlockFetcher(exchange, jobs),
                new BlockReplacer(blocks, jobs, patience), patience);
        reads = new CheckedReads(tools.members(), tools.replacer(), jobs);
    }

    CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        return reads.anywhere(cid, () -> blocks.search(cid, requestTimeout));
    }

    CompletableFuture<ByteBuffer> getLocalBlock(Cid cid) {
        return reads.local(cid, () -> blocks.inspectForReader(cid));
    }

    /** Stores a block with {@code write}, which also checks the bytes, and replaces a bad block for which kubo has skipped it. */
    CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data, Supplier<CompletableFuture<Void>> write) {
        return jobs.start(job -> guard.beforeSingleBlock()
                .thenCompose(held -> job.step(() -> blocks.inspect(cid)).handle((found, e) -> e == null && found.isInTheWay()))
                .thenCompose(isBad -> job.step(write).thenCompose(written -> isBad
                        ? job.step(() -> tools.replacer().replace(cid, data, () -> {}))
                        : CompletableFuture.completedFuture(null))));
    }

    /** Delays garbage collection as a call of {@link #putBlock} does. */
    void delayCollection() {
        guard.beforeSingleBlock();
    }

    BlockUpload healing(BlockUpload upload) {
        return new HealingUpload(upload, guard.begin(), tools, jobs, Blocks::isLeaf);
    }

    CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress, Runnable ifNew) {
        return jobs.start(job -> new StoredPin(kubo, tools.verifier(), job, pin, guard.claim(pin.cid()), counting(progress)).run(ifNew));
    }

    CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        return jobs.start(job -> ifPinned(job, pin,
                () -> job.step(() -> tools.verifier().verify(pin.cid(), pin.maxDepth(), pace::afterBlock))
                        // an unpin during the walk is no damage, and no intact copy either
                        .thenCompose(report -> ifPinned(job, pin, () -> CompletableFuture.completedFuture(verdict(report))))));
    }

    private CompletableFuture<Verification> ifPinned(Job job, Pin pin, Supplier<CompletableFuture<Verification>> then) {
        return job.step(() -> kubo.pinStatus(pin.cid(), PinMode.ofDepth(pin.maxDepth()))).thenCompose(
                status -> status.isPinned(pin.maxDepth()) ? then.get() : CompletableFuture.completedFuture(Verification.NOT_PINNED));
    }

    private static Verification verdict(DagVerifier.Report report) {
        if (!report.problem().isEmpty()) {
            return Verification.damaged(report.bytes(), report.problem());
        }
        return report.unchecked() > 0 ? Verification.UNCHECKED : Verification.intact(report.bytes());
    }

    CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        Runnable onProgress = counting(progress);
        return jobs.start(job -> connectOrigins(job, pin).thenCompose(tried -> new PinRepair(tools, job, pin, onProgress).run())
                .thenCompose(whole -> job.step(() -> kubo.pin(pin, reached -> onProgress.run()))));
    }

    /** A repair asks kubo's network only if kubo has a peer, so it waits a little for the origins. Never fails for one of them. */
    private CompletableFuture<?> connectOrigins(Job job, Pin pin) {
        CompletableFuture<?>[] attempts = Pinning.origins(pin).stream()
                .map(origin -> job.step(() -> kubo.swarmConnect(origin)).exceptionally(e -> null)).toArray(CompletableFuture[]::new);
        return CompletableFuture.anyOf(CompletableFuture.allOf(attempts), job.pause(tools.searchTime().dividedBy(4)));
    }

    /** Tells the consumer how often it has run, in order. */
    private static Runnable counting(LongConsumer progress) {
        long[] count = {0};
        return () -> {
            synchronized (count) {
                progress.accept(++count[0]);
            }
        };
    }

    @Override
    public void close() {
        jobs.close();
    }
}
