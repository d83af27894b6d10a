package io.holdfast.cluster.internal.claims;

import io.holdfast.cluster.internal.placement.PlaceRule;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.claim.ShardTask;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the open {@link ShardTask}s: parts follow a root that is pinned, and are released from one that has gone.
 *
 * <p>IPFS Cluster gives equal shards equal CIDs, so roots may share them. Such a shard is released only while the parts of every pinned
 * root are known. Each step is safe to repeat, also by several peers at once. Blocks; one thread at a time.
 */
@NullMarked
final class ShardTasks {
    /** The number of changes that wait for the consensus at a time. */
    static final int PAGE = 256;

    private final ClaimLog log;
    private final ClusterDagLinker linker;
    private final RootSurvey survey;
    private final PinPlacer placer;
    private final Clock clock;
    /** Whether the last look found the parts of all roots with a task. */
    private boolean areAllLinked;
    private String obstacle = "";

    ShardTasks(ClaimLog log, ClusterDagLinker linker, RootSurvey survey, PinPlacer placer, Clock clock) {
        this.log = log;
        this.linker = linker;
        this.survey = survey;
        this.placer = placer;
        this.clock = clock;
    }

    /** @return why a task stays open; empty if none does */
    String run() {
        obstacle = "";
        followAll();
        forEachTask(false, this::release);
        return obstacle;
    }

    /** Whether the parts of every pinned root are linked, so that a part without a link is really unneeded. Call {@link #run} first. */
    boolean knowsAllParts() {
        if (survey.isDue()) {
            survey.run();
            followAll();
        }
        return areAllLinked;
    }

    private void followAll() {
        areAllLinked = false;
        boolean[] all = {true};
        forEachTask(true, task -> all[0] &= follow(task));
        areAllLinked = all[0];
    }

    private void forEachTask(boolean isInUse, Consumer<ShardTask> action) {
        forEachPage((state, last) -> ShardTask.list(state, last == null ? null : last.set(), PAGE), (List<ShardTask> tasks) -> {
            tasks.stream().filter(task -> task.set().isUsedBy(pin(task.set().root()).orElse(null)) == isInUse).forEach(action);
            return true;
        });
    }

    /** Reads one page after another, until the action returns false. @return whether it has reached the end */
    private <T> boolean forEachPage(BiFunction<State, @Nullable T, List<T>> read, Predicate<List<T>> action) {
        List<T> page = log.readNow(state -> read.apply(state, null));
        while (!page.isEmpty()) {
            if (!action.test(page)) {
                return false;
            }
            T last = page.get(page.size() - 1);
            page = log.readNow(state -> read.apply(state, last));
        }
        return true;
    }

    private void forEachPart(ShardSet set, Consumer<List<Cid>> action) {
        forEachPage((state, last) -> set.parts(state, last, PAGE), (List<Cid> parts) -> {
            action.accept(parts);
            return true;
        });
    }

    /** @return whether all parts of the set are linked */
    private boolean follow(ShardTask task) {
        ShardSet set = task.set();
        if (!log.readNow(set::isLinked)) {
            boolean isComplete = linkFromTrash(set);
            // the daemon may need the pins back before it has the cluster DAG
            forEachPart(set, this::restoreMissing);
            if (!isComplete && !link(set)) {
                return false;
            }
        }
        forEachPart(set, parts -> {
            restoreMissing(parts);
            ClaimLog.await(log.commitAll(parts.stream().map(ClaimChange.UpdatePart::new).toList()));
            refit(parts);
        });
        finish(task);
        // an inner node that came meanwhile has opened the task again
        return log.readNow(state -> set.isLinked(state) || !set.isUsedBy(state.get(set.root()).orElse(null)));
    }

    /** @return whether the trash listed all parts */
    private boolean linkFromTrash(ShardSet set) {
        forEachPage((state, last) -> set.removedParts(state, last, PAGE), (List<Cid> parts) -> {
            linker.link(set, parts);
            return true;
        });
        return log.readNow(set::isInTrash);
    }

    private boolean link(ShardSet set) {
        try {
            linker.link(set);
            return true;
        } catch (ClusterDagLinker.UnreadableException e) {
            obstacle = obstacle.isEmpty() ? "root " + set.root() + ": " + e.getMessage() : obstacle;
            return false;
        }
    }

    private void release(ShardTask task) {
        ShardSet set = task.set();
        // without a pin for the cluster DAG no daemon will get it, so the links so far are all that can be known
        if (!log.readNow(set::isLinked) && linker.isNode(set.dag()) && !linkFromTrash(set) && !link(set)) {
            return;
        }
        boolean isUnshared = log.readNow(set::isUploaded);
        boolean isDone = forEachPage((state, last) -> set.parts(state, last, PAGE), (List<Cid> parts) -> {
            if (!isUnshared && !knowsAllParts()) {
                return false;
            }
            ClaimLog.await(log.commitAll(parts.stream().map(part -> new ClaimChange.ReleasePart(set, part, clock.instant())).toList()));
            refit(parts);
            return true;
        });
        if (isDone) {
            finish(task);
        }
    }

    private void finish(ShardTask task) {
        ClaimLog.await(log.commit(new ClaimChange.FinishTask(task.set(), task.generation())));
    }

    private void restoreMissing(List<Cid> parts) {
        commitEach(parts, part -> pin(part).isPresent() ? Optional.empty()
                : log.readNow(state -> Trash.find(state, part)).map(RemovedPin::pin).filter(TrashBin::isPart)
                        .map(pin -> pin.withOptions(pin.options().withExpireAt(Times.ZERO)))
                        .map(pin -> new ClaimChange.Restore(part, placed(pin))));
    }

    /** A part that today's rules would refuse returns as it was: it must not hold up the other tasks. */
    private Pin placed(Pin part) {
        try {
            return ClaimLog.await(placer.restored(part));
        } catch (ClusterException.Refused | ClusterException.Invalid e) {
            return part;
        }
    }

    /** Allocates the shards that are no longer everywhere, or that have a place rule. The leader's upkeep corrects other counts. */
    private void refit(List<Cid> parts) {
        commitEach(parts, part -> pin(part).filter(ShardTasks::mayBeMisplaced).flatMap(pin -> {
            List<PeerId> to = ClaimLog.await(placer.refitted(pin)).allocations();
            return to.equals(pin.allocations()) ? Optional.empty()
                    : Optional.of(new ClaimChange.Patch(part, PinPatch.NONE, new Reallocation(part, pin.allocations(), to, Map.of())));
        }));
    }

    private static boolean mayBeMisplaced(Pin pin) {
        Map<String, String> metadata = pin.options().metadata();
        return pin.type() == PinType.SHARD && !pin.everywhere()
                && (pin.allocations().isEmpty() || (metadata != null && metadata.containsKey(PlaceRule.KEY)));
    }

    /** Commits the change that each part needs. A change may hold a large pin, so only a few wait at a time. */
    private void commitEach(List<Cid> parts, Function<Cid, Optional<ClaimChange>> change) {
        List<ClaimChange> some = new ArrayList<>();
        long bytes = 0;
        for (Cid part : parts) {
            ClaimChange next = change.apply(part).orElse(null);
            if (next != null) {
                some.add(next);
                bytes += next instanceof ClaimChange.Restore restore ? HeapSize.of(restore.own()) : 0;
            }
            if (bytes > HeapSize.BATCH) {
                ClaimLog.await(log.commitAll(some));
                some.clear();
                bytes = 0;
            }
        }
        ClaimLog.await(log.commitAll(some));
    }

    private Optional<Pin> pin(Cid cid) {
        return log.readNow(state -> state.get(cid));
    }
}
