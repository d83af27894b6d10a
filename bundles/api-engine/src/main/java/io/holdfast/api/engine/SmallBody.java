package io.holdfast.api.engine;

import io.holdfast.model.ClusterException;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.function.Consumer;

/** Reads a request's body that has no reason to be large, without holding a thread. */
public final class SmallBody implements ReadListener {
    private static final int MOST = 4 * 1024;
    private static final int FIRST = 1024;
    /** Bytes of heap for each byte of parsed JSON, if it has many short keys. */
    private static final int PARSED = 16;
    // what is longer is read on for a while: closing a connection with unread input would reset it, and the answer would be lost
    private static final int READ_ON = 1 << 20;
    private static final long MAX_MILLIS = 10_000;

    private final Exchange exchange;
    private final ServletInputStream in;
    private final Consumer<byte[]> handler;
    private final int most;
    private byte[] buffer = new byte[FIRST];
    private int size;
    private long bytes;
    private ClusterException.NotReady busy;

    private SmallBody(Exchange exchange, int most, Consumer<byte[]> handler) throws IOException {
        this.most = most;
        this.exchange = exchange;
        this.handler = handler;
        in = exchange.request.getInputStream();
    }

    /** Hands the body to this handler, which answers, as a route does. */
    public static void read(Exchange exchange, Timer timer, Consumer<byte[]> handler) {
        read(exchange, timer, MOST, handler);
    }

    /** As {@link #read(Exchange, Timer, Consumer)}, of a body with so many bytes at most. */
    public static void read(Exchange exchange, Timer timer, int most, Consumer<byte[]> handler) {
        try {
            SmallBody body = new SmallBody(exchange, most, handler);
            timer.unlessDone(exchange.done, MAX_MILLIS, body::late);
            body.in.setReadListener(body);
        } catch (IOException e) {
            exchange.done.completeExceptionally(e);
        }
    }

    private void late() {
        if (!in.isFinished()) {
            exchange.done.completeExceptionally(new InterruptedIOException("the body did not come within " + MAX_MILLIS + " ms"));
        }
    }

    @Override
    public void onDataAvailable() throws IOException {
        while (in.isReady() && !in.isFinished()) {
            if (size == buffer.length && size <= most && busy == null) {
                grow();
            }
            // what is too long is of no use any more
            boolean isTooLong = size > most || busy != null;
            int at = isTooLong ? 0 : size;
            int n = in.read(buffer, at, buffer.length - at);
            if (n > 0) {
                size = isTooLong ? size : at + n;
                bytes += n;
            }
            if (bytes > READ_ON) {
                throw new IOException("a body of more than " + READ_ON + " bytes");
            }
        }
    }

    private void grow() {
        int length = Math.min(2 * size, most + 1);
        try {
            if (size > MOST) {
                exchange.reserve((long) PARSED * length);
            }
            buffer = Arrays.copyOf(buffer, length);
        } catch (ClusterException.NotReady e) {
            busy = e;
        }
    }

    @Override
    public void onAllDataRead() {
        try {
            if (busy != null) {
                throw busy;
            }
            if (size > most) {
                throw new ClusterException.Invalid("error decoding request body: it is longer than " + most + " bytes");
            }
            handler.accept(Arrays.copyOf(buffer, size));
        } catch (ClusterException e) {
            exchange.error(e);
        }
    }

    @Override
    public void onError(Throwable error) {
        exchange.done.completeExceptionally(error);
    }
}
