package io.holdfast.ipfs.http.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the daemon can be reached. While it cannot, calls fail at once, but for one in each period that tries; the period grows
 * to a cap low enough that a restart of the daemon is noticed quickly. One thread only,
 * unless said otherwise.
 */
final class Availability {
    private static final Logger LOG = LoggerFactory.getLogger(Availability.class);
    private static final long FIRST = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CAP = TimeUnit.MILLISECONDS.toNanos(1500);

    /** After so long a call is worth repeating when it was this peer that broke it off. */
    static final Duration SOON = Duration.ofMillis(200);

    private final String daemon;
    private final EventListener events;
    private final RestartWatch restarts = new RestartWatch(System.nanoTime());
    private volatile boolean wasUp;
    private volatile String reason;
    private long period;
    private long failedAt;
    private long retryAt;

    /** @param events are told when it leaves and when it is back */
    Availability(String daemon, EventListener events) {
        this.daemon = daemon;
        this.events = events;
    }

    /** What to fail a new call with; null when it may try. */
    ClusterException refuse(long now) {
        if (reason == null) {
            return null;
        }
        if (now - retryAt >= 0) {
            retryAt = now + period;
            return null;
        }
        return error(retryAt - now);
    }

    /**
     * No connection could be made, for this reason.
     *
     * @param began when it was tried: of several attempts at once only the first counts
     */
    ClusterException failed(String reason, long began, long now) {
        if (this.reason == null) {
            LOG.warn("IPFS daemon at {} is not reachable: {}", daemon, reason);
            period = FIRST;
            events.happened(Event.of(EventKind.IPFS_DOWN, Instant.now(), Map.of("daemon", daemon, "error", reason)));
        } else if (began - failedAt >= 0) {
            period = Math.min(CAP, period * 2);
        } else {
            return error(retryAt - now);
        }
        this.reason = reason;
        failedAt = now;
        retryAt = now + period;
        return error(period);
    }

    /** A connection was made. */
    void succeeded() {
        if (reason != null) {
            LOG.info("IPFS daemon at {} is reachable again", daemon);
            reason = null;
            restarts.announced();
            announce();
        }
    }

    /** Tells of restarts that no failed connection has shown. */
    RestartWatch restarts() {
        return restarts;
    }

    /** Whether the daemon has left or may have restarted, and has not answered since. */
    boolean needsAnswer() {
        return reason != null || wasUp && restarts.hasDoubt();
    }

    /** Announces a restart whose time has come. */
    void tick(long now) {
        if (reason == null && restarts.takeDue(now)) {
            if (wasUp) {
                LOG.info("IPFS daemon at {} has closed its connections and may have restarted", daemon);
            }
            announce();
        }
    }

    private void announce() {
        wasUp = true;
        events.happened(up());
    }

    /** Repeats the last {@code ipfs_up} for a listener that came too late for it, if it still holds. Any thread. */
    void repeatUp(EventListener late) {
        if (wasUp && reason == null) {
            late.happened(up());
        }
    }

    private Event up() {
        return Event.of(EventKind.IPFS_UP, Instant.now(), Map.of("daemon", daemon));
    }

    /** Whether the last attempt succeeded, or there was none. Any thread. */
    boolean isReachable() {
        return reason == null;
    }

    private ClusterException error(long wait) {
        return new ClusterException.NotReady("IPFS daemon at " + daemon + " is not reachable: " + reason,
                Duration.ofMillis(Math.max(1, TimeUnit.NANOSECONDS.toMillis(wait))));
    }
}
