package io.holdfast.http.internal;

import io.holdfast.http.internal.budget.ClientTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.NullMarked;

/**
 * A socket that can tell whether its client has closed it while a request is being answered. Jetty does not read then, and a pending read
 * would break its next request. So one byte is read ahead, as Go's server does, and kept for Jetty if there is one.
 */
@NullMarked
final class WatchedSocket extends SocketChannelEndPoint implements ClientTransport {
    /** Room for the alert that a TLS client sends before it closes. */
    private static final int TLS_AHEAD = 128;

    private final Executor executor;
    private final ByteBuffer ahead;

    WatchedSocket(SocketChannel channel, ManagedSelector selector, SelectionKey key, Scheduler scheduler, Executor executor,
            boolean isTls) {
        super(channel, selector, key, scheduler);
        this.executor = executor;
        this.ahead = BufferUtil.allocate(isTls ? TLS_AHEAD : 1);
    }

    /** Not known, thus false, when the client has already sent more, or while Jetty waits for bytes itself. */
    @Override
    public boolean isClosedByClient() throws IOException {
        synchronized (ahead) {
            return !isOpen() || (!isFillInterested() && ahead.remaining() < ahead.capacity() && super.fill(ahead) < 0);
        }
    }

    @Override
    public int bytesAhead() {
        synchronized (ahead) {
            return ahead.remaining();
        }
    }

    @Override
    public int fill(ByteBuffer buffer) throws IOException {
        synchronized (ahead) {
            return ahead.hasRemaining() ? BufferUtil.append(buffer, ahead) : super.fill(buffer);
        }
    }

    @Override
    protected void needsFillInterest() {
        boolean isThere;
        synchronized (ahead) {
            isThere = ahead.hasRemaining();
        }
        if (isThere) {
            executor.execute(getFillInterest()::fillable);
        } else {
            super.needsFillInterest();
        }
    }
}
