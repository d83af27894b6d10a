package io.holdfast.http.internal.budget;

import java.util.function.BooleanSupplier;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An HTTP connection that charges its estimated memory, heap and direct, to the budgets. */
@NullMarked
final class ClientConnection extends HttpConnection {
    private static final int PLAIN = 6 << 10;
    private static final int TLS = 32 << 10;
    /** Jetty's input, header and output buffers, which it keeps while a client does not take its answer. */
    private static final int BUFFERS = 72 << 10;
    /** The parser's text buffers keep their largest size, and the request holds copies. */
    private static final int PER_HEAD_BYTE = 4;
    /** For each header and query parameter. */
    private static final int PER_FIELD = 160;
    private static final int MAX_TRAILERS = 16;
    private static final int MAX_HEADERS = 256;
    private static final int MAX_DELAYS = 100;

    private final ClientBudgets budgets;
    private final AbstractEndPoint transport;
    private final Object lock = new Object();
    private int fields;
    private volatile long headCost;
    private volatile long charged;
    private long closing;
    private boolean isClosed;
    private volatile @Nullable Reservation running;

    ClientConnection(ClientBudgets budgets, HttpConfiguration http, Connector connector, EndPoint endPoint) {
        super(http, connector, endPoint);
        this.budgets = budgets;
        this.transport = (AbstractEndPoint) ClientTransport.below(endPoint);
    }

    @Override
    protected RequestHandler newRequestHandler() {
        return new FieldCounter();
    }

    @Override
    public void onOpen() {
        budgets.opened(this);
        charge();
        budgets.evictIfFull();
        super.onOpen();
    }

    @Override
    public void onFillable() {
        read(0);
    }

    /** Jetty frees a closed connection in a queued task. If those tasks hold much memory, this read lets them run first. */
    private void read(int delays) {
        if (running == null && delays < MAX_DELAYS && budgets.closingBytes.get() > budgets.connections.capacity() / 4) {
            getExecutor().execute(() -> read(delays + 1));
            return;
        }
        super.onFillable();
        weighHead();
        charge();
        budgets.evictIfFull();
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        release(false);
        super.onClose(cause);
    }

    /** Until {@link #endRequest}, the reservation pays for this connection. */
    Reservation beginRequest(String slot, BooleanSupplier isAnswering) {
        weighHead();
        Reservation reservation = new Reservation(budgets, this, slot, isAnswering);
        running = reservation;
        charge();
        return reservation;
    }

    void endRequest() {
        running = null;
        charge();
    }

    private void weighHead() {
        headCost = Math.max(headCost, (long) PER_HEAD_BYTE * getParser().getHeaderLength() + (long) PER_FIELD * fields);
    }

    long cost() {
        int base = getEndPoint() instanceof EndPoint.Wrapper ? TLS : PLAIN;
        return Math.max(budgets.minConnectionCost, base + headCost);
    }

    private void charge() {
        int ahead = transport instanceof ClientTransport reader ? reader.bytesAhead() : 0;
        synchronized (lock) {
            long cost = isClosed || running != null ? 0 : cost() + ahead + (isWriteBlocked() ? BUFFERS : 0);
            if (cost != charged) {
                budgets.connections.add(cost - charged);
                charged = cost;
            }
        }
    }

    private void release(boolean isStillHeld) {
        synchronized (lock) {
            if (!isStillHeld) {
                budgets.closingBytes.addAndGet(-closing);
                closing = 0;
            } else if (!isClosed) {
                closing = charged;
                budgets.closingBytes.addAndGet(closing);
            }
            isClosed = true;
        }
        charge();
        budgets.closed(this);
    }

    private boolean isWriteBlocked() {
        return transport.getWriteFlusher().isPending();
    }

    long charged() {
        return charged;
    }

    long idleMillis() {
        return transport.getIdleFor();
    }

    /** Closes this connection unless an Api is answering it. */
    void evictIfIdle() {
        if (charged > 0) {
            budgets.connections.countRefusal();
            cut();
        }
    }

    void sweep(long nanoTime, boolean areRequestsScarce, boolean areTransfersScarce) {
        charge();
        Reservation request = running;
        if (request != null && request.isStalled(nanoTime, isWriteBlocked() || transport.isFillInterested(), getBytesIn() + getBytesOut())
                && (request.isTransfer() ? areTransfersScarce : areRequestsScarce)) {
            cut();
        }
    }

    private void cut() {
        release(true);
        transport.close(new EofException("the client is silent, and others need its memory"));
    }

    private final class FieldCounter extends RequestHandler {
        private int headers;
        private int trailers;

        @Override
        public void startRequest(String method, String uri, HttpVersion version) {
            fields = 0;
            headers = 0;
            trailers = 0;
            for (int at = uri.indexOf('&'); at >= 0; at = uri.indexOf('&', at + 1)) {
                fields++;
            }
            super.startRequest(method, uri, version);
        }

        @Override
        public void parsedHeader(HttpField field) {
            if (++headers > MAX_HEADERS) {
                throw new HttpException.RuntimeException(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431);
            }
            fields++;
            super.parsedHeader(field);
        }

        @Override
        public void parsedTrailer(HttpField field) {
            if (++trailers <= MAX_TRAILERS) {
                super.parsedTrailer(field);
            }
        }
    }
}
