package io.holdfast.http.internal.access;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Access.Verdict;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Connector;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits a request only on an enabled listener and with the consent of {@link Access}. Cuts off a running request when that consent ends.
 * Thread-safe.
 */
@NullMarked
public final class RequestAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(RequestAdmission.class);
    /** Running requests continue this long without an Access, so the update of a plug-in cuts no upload. */
    private static final Duration SWAP_GRACE = Duration.ofSeconds(10);

    private final Supplier<Optional<Access>> access;
    private final Set<Connector> enabled = ConcurrentHashMap.newKeySet();
    private final Map<HttpServletRequest, Permit> running = new ConcurrentHashMap<>();
    private volatile long accessSeenNanos = System.nanoTime();

    private record Permit(Access issuer, String slot, boolean isOpen, EndPoint connection) {}

    /** @param access gives the service that decides at the moment; empty = nobody passes */
    public RequestAdmission(Supplier<Optional<Access>> access) {
        this.access = access;
    }

    /** Lets a listener take requests. Call this after its rules are set. */
    public void enable(Connector listener) {
        enabled.add(listener);
    }

    /** Refuses further requests on a listener, also on its open connections. Call this before its rules go. */
    public void disable(Connector listener) {
        enabled.remove(listener);
    }

    /** Refuses further requests on all listeners. */
    public void disableAll() {
        enabled.clear();
    }

    /**
     * Judges a request. If it passes, it is watched until {@link #ended}.
     *
     * @throws ClusterException.NotReady if no rules apply to the request's listener
     */
    public Verdict judge(String slot, HttpServletRequest request, boolean isOpen) {
        ConnectionMetaData connection = ServletContextRequest.getServletContextRequest(request).getConnectionMetaData();
        requireEnabled(connection);
        Access judge = access.get().orElseThrow(RequestAdmission::noRules);
        Verdict verdict = judge.judge(slot, request, isOpen);
        // If the listener was disabled meanwhile, the verdict may follow the rules of its successor.
        requireEnabled(connection);
        if (verdict.passes()) {
            running.put(request, new Permit(judge, slot, isOpen, connection.getConnection().getEndPoint()));
        }
        return verdict;
    }

    private void requireEnabled(ConnectionMetaData connection) {
        if (!enabled.contains(connection.getConnector()) || !connection.getConnection().getEndPoint().isOpen()) {
            throw noRules();
        }
    }

    private static ClusterException noRules() {
        return new ClusterException.NotReady("this listener has no access rules at the moment", Duration.ofSeconds(1));
    }

    /** Stops watching a request. Call this before Jetty recycles it. */
    public void ended(HttpServletRequest request) {
        running.remove(request);
    }

    /** Closes the connection of each request that is no longer allowed. Call this a few times a second. */
    public void sweep(long nowNanos) {
        Access judge = access.get().orElse(null);
        if (judge != null) {
            accessSeenNanos = nowNanos;
        } else if (nowNanos - accessSeenNanos < SWAP_GRACE.toNanos()) {
            return;
        }
        running.forEach((request, permit) -> {
            if ((judge == null || !renew(judge, request, permit)) && running.remove(request) != null) {
                permit.connection.close();
            }
        });
    }

    private boolean renew(Access judge, HttpServletRequest request, Permit permit) {
        try {
            if (judge.equals(permit.issuer)) {
                return judge.isStillAllowed(permit.slot, request, permit.isOpen);
            }
            running.replace(request, new Permit(judge, permit.slot, permit.isOpen, permit.connection));
            return judge.judge(permit.slot, request, permit.isOpen).passes();
        } catch (RuntimeException | LinkageError e) {
            LOG.debug("{}: a running request cannot be judged again", permit.slot, e);
            return false;
        }
    }
}
