package io.holdfast.http.internal.budget;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Api;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.Connection;
import org.jspecify.annotations.NullMarked;

/** The memory of one request, from its head until its Api has ended. Thread-safe. */
@NullMarked
public final class Reservation implements AutoCloseable {
    private static final long MIN_REQUEST_COST = 20 << 10;
    /** Jetty's header and output buffers. */
    private static final long TRANSFER_BUFFERS = 40 << 10;
    /** A client is stalled if it transfers fewer bytes than this while the node waits for one of the timeouts below. */
    private static final long PROGRESS_BYTES = 64 << 10;
    private static final long REQUEST_STALL_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long TRANSFER_STALL_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final ClientBudgets budgets;
    private final ClientConnection connection;
    private final String slot;
    private final BooleanSupplier isAnswering;
    private final long requestCost;
    private final boolean fits;
    private long transferCost;
    private boolean isClosed;
    private long sweptAt;
    private long waitedNanos;
    private long bytesAtProgress = -PROGRESS_BYTES;

    Reservation(ClientBudgets budgets, ClientConnection connection, String slot, BooleanSupplier isAnswering) {
        this.budgets = budgets;
        this.connection = connection;
        this.slot = slot;
        this.isAnswering = isAnswering;
        requestCost = Math.max(MIN_REQUEST_COST, connection.cost());
        fits = budgets.requests.add(requestCost) <= budgets.requests.capacity();
    }

    /** Charges a request and sets its attribute {@link Api#RESERVE_MEMORY}. The caller closes the result. */
    public static Reservation begin(String slot, HttpServletRequest request, HttpServletResponse response) {
        Connection connection = ServletContextRequest.getServletContextRequest(request).getConnectionMetaData().getConnection();
        Reservation reservation = ((ClientConnection) connection).beginRequest(slot, response::isCommitted);
        request.setAttribute(Api.RESERVE_MEMORY, (LongConsumer) reservation::reserve);
        return reservation;
    }

    /** Returns the given work, or work that answers 503 if too many requests are running. Health checks always pass. */
    public Function<Api, CompletionStage<Void>> admit(HttpServletRequest request, HttpServletResponse response,
            Function<Api, CompletionStage<Void>> work) {
        return fits ? work : api -> {
            if (api.isOpen(request) && request.getRequestURI().startsWith("/health")) {
                return work.apply(api);
            }
            ClusterException.NotReady busy = budgets.requests.refuse(requestCost);
            response.setHeader("Retry-After", Long.toString(busy.retryAfter().toSeconds()));
            return api.refuse(request, response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, busy.getMessage());
        };
    }

    private synchronized void reserve(long bytes) {
        long wanted = Math.max(budgets.minTransferCost, requestCost + TRANSFER_BUFFERS + Math.min(bytes, Long.MAX_VALUE / 2));
        if (isClosed || wanted <= transferCost) {
            return;
        }
        budgets.transfers.grow(slot, transferCost, wanted, isAnswering.getAsBoolean());
        if (!isTransfer()) {
            budgets.requests.add(-requestCost);
        }
        transferCost = wanted;
    }

    synchronized boolean isTransfer() {
        return transferCost > 0;
    }

    /** Takes a sample of the connection. Only the sweep calls it. */
    boolean isStalled(long nanoTime, boolean waitsForClient, long bytesMoved) {
        if (bytesMoved - bytesAtProgress >= PROGRESS_BYTES) {
            bytesAtProgress = bytesMoved;
            waitedNanos = 0;
        } else if (waitsForClient) {
            waitedNanos += nanoTime - sweptAt;
        }
        sweptAt = nanoTime;
        return waitsForClient && waitedNanos > (isTransfer() ? TRANSFER_STALL_NANOS : REQUEST_STALL_NANOS);
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        if (isTransfer()) {
            budgets.transfers.release(slot, transferCost);
        } else {
            budgets.requests.add(-requestCost);
        }
        connection.endRequest();
    }
}
