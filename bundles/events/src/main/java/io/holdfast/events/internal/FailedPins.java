package io.holdfast.events.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the tracker's failures into a few events and log lines. It reports a pin once an hour, however often the tracker retries it. Beyond
 * {@value #MAX_PER_MINUTE} pins in a minute, it reports only their number. Thread-safe.
 */
@NullMarked
final class FailedPins {
    static final int MAX_PER_MINUTE = 10;

    private static final Logger LOG = LoggerFactory.getLogger(FailedPins.class);
    private static final Duration REPEAT = Duration.ofHours(1);
    private static final int MAX_REMEMBERED = 1024;

    private final EventListener listener;
    private final Executor afterAMinute;
    /** The oldest first. */
    private final Map<Cid, Instant> reported = new LinkedHashMap<>();
    private int inThisMinute;
    private @Nullable Event latest;

    FailedPins(EventListener listener, Executor afterAMinute) {
        this.listener = listener;
        this.afterAMinute = afterAMinute;
    }

    void note(Event event) {
        if (event.kind() == EventKind.STATUS && TrackerStatus.PIN_ERROR.text().equals(event.about().get("status"))) {
            failed(event);
        }
    }

    private synchronized void failed(Event event) {
        Instant before = reported.get(event.cid());
        if (before != null && event.at().isBefore(before.plus(REPEAT))) {
            return;
        }
        reported.remove(event.cid());
        reported.put(event.cid(), event.at());
        if (reported.size() > MAX_REMEMBERED) {
            reported.remove(reported.keySet().iterator().next());
        }
        latest = event;
        if (++inThisMinute == 1) {
            afterAMinute.execute(this::endMinute);
        }
        if (inThisMinute <= MAX_PER_MINUTE) {
            LOG.warn("the pin of {} failed: {}", event.cid(), error(event));
            listener.happened(new Event(EventKind.PIN_FAILED, event.at(), event.cid(), Map.of("error", error(event))));
        }
    }

    private synchronized void endMinute() {
        int more = inThisMinute - MAX_PER_MINUTE;
        if (more > 0 && latest != null) {
            LOG.warn("{} more pins failed within a minute, the last one with: {}", more, error(latest));
            listener.happened(Event.of(EventKind.PIN_FAILED, latest.at(), Map.of("count", Integer.toString(more), "error", error(latest))));
        }
        inThisMinute = 0;
    }

    private static String error(Event event) {
        return event.about().getOrDefault("error", "");
    }
}
