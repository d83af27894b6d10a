package io.holdfast.keeper.internal.verify;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.store.CopyTable;
import io.holdfast.keeper.internal.store.DamageRecord;
import io.holdfast.model.Cid;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Hands the damaged copies to the tracker after a start and every ten minutes. A tracker gives up after some attempts, but a good block
 * may turn up at any time. For the keeper's loop only.
 */
@NullMarked
public final class RepairRetries {

    private static final long INTERVAL = Duration.ofMinutes(10).toMillis();
    private static final long RETRY_MILLIS = 5_000;
    /** By then garbage collection has removed the bad blocks of an unpinned copy, or the scrub will find them. */
    private static final long SUSPECT_MILLIS = Duration.ofDays(30).toMillis();
    private static final int PAGE = 64;

    private final KeeperContext context;
    private final DamageLog damages;
    private @Nullable Cid after;
    private @Nullable Cid afterSuspect;
    private long nextRound;
    private boolean isRunning;

    public RepairRetries(KeeperContext context, DamageLog damages) {
        this.context = context;
        this.damages = damages;
    }

    /** Does one page, if a round is due. Call this every second. */
    public void tick() {
        if (isRunning || context.loop().now() < nextRound) {
            return;
        }
        List<Cid> page = context.store().damaged().after(after, PAGE).stream().map(CopyTable.Row::cid).toList();
        CompletableFuture<?>[] retries = page.stream().map(cid -> retry(cid).toCompletableFuture()).toArray(CompletableFuture[]::new);
        isRunning = true;
        context.loop().when(CompletableFuture.allOf(retries), failure -> {
            isRunning = false;
            if (failure != null) {
                nextRound = context.loop().now() + RETRY_MILLIS;
            } else if (page.size() == PAGE) {
                after = page.get(PAGE - 1);
            } else {
                after = null;
                nextRound = context.loop().now() + INTERVAL;
                dropOldSuspects();
            }
        });
    }

    private CompletionStage<Void> retry(Cid cid) {
        if (context.peer().isAllocated(context.peer().pin(cid))) {
            return damages.tellTracker(cid);
        }
        return context.peer().daemon(daemon -> KeeperPeer.holds(daemon, cid)).thenAcceptAsync(isHeld -> {
            if (!isHeld) {
                context.store().forget(cid);
            }
        }, context.loop());
    }

    private void dropOldSuspects() {
        List<CopyTable.Row<DamageRecord>> page = context.store().suspect().after(afterSuspect, PAGE * PAGE);
        afterSuspect = page.size() < PAGE * PAGE ? null : page.get(page.size() - 1).cid();
        page.stream().filter(row -> row.value().since() + SUSPECT_MILLIS < context.loop().now())
                .forEach(row -> context.store().suspect().set(row.cid(), null));
    }
}
