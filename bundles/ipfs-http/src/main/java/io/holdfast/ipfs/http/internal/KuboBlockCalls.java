package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.hold.GcGuard;
import io.holdfast.ipfs.http.internal.job.Jobs;
import io.holdfast.ipfs.http.internal.repair.KuboBlocks;
import io.holdfast.ipfs.http.internal.repair.StoredBlock;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** {@link KuboBlocks} over kubo's RPC. Source: kubo's {@code block}, {@code filestore verify} and {@code repo verify} commands. */
@NullMarked
final class KuboBlockCalls implements KuboBlocks {
    private static final int CBOR = 0x51;

    private final HttpIpfsConnector kubo;
    private final GcGuard guard;
    private final Jobs jobs;
    private final Executor hashing;
    private final Duration timeout;

    KuboBlockCalls(HttpIpfsConnector kubo, GcGuard guard, Jobs jobs, Executor hashing, Duration timeout) {
        this.kubo = kubo;
        this.guard = guard;
        this.jobs = jobs;
        this.hashing = hashing;
        this.timeout = timeout;
    }

    @Override
    public CompletableFuture<ByteBuffer> read(Cid cid) {
        return jobs.start(job -> job.step(() -> kubo.block(cid, stored(cid))).exceptionally(e -> fault(e).goodBytes()));
    }

    @Override
    public CompletableFuture<StoredBlock> inspect(Cid cid) {
        return checked(cid, stored(cid));
    }

    /** As {@link #inspect}, for a reader. Readers have their own lane, so checks never delay them. */
    CompletableFuture<StoredBlock> inspectForReader(Cid cid) {
        return checked(cid, Call.Request.localBlock(offline(cid), timeout));
    }

    @Override
    public CompletableFuture<StoredBlock> search(Cid cid, Duration limit) {
        return checked(cid, Call.Request.lookup("block/get?arg=" + cid, limit));
    }

    private Call.Request stored(Cid cid) {
        return Call.Request.check(offline(cid), timeout);
    }

    private static String offline(Cid cid) {
        return "block/get?arg=" + cid + "&offline=true";
    }

    private CompletableFuture<StoredBlock> checked(Cid cid, Call.Request request) {
        return jobs.start(job -> job.step(() -> kubo.block(cid, request))
                .handleAsync((bytes, e) -> e == null ? StoredBlock.of(cid, bytes) : fault(e), hashing));
    }

    /** Throws the failure again if it says nothing about the block. */
    private static StoredBlock fault(Throwable failure) {
        ClusterException e = ClusterException.of(failure);
        String text = String.valueOf(e.getMessage());
        if (e instanceof ClusterException.NotFound) {
            return StoredBlock.failed(StoredBlock.Condition.MISSING, text);
        }
        if (KuboErrors.isHashMismatch(e)) {
            return StoredBlock.failed(StoredBlock.Condition.ALTERED, text);
        }
        if (KuboErrors.isUnreadable(e)) {
            return StoredBlock.failed(StoredBlock.Condition.UNREADABLE, text);
        }
        throw e;
    }

    @Override
    public CompletableFuture<Void> put(Cid cid, ByteBuffer block) {
        return kubo.putAlone(cid, block);
    }

    @Override
    public CompletableFuture<Void> removeReference(Cid cid) {
        return kubo.lines(Call.Request.of("filestore/verify?remove-bad-blocks=true&arg=" + cid, timeout), (bytes, offset, length) -> {});
    }

    /** Kubo keeps pins by CID and blocks by hash. The same hash with another codec names the same file, and no pin. */
    @Override
    public CompletableFuture<Void> remove(Cid cid, Duration limit) {
        String path = "block/rm?force=true&arg=" + Cid.v1(cid.codec() == CBOR ? Cid.RAW : CBOR, cid.multihash());
        return guard.without(() -> kubo.lines(Call.Request.slow(path, limit), (bytes, offset, length) -> {
            String error = Json.text(Lines.object(path, bytes, offset, length), "Error");
            if (!error.isEmpty()) {
                throw KuboErrors.inStream(path, 200, error);
            }
        }));
    }

    @Override
    public CompletableFuture<Void> removeAllAltered(Runnable onBlock) {
        return kubo.lines(Call.Request.stream("repo/verify?drop=true", timeout), (bytes, offset, length) -> onBlock.run());
    }

    @Override
    public CompletableFuture<Boolean> hasPeers() {
        return kubo.swarmPeers().thenApply(peers -> !peers.isEmpty());
    }

    @Override
    public boolean isFetching() {
        return kubo.pinsUnderWay().stream().anyMatch(pin -> pin.blocks() > 0);
    }
}
