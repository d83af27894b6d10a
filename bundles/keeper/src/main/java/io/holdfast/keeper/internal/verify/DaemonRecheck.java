package io.holdfast.keeper.internal.verify;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.model.PinInfo;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the tracker compare itself with a daemon that has returned, because it may have lost its repository. For the loop only. */
@NullMarked
public final class DaemonRecheck {

    private static final Logger LOG = LoggerFactory.getLogger(DaemonRecheck.class);
    private static final int BATCH = 64;
    private static final long START_MILLIS = 3_000;
    private static final long RETRY_MILLIS = 5_000;

    private final KeeperContext context;
    private boolean isWanted;
    private boolean isRunning;
    private long notBefore;

    public DaemonRecheck(KeeperContext context) {
        this.context = context;
        // each start finds a returning daemon, and needs the processor for its first answers
        this.notBefore = context.loop().now() + START_MILLIS;
    }

    /** A comparison that is running may have read the daemon's old list, so another one follows. */
    public void request() {
        isWanted = true;
        tick();
    }

    /** Call this every second. */
    public void tick() {
        if (!isWanted || isRunning || context.loop().now() < notBefore) {
            return;
        }
        isWanted = false;
        isRunning = true;
        context.loop().when(compare(), failure -> {
            isRunning = false;
            if (failure != null) {
                LOG.debug("the returned daemon was not compared with the pinset: {}", failure.getMessage());
                isWanted = true;
                notBefore = context.loop().now() + RETRY_MILLIS;
            }
        });
    }

    /** Holds the tracker only to begin, so that a swap need not wait. The listing fails then, and is begun again. */
    private CompletionStage<Void> compare() {
        return context.peer().tracker().call(tracker -> completedFuture(Feeds.compose(tracker.syncAll(),
                info -> info.status() == TrackerStatus.UNEXPECTEDLY_UNPINNED ? tracker.recover(info.cid()) : completedFuture(info))))
                .thenCompose(feed -> {
                    CompletableFuture<Void> ended = new CompletableFuture<>();
                    readOn(feed, ended);
                    return ended.whenComplete((none, e) -> feed.close());
                });
    }

    private void readOn(Feed<PinInfo> feed, CompletableFuture<Void> ended) {
        context.loop().call(() -> feed.next(BATCH)).thenAccept(batch -> {
            if (batch.isEmpty()) {
                ended.complete(null);
            } else {
                readOn(feed, ended);
            }
        }).exceptionally(e -> {
            ended.completeExceptionally(e);
            return null;
        });
    }
}
