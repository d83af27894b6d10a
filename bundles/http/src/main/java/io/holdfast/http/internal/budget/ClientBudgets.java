package io.holdfast.http.internal.budget;

import com.sun.management.UnixOperatingSystemMXBean;
import io.holdfast.spi.metric.MetricSink;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.io.ArrayByteBufferPool;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory and the file descriptors that the clients of all listeners hold. A client draws on one budget at a time: connections
 * between its requests, requests while an Api answers it, and transfers once that Api has reserved memory. Thread-safe.
 */
@NullMarked
public final class ClientBudgets {
    private static final long POOLED_HEAP = 4 << 20;
    private static final long POOLED_DIRECT = 16 << 20;

    final Budget connections;
    final Budget requests;
    final TransferBudget transfers;
    /** If file descriptors are scarce, each client is charged more, so the budget runs out before they do. */
    final long minConnectionCost;
    final long minTransferCost;
    /** The memory of closed connections that Jetty has not freed yet. */
    final AtomicLong closingBytes = new AtomicLong();
    private final Set<ClientConnection> open = ConcurrentHashMap.newKeySet();
    /** The next connections to close. */
    private final Queue<Candidate> candidates = new ArrayDeque<>();

    private record Candidate(ClientConnection connection, long idleMillis, long bytes) {
        long waste() {
            return (idleMillis + 1) * bytes;
        }
    }

    /** Budgets that fit this process. */
    public ClientBudgets() {
        this(Runtime.getRuntime().maxMemory(), maxFileDescriptors());
    }

    ClientBudgets(long heap, long fileDescriptors) {
        connections = new Budget("connections", heap / 5);
        requests = new Budget("requests", heap / 6);
        transfers = new TransferBudget(heap / 5 * 2);
        minConnectionCost = connections.capacity() / (fileDescriptors / 2);
        minTransferCost = transfers.total.capacity() / (fileDescriptors / 8);
    }

    private static long maxFileDescriptors() {
        long max = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean os
                ? os.getMaxFileDescriptorCount()
                : 0;
        return max > 0 ? max : Integer.MAX_VALUE;
    }

    /** A pool that keeps few unused buffers: no budget pays for them. */
    public static ByteBufferPool bufferPool() {
        return new ArrayByteBufferPool(0, 4 << 10, 64 << 10, Integer.MAX_VALUE, POOLED_HEAP, POOLED_DIRECT);
    }

    /** Makes connections that draw on these budgets. */
    public HttpConnectionFactory connectionFactory(HttpConfiguration http) {
        // Jetty's header cache would take 100 kB for each connection
        http.setHeaderCacheSize(0);
        return new HttpConnectionFactory(http) {
            @Override
            public Connection newConnection(Connector connector, EndPoint endPoint) {
                ClientConnection connection = new ClientConnection(ClientBudgets.this, http, connector, endPoint);
                connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
                return configure(connection, connector, endPoint);
            }
        };
    }

    void opened(ClientConnection connection) {
        open.add(connection);
    }

    void closed(ClientConnection connection) {
        open.remove(connection);
    }

    /** Closes connections until the rest fit. Each thread that has added memory does so itself, so clients cannot outrun it. */
    void evictIfFull() {
        while (freeForConnections() < 0) {
            Candidate next = nextCandidate();
            if (next == null) {
                return;
            }
            if (next.connection.idleMillis() >= next.idleMillis) {
                next.connection.evictIfIdle();
            }
        }
    }

    private synchronized @Nullable Candidate nextCandidate() {
        if (candidates.isEmpty()) {
            List<Candidate> idle = open.stream().map(connection -> new Candidate(connection, connection.idleMillis(), connection.charged()))
                    .filter(candidate -> candidate.bytes > 0).sorted(Comparator.comparingLong(Candidate::waste).reversed()).toList();
            // an eighth at a time, to sort less often
            candidates.addAll(idle.subList(0, (idle.size() + 7) / 8));
        }
        return candidates.poll();
    }

    private long freeForConnections() {
        return connections.capacity() - connections.used() - requests.used();
    }

    /** Closes stalled clients whose memory others need. One thread calls it a few times a second. */
    public void sweep(long nanoTime) {
        boolean areTransfersScarce = transfers.pollRefusal();
        boolean areRequestsScarce = requests.used() > requests.capacity() / 2;
        open.forEach(connection -> connection.sweep(nanoTime, areRequestsScarce, areTransfersScarce));
        evictIfFull();
        synchronized (this) {
            candidates.clear();
        }
    }

    public void collect(MetricSink sink) {
        List.of(connections, requests, transfers.total).forEach(budget -> budget.collect(sink));
    }
}
