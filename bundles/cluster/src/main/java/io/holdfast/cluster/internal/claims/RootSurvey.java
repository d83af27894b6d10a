package io.holdfast.cluster.internal.claims;

import io.holdfast.model.Cid;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.claim.ShardTask;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds sharded roots whose parts are not linked, and opens a task for each. Such roots come from older versions, from a migration, or
 * from a time without claims.
 *
 * <p>It hears of each new root, so it reads the whole pinset only once, and only when a shard that may be shared is about to go. One thread
 * surveys; any thread may report changes.
 */
@NullMarked
final class RootSurvey {
    private static final int MAX_NOTED = 1024;
    private static final int PAGE = 4096;

    private final ClaimLog log;
    // guarded by this
    private final Set<ShardSet> noted = new HashSet<>();
    private boolean isScanDue = true;

    RootSurvey(ClaimLog log) {
        this.log = log;
    }

    void applied(List<PinChange> changes) {
        for (PinChange change : changes) {
            ShardSet.of(change.pin()).ifPresent(this::note);
        }
    }

    private synchronized void note(ShardSet set) {
        if (noted.size() == MAX_NOTED) {
            forget();
        } else if (!isScanDue) {
            noted.add(set);
        }
    }

    /** The next survey reads the whole pinset. */
    synchronized void forget() {
        isScanDue = true;
        noted.clear();
    }

    /** Whether a root may have come since the last survey began. */
    synchronized boolean isDue() {
        return isScanDue || !noted.isEmpty();
    }

    /** On return, each root that was pinned before the call is linked or has a task. Blocks. */
    void run() {
        boolean mustScan;
        List<ShardSet> sets;
        synchronized (this) {
            mustScan = isScanDue;
            isScanDue = false;
            sets = List.copyOf(noted);
            noted.clear();
        }
        try {
            open(sets);
            if (mustScan) {
                scan();
            }
        } catch (RuntimeException e) {
            forget();
            throw e;
        }
    }

    private void scan() {
        Cid last = null;
        do {
            List<ShardSet> sets = new ArrayList<>();
            Cid after = last;
            last = log.<Optional<Cid>>readNow(state -> readPage(state, after, sets)).orElse(null);
            open(sets);
        } while (last != null);
    }

    /** @return the last CID of a full page */
    private static Optional<Cid> readPage(State state, @Nullable Cid after, List<ShardSet> sets) {
        try (State.Pins pins = state.list(after)) {
            for (int read = 1; pins.next(); read++) {
                ShardSet.of(pins.pin()).ifPresent(sets::add);
                if (read == PAGE || sets.size() == ShardTasks.PAGE) {
                    return Optional.of(pins.cid());
                }
            }
        }
        return Optional.empty();
    }

    private void open(List<ShardSet> sets) {
        List<ClaimChange.LinkParts> unknown = log.readNow(state -> sets.stream()
                .filter(set -> !set.isLinked(state) && ShardTask.find(state, set).isEmpty())
                .filter(set -> set.isUsedBy(state.get(set.root()).orElse(null)))
                .map(set -> new ClaimChange.LinkParts(set, List.of())).toList());
        ClaimLog.await(log.commitAll(unknown));
    }
}
