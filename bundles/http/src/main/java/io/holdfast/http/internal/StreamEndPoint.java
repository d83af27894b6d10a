package io.holdfast.http.internal;

import io.holdfast.http.internal.budget.ClientTransport;
import io.holdfast.model.Multiaddr;
import io.holdfast.spi.host.Stream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A stream of a libp2p host as a connection of Jetty's. It holds a few pieces at most, so the slower side sets the pace. */
@NullMarked
final class StreamEndPoint extends AbstractEndPoint implements ClientTransport {
    private static final int PIECE = 32 * 1024;
    /** Read ahead: clients send a body in pieces of a few bytes and large ones by turns, and each costs a change of threads. */
    private static final int AHEAD = 8;
    /** For the client to take the rest of the answer, and to end its side. */
    private static final long LINGER_SECONDS = 10;

    private final Stream stream;
    private final Executor executor;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Object lock = new Object();
    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private boolean isReading;
    private boolean hasEnded;
    private boolean isWriting;
    private @Nullable Throwable failure;
    /** The last answer was given whole. */
    private volatile boolean hasAnswered;

    /** @param executor runs what Jetty does: the network's threads must not be held up */
    StreamEndPoint(Stream stream, Scheduler scheduler, Executor executor) {
        super(scheduler);
        this.stream = stream;
        this.executor = executor;
    }

    /** Completes when Jetty has closed it, and fails when that was before the end of an answer. */
    CompletionStage<Void> closed() {
        return closed;
    }

    @Override
    public int bytesAhead() {
        synchronized (lock) {
            return received.stream().mapToInt(ByteBuffer::remaining).sum();
        }
    }

    @Override
    public boolean isClosedByClient() {
        synchronized (lock) {
            return !isOpen() || (hasEnded && received.isEmpty());
        }
    }

    @Override
    public int fill(ByteBuffer buffer) {
        int filled = 0;
        boolean isOver;
        synchronized (lock) {
            for (int n = 1; n > 0 && !received.isEmpty(); filled += n) {
                n = BufferUtil.append(buffer, received.element());
                if (!received.element().hasRemaining()) {
                    received.remove();
                }
            }
            isOver = filled == 0 && received.isEmpty() && hasEnded;
        }
        if (isOver) {
            shutdownInput();
            return -1;
        }
        notIdle();
        readAhead();
        return filled;
    }

    @Override
    protected void needsFillInterest() {
        boolean isThere;
        synchronized (lock) {
            isThere = !received.isEmpty() || hasEnded;
        }
        if (isThere) {
            executor.execute(getFillInterest()::fillable);
        } else {
            readAhead();
        }
    }

    private void readAhead() {
        synchronized (lock) {
            if (isReading || hasEnded || received.size() >= AHEAD) {
                return;
            }
            isReading = true;
        }
        stream.read(PIECE).whenComplete(this::read);
    }

    private void read(@Nullable ByteBuffer bytes, @Nullable Throwable e) {
        synchronized (lock) {
            isReading = false;
            if (bytes != null && bytes.hasRemaining()) {
                received.add(bytes);
            } else {
                hasEnded = true;
            }
        }
        if (isFillInterested()) {
            executor.execute(getFillInterest()::fillable);
        }
        readAhead();
    }

    @Override
    public boolean flush(ByteBuffer... buffers) throws EofException {
        ByteBuffer piece;
        synchronized (lock) {
            if (failure != null) {
                throw new EofException(failure);
            }
            long length = Math.min(PIECE, BufferUtil.remaining(buffers));
            if (length == 0 || isWriting) {
                return length == 0;
            }
            isWriting = true;
            piece = ByteBuffer.allocate((int) length);
        }
        for (ByteBuffer buffer : buffers) {
            BufferUtil.put(buffer, piece);
        }
        notIdle();
        stream.write(piece.flip()).whenComplete((v, e) -> written(e));
        return BufferUtil.remaining(buffers) == 0;
    }

    private void written(@Nullable Throwable e) {
        synchronized (lock) {
            isWriting = false;
            failure = e;
        }
        if (getWriteFlusher().isPending()) {
            executor.execute(getWriteFlusher()::completeWrite);
        }
    }

    @Override
    protected void onIncompleteFlush() {
        synchronized (lock) {
            if (isWriting) {
                return;
            }
        }
        executor.execute(getWriteFlusher()::completeWrite);
    }

    @Override
    protected void doShutdownOutput() {
        hasAnswered = true;
        stream.closeWrite();
    }

    @Override
    public void onClose(@Nullable Throwable reason) {
        super.onClose(reason);
        // after the last answer Jetty closes with a reason, too; a reset would take from the client what it has not read yet
        if (reason == null || hasAnswered) {
            getScheduler().schedule(() -> stream.reset(Stream.NO_ERROR), LINGER_SECONDS, TimeUnit.SECONDS);
            closed.complete(null);
        } else {
            closed.completeExceptionally(reason);
        }
    }

    @Override
    public Object getTransport() {
        return stream;
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return socket(stream.connection().localAddress());
    }

    @Override
    public @Nullable SocketAddress getRemoteSocketAddress() {
        return socket(stream.connection().remoteAddress());
    }

    private static @Nullable SocketAddress socket(Multiaddr address) {
        String host = address.value("ip4").or(() -> address.value("ip6")).orElse(null);
        String port = address.value("tcp").orElse(null);
        return host == null || port == null ? null : new InetSocketAddress(host, Integer.parseInt(port));
    }
}
