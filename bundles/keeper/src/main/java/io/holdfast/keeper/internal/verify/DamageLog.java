package io.holdfast.keeper.internal.verify;

import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.store.CopyStore;
import io.holdfast.keeper.internal.store.DamageRecord;
import io.holdfast.model.Cid;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.metric.MetricSink;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records damage and repairs in the store, and reports them in events, metrics and the log. For the keeper's loop only. */
@NullMarked
public final class DamageLog {

    static final String VANISHED = "the daemon no longer pins it";

    private static final Logger LOG = LoggerFactory.getLogger(DamageLog.class);
    private static final int MAX_PROBLEM = 1000;
    private static final int LINES_PER_MINUTE = 100;
    private static final long MINUTE = 60_000;

    private final KeeperContext context;
    private final CopyStore store;
    private final EventListener events;
    private final LongAdder found = new LongAdder();
    private final LongAdder repaired = new LongAdder();
    private long minute;
    private int lines;

    public DamageLog(KeeperContext context, EventListener events) {
        this.context = context;
        this.store = context.store();
        this.events = events;
    }

    /**
     * Records that the daemon lacks a pin that this peer had. That is no damage while content is still being copied from an old connector.
     *
     * @return whether it recorded new damage
     */
    boolean vanished(Cid cid) {
        if (store.damaged().get(cid) != null || context.peer().ipfs().get(GuardedConnector::hasOldStores)) {
            return false;
        }
        damaged(cid, VANISHED);
        return true;
    }

    /** Also voids the verifications of this copy that are running or recent. */
    void damaged(Cid cid, String text) {
        String problem = text.substring(0, Math.min(text.length(), MAX_PROBLEM));
        DamageRecord known = store.damaged().get(cid);
        context.activity().cancel(cid, CidActivity.Purpose.CHECK);
        if (known == null) {
            found.increment();
            if (mayLog()) {
                LOG.warn("the copy of {} is damaged: {}", cid, problem);
            }
            publish(EventKind.DAMAGE, cid, Map.of("error", problem));
        }
        store.damaged().set(cid, new DamageRecord(problem, known == null ? context.loop().now() : known.since()));
    }

    /** A verification has found the copy whole. */
    void whole(Cid cid) {
        store.suspect().set(cid, null);
        if (store.damaged().get(cid) != null) {
            store.damaged().set(cid, null);
            repaired.increment();
            if (mayLog()) {
                LOG.info("the copy of {} is whole again", cid);
            }
            publish(EventKind.REPAIR, cid, Map.of());
            // a tracker that has given up must hear of a repair by an add or by another pin
            context.peer().tracker().call(tracker -> tracker.sync(cid));
        }
    }

    /** Has the tracker compare the pin with the daemon, and pin it again if it is missing or damaged. Any thread; never fails. */
    public CompletionStage<Void> tellTracker(Cid cid) {
        return context.peer().tracker().call(tracker -> tracker.sync(cid).thenCompose(info -> tracker.recover(cid))).handle((info, e) -> {
            if (e != null) {
                LOG.debug("the tracker could not recover {}: {}", cid, e.toString());
            }
            return null;
        });
    }

    private void publish(EventKind kind, Cid cid, Map<String, String> about) {
        events.happened(new Event(kind, Instant.ofEpochMilli(context.loop().now()), cid, about));
    }

    private boolean mayLog() {
        long now = context.loop().now() / MINUTE;
        lines = now == minute ? lines + 1 : 1;
        minute = now;
        if (lines == LINES_PER_MINUTE + 1) {
            LOG.warn("more than {} copies were damaged or repaired in this minute. holdfast:damaged lists them", LINES_PER_MINUTE);
        }
        return lines <= LINES_PER_MINUTE;
    }

    /** Any thread. */
    public void collect(MetricSink sink) {
        sink.counter("holdfast_damage_found_total", "Damaged copies that this peer has found.", (double) found.sum());
        sink.counter("holdfast_damage_repaired_total", "Damaged copies that became whole again.", (double) repaired.sum());
    }
}
