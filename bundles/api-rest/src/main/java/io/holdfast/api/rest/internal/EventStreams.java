package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Query;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.api.Listeners;
import io.holdfast.spi.event.EventFilter;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.Events;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** {@code GET /events}: the answers that have no end. They end when the Api is to be let go: their clients go on at the next one. */
final class EventStreams {
    private final Set<EventAnswer> open = ConcurrentHashMap.newKeySet();
    private volatile Events events;
    private volatile Listeners front;
    private volatile boolean ending;

    void came(Events added) {
        events = added;
    }

    void left(Events removed) {
        if (events == removed) {
            events = null;
        }
    }

    void came(Listeners added) {
        front = added;
        ending = false;
    }

    /** Ends all answers, and begins no more: the front stops, and would wait for them. */
    void left(Listeners removed) {
        if (front == removed) {
            front = null;
            ending = true;
            open.forEach(EventAnswer::end);
        }
    }

    void answer(Exchange x, Query q) {
        Events source = events;
        if (source == null || ending) {
            throw new ClusterException.NotReady("there are no events at the moment", Duration.ofSeconds(1));
        }
        // a client that comes back still has the query that it began with: what it has seen since counts
        String seen = x.request.getHeader("Last-Event-ID");
        String after = seen == null || seen.isEmpty() ? q.get("after") : seen;
        EventAnswer answer = new EventAnswer(x, source.follow(filter(q), after.isEmpty() ? null : after));
        open.add(answer);
        x.done.whenComplete((r, e) -> open.remove(answer));
        answer.start();
        if (ending) {
            answer.end();
        }
        x.whenLeaving(answer::end);
    }

    private static EventFilter filter(Query q) {
        Set<EventKind> kinds = new HashSet<>();
        Set<Cid> cids = new HashSet<>();
        for (String kind : values(q, "kind")) {
            try {
                kinds.add(EventKind.parse(kind));
            } catch (IllegalArgumentException e) {
                throw new ClusterException.Invalid("kind: " + e.getMessage());
            }
        }
        for (String cid : values(q, "cid")) {
            cids.add(Query.cid(cid));
        }
        return new EventFilter(kinds, cids);
    }

    private static String[] values(Query q, String name) {
        return q.get(name).isEmpty() ? new String[0] : q.get(name).split(",", -1);
    }

    /** To be called a few times in a heartbeat. */
    void beat(long now) {
        open.forEach(answer -> answer.beat(now));
    }
}
