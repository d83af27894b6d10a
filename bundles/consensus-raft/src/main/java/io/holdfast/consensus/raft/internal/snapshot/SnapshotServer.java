package io.holdfast.consensus.raft.internal.snapshot;

import io.holdfast.model.PeerId;
import io.holdfast.spi.host.HostException;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.host.Stream;
import io.holdfast.spi.state.Checkpoint;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives checkpoints to members that need one; each of them keeps a thread waiting, so not more than a few at a time. */
final class SnapshotServer implements ProtocolHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotServer.class);
    private static final int MOST_READERS = 4;
    /** Who has everything may take so long to make use of it. */
    private static final Duration USE = Duration.ofMinutes(10);

    private final Checkpoints checkpoints;
    private final Predicate<PeerId> mayRead;
    private final Duration patience;
    private final Executor threads;
    private final Semaphore places = new Semaphore(MOST_READERS);
    private final Set<Stream> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    SnapshotServer(Checkpoints checkpoints, Predicate<PeerId> mayRead, Duration patience, Executor threads) {
        this.checkpoints = checkpoints;
        this.mayRead = mayRead;
        this.patience = patience;
        this.threads = threads;
    }

    @Override
    public CompletionStage<Void> handle(Stream stream) {
        PeerId peer = stream.connection().peer();
        if (!mayRead.test(peer)) {
            LOG.warn("{} asks for a snapshot, but is no member", peer);
            return CompletableFuture.failedFuture(new HostException(HostException.Reason.GATED, peer + " is no member"));
        }
        if (!places.tryAcquire()) {
            stream.reset(Stream.RESOURCE_LIMIT_EXCEEDED);
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> over = new CompletableFuture<>();
        try {
            threads.execute(() -> serve(stream, over));
        } catch (RuntimeException e) {
            places.release();
            over.completeExceptionally(e);
        }
        return over;
    }

    private void serve(Stream stream, CompletableFuture<Void> over) {
        streams.add(stream);
        try {
            if (stopped) {
                throw new IOException("the consensus is stopped");
            }
            converse(new Talk(stream, patience));
            over.complete(null);
        } catch (IOException | RuntimeException e) {
            LOG.info("a snapshot for {} ended early: {}", stream.connection().peer(), e.getMessage());
            over.completeExceptionally(e);
        } finally {
            streams.remove(stream);
            places.release();
        }
    }

    private void converse(Talk talk) throws IOException {
        Wire.Hello wish = Wire.Hello.decode(talk.frame(Wire.MOST_REQUEST));
        Checkpoints.Lease lease;
        try {
            lease = checkpoints.lease(wish);
        } catch (IOException | RuntimeException e) {
            talk.frame(new Wire.Answer(String.valueOf(e.getMessage()), null, null).encode());
            return;
        }
        try (lease) {
            talk.frame(new Wire.Answer(null, lease.record(), lease.checkpoint()).encode());
            for (byte[] next = talk.frameOrEnd(Wire.MOST_REQUEST, USE); next != null; next = talk.frameOrEnd(Wire.MOST_REQUEST, USE)) {
                send(talk, lease, Wire.Request.decode(next));
            }
        }
    }

    private static void send(Talk talk, Checkpoints.Lease lease, Wire.Request request) throws IOException {
        if (request.file() < 0 || request.file() >= lease.checkpoint().files().size()) {
            throw new IOException("file " + request.file() + " is asked for, expected less than " + lease.checkpoint().files().size());
        }
        Checkpoint.Entry entry = lease.checkpoint().files().get(request.file());
        if (request.from() < 0 || request.from() > entry.length()) {
            throw new IOException("byte " + request.from() + " of " + entry.name() + " is asked for, expected at most " + entry.length());
        }
        try (RandomAccessFile file = new RandomAccessFile(lease.file(entry).toFile(), "r")) {
            file.seek(request.from());
            // a buffer each: what is written must not be changed until it has been taken, and then goes to be collected
            for (long left = entry.length() - request.from(); left > 0;) {
                byte[] bytes = new byte[(int) Math.min(left, Wire.CHUNK)];
                file.readFully(bytes);
                CRC32C crc = new CRC32C();
                crc.update(bytes);
                talk.write(ByteBuffer.allocate(2 * Integer.BYTES).putInt(bytes.length).putInt((int) crc.getValue()).flip());
                talk.write(ByteBuffer.wrap(bytes));
                left -= bytes.length;
            }
        }
    }

    /** Ends what is under way; takes nothing more. */
    void stop() {
        stopped = true;
        abort();
    }

    /** Ends the running transfers. */
    void abort() {
        streams.forEach(s -> s.reset(Stream.NO_ERROR));
    }
}
