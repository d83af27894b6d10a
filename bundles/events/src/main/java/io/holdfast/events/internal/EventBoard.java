package io.holdfast.events.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventFilter;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.event.Events;
import io.holdfast.spi.event.Events.Told;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.stream.Feed;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** Where all events of the node come together, and where clients read them. */
@Component(service = {Events.class, EventListener.class, PinsetListener.class, MetricSource.class}, immediate = true)
public final class EventBoard implements Events, EventListener, PinsetListener, MetricSource {
    /** Some megabytes at most. */
    private static final int KEPT = 1 << 14;
    private static final int MOST_READERS = 1000;
    /** In characters. The name of a pin can have a megabyte. */
    private static final int MAX_NAME = 512;
    /** A ring full of the longest CIDs that a pin may have would take half of the heap. */
    private static final int MAX_CID_BYTES = 1024;

    private final Clock clock;
    private final Ids ids;
    private final Ring ring;
    private final FailedPins failedPins;
    private final Set<Reader> readers = ConcurrentHashMap.newKeySet();
    private final ExecutorService thread = Executors.newSingleThreadExecutor(r -> {
        Thread t = new Thread(r, "holdfast-events");
        t.setDaemon(true);
        return t;
    });

    @Activate
    public EventBoard() {
        this(Clock.systemUTC(), KEPT);
    }

    EventBoard(Clock clock, int kept) {
        this.clock = clock;
        this.ids = new Ids(clock.millis());
        this.ring = new Ring(kept, thread, () -> readers.forEach(Reader::look));
        this.failedPins = new FailedPins(ring::publish, CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES));
    }

    /** Ends all readers' feeds, so that their clients come back to the next board. */
    @Deactivate
    public void stop() {
        readers.forEach(Reader::end);
        thread.shutdown();
        try {
            thread.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void happened(Event event) {
        if (event.cid() == null || event.cid().size() <= MAX_CID_BYTES) {
            ring.publish(event);
            failedPins.note(event);
        }
    }

    @Override
    public void applied(List<PinChange> changes) {
        Instant now = clock.instant();
        for (PinChange change : changes) {
            happened(change.isRemoval() ? new Event(EventKind.PIN_REMOVED, now, change.cid(), Map.of())
                    : new Event(EventKind.PIN_ADDED, now, change.cid(), named(change.pin().options().name())));
        }
    }

    private static Map<String, String> named(String name) {
        return name == null || name.isEmpty() ? Map.of() : Map.of("name", shortened(name));
    }

    private static String shortened(String name) {
        if (name.length() <= MAX_NAME) {
            return name;
        }
        return name.substring(0, Character.isLowSurrogate(name.charAt(MAX_NAME)) ? MAX_NAME - 1 : MAX_NAME) + "...";
    }

    @Override
    public void replaced() {
        ring.publish(Event.of(EventKind.PINSET_REPLACED, clock.instant(), Map.of()));
    }

    @Override
    public Feed<Told> follow(EventFilter filter, String after) {
        if (readers.size() >= MOST_READERS) {
            throw new ClusterException.NotReady("the events have " + MOST_READERS + " readers already", Duration.ofSeconds(10));
        }
        Reader reader = new Reader(ring, ids, filter, clock, readers::remove);
        if (after == null) {
            reader.fromNow();
        } else if (after.equals(OLDEST)) {
            reader.fromOldest();
        } else {
            reader.after(after);
        }
        readers.add(reader);
        if (thread.isShutdown()) {
            reader.end();
        }
        return reader;
    }

    @Override
    public List<Told> last(EventFilter filter, int max) {
        ArrayDeque<Told> found = new ArrayDeque<>();
        long oldest = ring.oldest();
        for (long n = ring.last(); n >= oldest && found.size() < max; n--) {
            Ring.Entry entry = ring.at(n);
            if (entry != null && entry.number() == n && filter.passes(entry.event())) {
                found.addFirst(new Told(ids.of(n), entry.event()));
            }
        }
        return new ArrayList<>(found);
    }

    @Override
    public void collect(MetricSink sink) {
        sink.counter("holdfast_events_total", "Events that were published.", ring.last());
        sink.gauge("holdfast_event_readers", "Clients that follow the events.", readers.size());
    }
}
