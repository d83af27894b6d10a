package io.holdfast.ipfs.http.internal.repair;

import io.holdfast.ipfs.http.internal.job.Job;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.unixfs.DagVerifier;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the bad blocks of one pin with those of other members, or of kubo's network.
 *
 * <p>Missing blocks come first. Kubo walks all its pins before it removes an altered block, and that walk stops at a missing one.
 */
@NullMarked
public final class PinRepair {
    /** Beyond this number, an altered block is replaced at once. */
    private static final int MAX_POSTPONED = 1024;
    /** After this many failed searches, the repair no longer asks kubo's network. */
    private static final int MAX_FAILED_SEARCHES = 4;

    /**
     * What all repairs share.
     *
     * @param searchTime how long kubo may look for one block on its network
     */
    public record Tools(KuboBlocks kubo, DagVerifier verifier, MemberBlockFetcher members, BlockReplacer replacer, Duration searchTime) {}

    private final Tools tools;
    private final Job job;
    private final Pin pin;
    private final Runnable onProgress;
    private final Queue<Cid> postponed = new ConcurrentLinkedQueue<>();
    private final AtomicInteger failedSearches = new AtomicInteger();

    /** Prepares a repair that runs {@code onProgress} for each block. */
    public PinRepair(Tools tools, Job job, Pin pin, Runnable onProgress) {
        this.tools = tools;
        this.job = job;
        this.pin = pin;
        this.onProgress = onProgress;
    }

    /** Replaces as many blocks as it can. Fails with {@code NotFound} if one remains bad. */
    public CompletableFuture<Void> run() {
        return job.step(() -> tools.verifier().repair(pin.cid(), pin.maxDepth(), bytes -> {
            onProgress.run();
            return CompletableFuture.completedFuture(null);
        }, this::heal)).thenCompose(report -> replacePostponed(report.problem())).thenAccept(problem -> {
            if (!problem.isEmpty()) {
                throw new ClusterException.NotFound(problem + ", and neither a member nor kubo's network has a good copy");
            }
        });
    }

    private CompletableFuture<@Nullable ByteBuffer> heal(Cid cid) {
        return job.step(() -> tools.kubo().inspect(cid)).thenCompose(found -> {
            if (found.isGood()) {
                return CompletableFuture.completedFuture(Optional.of(found.bytes()));
            }
            return fromMembers(cid).thenCompose(given -> given.isEmpty()
                    ? fromNetwork(cid, found)
                    : store(cid, found, given.get()).thenApply(stored -> given));
        }).thenApply(good -> good.orElse(null));
    }

    private CompletableFuture<Optional<ByteBuffer>> fromMembers(Cid cid) {
        return job.step(() -> tools.members().fetch(cid, pin.allocations() == null ? List.of() : pin.allocations()));
    }

    private CompletableFuture<Void> store(Cid cid, StoredBlock found, ByteBuffer good) {
        if (found.isInTheWay() && postponed.size() < MAX_POSTPONED) {
            postponed.add(cid);
            return CompletableFuture.completedFuture(null);
        }
        return replace(cid, good);
    }

    private CompletableFuture<Void> replace(Cid cid, ByteBuffer good) {
        return job.step(() -> tools.replacer().replace(cid, good, onProgress));
    }

    /** Fetches each block again, because keeping them would take memory. Completes with the first problem. */
    private CompletableFuture<String> replacePostponed(String problemOfWalk) {
        CompletableFuture<String> all = CompletableFuture.completedFuture(problemOfWalk);
        for (Cid cid : postponed) {
            all = all.thenCompose(problem -> fromMembers(cid).thenCompose(given -> given.isPresent()
                    ? replace(cid, given.get()).thenRun(onProgress).thenApply(replaced -> problem)
                    : CompletableFuture.completedFuture(problem.isEmpty() ? "block " + cid + " is altered or unreadable" : problem)));
        }
        return all;
    }

    /** Kubo looks only for blocks that it lacks. An unreadable block stays, because it may be good. */
    private CompletableFuture<Optional<ByteBuffer>> fromNetwork(Cid cid, StoredBlock found) {
        if (found.condition() == StoredBlock.Condition.UNREADABLE) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return job.step(tools.kubo()::hasPeers).thenCompose(hasPeers -> {
            boolean searches = hasPeers && failedSearches.get() < MAX_FAILED_SEARCHES;
            CompletableFuture<Void> removed = found.isInTheWay() && (searches || misleadsCollection(cid, found))
                    ? job.step(() -> tools.replacer().remove(cid, onProgress))
                    : CompletableFuture.completedFuture(null);
            return removed.thenCompose(gone -> searches ? search(cid) : CompletableFuture.completedFuture(Optional.empty()));
        });
    }

    /** Kubo's garbage collection follows the links of an altered block, and would remove its true children. A missing block stops it. */
    private static boolean misleadsCollection(Cid cid, StoredBlock altered) {
        try {
            return UnixFs.forEachLink(cid, altered.bytes(), link -> {}) > 0;
        } catch (MalformedBlockException e) {
            // such a block stops the collection too
            return false;
        }
    }

    private CompletableFuture<Optional<ByteBuffer>> search(Cid cid) {
        return job.step(() -> tools.kubo().search(cid, tools.searchTime())).handle((found, e) -> {
            if (e == null && found.isGood()) {
                return Optional.of(found.bytes());
            }
            if (e != null && ClusterException.of(e) instanceof ClusterException.NoSpace full) {
                throw full;
            }
            failedSearches.incrementAndGet();
            return Optional.empty();
        });
    }
}
