package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.ipfs.http.internal.job.Job;
import io.holdfast.ipfs.http.internal.job.Jobs;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives readers only blocks that match their hash. If kubo's block is bad, a reader gets another member's, and kubo's is replaced in the
 * background. Thread-safe.
 */
@NullMarked
public final class CheckedReads {
    private static final Logger LOG = LoggerFactory.getLogger(CheckedReads.class);
    /** Kubo has this long to find a block before the members are asked too. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);
    /** Each replacement holds a block in memory. Beyond the limit a bad block stays until the next read or the scrub. */
    private static final int MAX_REPLACEMENTS = 4;

    private final MemberBlockFetcher members;
    private final BlockReplacer replacer;
    private final Jobs jobs;
    private final Semaphore replacements = new Semaphore(MAX_REPLACEMENTS);

    public CheckedReads(MemberBlockFetcher members, BlockReplacer replacer, Jobs jobs) {
        this.members = members;
        this.replacer = replacer;
        this.jobs = jobs;
    }

    /** The block that this read gives. Fails with {@code NotFound} if it is bad. */
    public CompletableFuture<ByteBuffer> local(Cid cid, Supplier<CompletableFuture<StoredBlock>> read) {
        return jobs.start(job -> job.step(read).thenApply(found -> {
            if (found.isInTheWay()) {
                replaceInBackground(cid, () -> members.fetch(cid, List.of()));
            }
            return found.goodBytes();
        }));
    }

    /** The block that this search gives, or else a member's. Fails with {@code NotFound} if kubo's is bad and no member has it. */
    public CompletableFuture<ByteBuffer> anywhere(Cid cid, Supplier<CompletableFuture<StoredBlock>> search) {
        return jobs.start(job -> {
            CompletableFuture<StoredBlock> searching = job.step(search);
            CompletableFuture<ByteBuffer> block = searching.thenCompose(found -> found.isGood()
                    ? CompletableFuture.completedFuture(found.bytes())
                    : fromMembers(job, cid).thenApply(given -> given.orElseGet(found::goodBytes)));
            job.pause(HEAD_START).thenRun(() -> {
                if (!searching.isDone()) {
                    fromMembers(job, cid).thenAccept(given -> given.ifPresent(block::complete));
                }
            });
            return block;
        });
    }

    private CompletableFuture<Optional<ByteBuffer>> fromMembers(Job job, Cid cid) {
        return job.step(() -> members.fetch(cid, List.of())).thenApply(given -> {
            given.ifPresent(good -> replaceInBackground(cid, () -> CompletableFuture.completedFuture(given)));
            // the reader moves the position of its buffer
            return given.map(ByteBuffer::duplicate);
        });
    }

    private void replaceInBackground(Cid cid, Supplier<CompletableFuture<Optional<ByteBuffer>>> fetch) {
        if (!replacements.tryAcquire()) {
            return;
        }
        fetch.get().thenCompose(given -> given.map(good -> replacer.replace(cid, good, () -> {}))
                .orElseGet(() -> CompletableFuture.completedFuture(null))).whenComplete((replaced, e) -> {
                    replacements.release();
                    if (e != null) {
                        LOG.warn("cannot store a member's copy of block {} in kubo: {}", cid, ClusterException.of(e).getMessage());
                    }
                });
    }
}
