package io.holdfast.keeper.internal.release;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.Throttle;
import io.holdfast.keeper.internal.store.CopyTable;
import io.holdfast.model.Cid;
import io.holdfast.spi.copy.CopyKeeper;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Releases kept copies at an operator's request. Each method completes with their number. For the keeper's loop only. */
@NullMarked
public final class ForcedReleases {

    private static final int PAGE = 256;
    private static final int CALLS = 8;

    private final KeeperContext context;
    private final ReleaseAttempts attempts;
    private final Throttle calls;

    public ForcedReleases(KeeperContext context, ReleaseAttempts attempts) {
        this.context = context;
        this.attempts = attempts;
        this.calls = new Throttle(context.loop(), CALLS);
    }

    /** As {@link CopyKeeper#forceRelease}. */
    public CompletionStage<Long> force(@Nullable Cid cid) {
        return cid == null ? all(attempts::force) : attempts.force(cid).thenApply(isGone -> isGone ? 1L : 0L);
    }

    /** As {@link CopyKeeper#purge}. */
    public CompletionStage<Long> purge() {
        return all(attempts::purge);
    }

    private CompletionStage<Long> all(Function<Cid, CompletableFuture<Boolean>> attempt) {
        CompletableFuture<Long> result = new CompletableFuture<>();
        releasePage(null, attempt, new AtomicLong(), result);
        return result;
    }

    private void releasePage(@Nullable Cid after, Function<Cid, CompletableFuture<Boolean>> attempt, AtomicLong count,
            CompletableFuture<Long> result) {
        context.loop().call(() -> {
            List<Cid> page = context.store().kept().after(after, PAGE).stream().map(CopyTable.Row::cid).toList();
            return calls.forEach(page, cid -> attempt.apply(cid).thenAccept(isGone -> count.addAndGet(isGone ? 1 : 0))).thenRun(() -> {
                if (page.size() < PAGE) {
                    result.complete(count.get());
                } else {
                    releasePage(page.get(PAGE - 1), attempt, count, result);
                }
            });
        }).exceptionally(e -> {
            result.completeExceptionally(e);
            return null;
        });
    }
}
