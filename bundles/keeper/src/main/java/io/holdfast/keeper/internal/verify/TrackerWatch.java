package io.holdfast.keeper.internal.verify;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.model.Cid;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.Event;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Follows the tracker's statuses. A pin that has vanished from the daemon is recorded as damage, so it is not mistaken for one that
 * never arrived. A damaged copy that the tracker calls pinned goes back to the tracker. Thread-safe; never blocks.
 */
@NullMarked
public final class TrackerWatch {

    /** More statuses than this are dropped. The tracker pins those copies again all the same. */
    private static final int MAX_PENDING = 20_000;

    private final KeeperContext context;
    private final DamageLog damages;
    private final AtomicInteger pending = new AtomicInteger();

    public TrackerWatch(KeeperContext context, DamageLog damages) {
        this.context = context;
        this.damages = damages;
    }

    /** Takes an event of the kind {@code status}. */
    public void statusChanged(Event event) {
        Cid cid = event.cid();
        String status = event.about().get("status");
        if (TrackerStatus.UNEXPECTEDLY_UNPINNED.text().equals(status)) {
            later(() -> damages.vanished(cid));
        } else if (TrackerStatus.PINNED.text().equals(status) && (pending.get() > 0 || context.store().damaged().count() > 0)) {
            later(() -> {
                if (context.store().damaged().get(cid) != null) {
                    damages.tellTracker(cid);
                }
            });
        }
    }

    private void later(Runnable task) {
        if (pending.get() < MAX_PENDING) {
            pending.incrementAndGet();
            context.loop().run(() -> {
                context.loop().attempt(task);
                pending.decrementAndGet();
            });
        }
    }
}
