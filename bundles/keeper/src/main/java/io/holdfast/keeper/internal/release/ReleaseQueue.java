package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.loop.CidActivity;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.store.KeptCopies;
import io.holdfast.keeper.internal.store.KeptCopy;
import io.holdfast.model.Cid;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Processes each kept copy when it is due, a bounded number at a time. For the keeper's loop only. */
@NullMarked
public final class ReleaseQueue {

    private static final int MAX_RUNNING = 64;
    /** Attempts in one second that may end without a release. Many waiting copies must not keep the peers busy. */
    private static final int MAX_VAIN_ATTEMPTS = 512;

    private final KeeperContext context;
    private final KeptCopies kept;
    private final ReleaseAttempts attempts;
    private final Set<Cid> running = new HashSet<>();
    private final Queue<Cid> due = new ArrayDeque<>();
    private KeptCopies.@Nullable Due cursor;
    private boolean isAtEnd;
    private boolean isPlanned;
    private int vainAttempts;

    public ReleaseQueue(KeeperContext context, ReleaseAttempts attempts) {
        this.context = context;
        this.kept = context.store().kept();
        this.attempts = attempts;
    }

    /** Keeps this copy, and looks at it at once. */
    public void keep(Cid cid) {
        change(cid, KeptCopy.dueNow(kept.get(cid), context.loop().now()));
    }

    /** Looks at this copy at once, if it is kept. */
    void reconsider(Cid cid) {
        if (kept.get(cid) != null) {
            keep(cid);
        }
    }

    /** Stores the record, and voids what a running attempt has decided. */
    void change(Cid cid, KeptCopy copy) {
        kept.set(cid, copy);
        context.activity().cancel(cid, CidActivity.Purpose.RELEASE);
        if (copy.due() <= context.loop().now()) {
            wake();
        }
    }

    /** Call this every second. */
    public void tick() {
        vainAttempts = 0;
        wake();
    }

    private void wake() {
        // a pass goes on to its end first: copies that cannot be rescheduled on a full disk must not starve the others
        if (isAtEnd) {
            cursor = null;
            isAtEnd = false;
        }
        plan();
    }

    private void plan() {
        if (!isPlanned && kept.count() > 0) {
            isPlanned = true;
            context.loop().run(this::startAttempts);
        }
    }

    private void startAttempts() {
        isPlanned = false;
        while (running.size() < MAX_RUNNING && vainAttempts < MAX_VAIN_ATTEMPTS && hasDue()) {
            Cid cid = due.remove();
            if (running.add(cid)) {
                CompletableFuture<Boolean> attempt = attempts.attempt(cid);
                context.loop().when(attempt, failure -> {
                    running.remove(cid);
                    vainAttempts += failure == null && attempt.join() ? 0 : 1;
                    plan();
                });
            }
        }
    }

    private boolean hasDue() {
        if (due.isEmpty() && !isAtEnd) {
            List<KeptCopies.Due> page = kept.due(cursor, context.loop().now(), MAX_RUNNING);
            page.forEach(next -> due.add(next.cid()));
            cursor = page.isEmpty() ? cursor : page.get(page.size() - 1);
            isAtEnd = page.size() < MAX_RUNNING;
        }
        return !due.isEmpty();
    }
}
