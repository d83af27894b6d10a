package io.holdfast.cluster.internal.census;

import io.holdfast.model.PeerId;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest count. It counts only if somebody asks and something has changed. After a count it rests for a multiple of the time that
 * the count took, so that clients cannot keep the node busy. Thread-safe; never blocks.
 */
@NullMarked
final class CopyCounter {
    /** One pin may have recovered and another failed, so a count that found shortages is repeated even if no number has changed. */
    private static final Duration RECOUNT = Duration.ofSeconds(30);
    /** Work that takes less than this needs no rest. */
    private static final long QUICK = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_REST = TimeUnit.MINUTES.toNanos(5);

    private final Supplier<Survey> surveys;
    private final Part<State> state;
    private final Executor thread;
    private final Clock clock;
    private volatile @Nullable Result last;
    private volatile Effort checking = Effort.NONE;
    private volatile Effort counting = Effort.NONE;
    private CompletableFuture<Result> running = CompletableFuture.failedFuture(new IllegalStateException("nothing was counted"));
    private @Nullable CompletableFuture<Result> queued;
    private long begun;

    /**
     * A count.
     *
     * @param basis     all that it depends on
     * @param checkedAt when the basis was last compared with the cluster
     */
    record Result(CopyTally tally, Basis basis, Instant at, boolean isCurrent, Instant checkedAt) {
        Result inDoubt() {
            return new Result(tally, basis, at, false, checkedAt);
        }
    }

    private record Basis(long position, List<CensusMember> members, Map<PeerId, Map<TrackerStatus, Long>> statuses,
            List<List<Long>> keepers) {}

    private record Effort(long ended, long took) {
        static final Effort NONE = new Effort(0, 0);

        static Effort since(long begun) {
            long now = System.nanoTime();
            return new Effort(now, now - begun);
        }

        boolean isResting(int factor) {
            return took > QUICK && System.nanoTime() - ended < Math.min(factor * took, MAX_REST);
        }
    }

    /**
     * Counts nothing yet.
     *
     * @param surveys asks who the members are; blocks
     * @param thread  a single thread
     */
    CopyCounter(Supplier<Survey> surveys, Part<State> state, Executor thread, Clock clock) {
        this.surveys = surveys;
        this.state = state;
        this.thread = thread;
        this.clock = clock;
    }

    Optional<Result> last() {
        return Optional.ofNullable(last);
    }

    /**
     * Brings the count up to date, unless it rests. Completes when that is done, or has taken this long. Fails if it has failed.
     *
     * @param restFactor how many times longer than its work the counter rests
     */
    synchronized CompletableFuture<Optional<Result>> refresh(int restFactor, Duration wait) {
        if (running.isDone()) {
            begun = System.nanoTime();
            running = CompletableFuture.supplyAsync(() -> update(restFactor), thread);
        }
        return running.thenApply(result -> true).completeOnTimeout(false, begun + wait.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS)
                .thenApply(isDone -> isDone ? last() : last().map(Result::inDoubt));
    }

    /** A count that includes all changes before this call. */
    synchronized CompletableFuture<Result> current() {
        if (queued == null) {
            begun = System.nanoTime();
            queued = running = CompletableFuture.supplyAsync(() -> {
                synchronized (this) {
                    queued = null;
                }
                return update(0);
            }, thread);
        }
        return queued.copy();
    }

    private Result update(int restFactor) {
        Survey survey = surveys.get();
        Result before = last;
        boolean hasSameMembers = before != null && before.basis.members.equals(survey.members());
        if (before != null && hasSameMembers && checking.isResting(restFactor)) {
            return before;
        }
        Instant now = clock.instant();
        Basis basis = basis(survey);
        if (before != null) {
            boolean isSame = before.basis.equals(basis);
            boolean isDue = !isSame || (before.tally.pins(Safety.UNSAFE) > 0 && (restFactor == 0 || now.isAfter(before.at.plus(RECOUNT))));
            Result checked = last = new Result(before.tally, before.basis, before.at, isSame, now);
            if (!isDue || (hasSameMembers && counting.isResting(restFactor))) {
                return checked;
            }
        }
        long start = System.nanoTime();
        CopyTally tally = count(survey, basis);
        counting = Effort.since(start);
        return last = new Result(tally, basis, now, basis.position == state.get(State::position), clock.instant());
    }

    private Basis basis(Survey survey) {
        long position = state.get(State::position);
        long start = System.nanoTime();
        List<CompletableFuture<List<Long>>> keepers = survey.reachable().stream().map(survey.records()::keeperCounts).toList();
        Basis basis = new Basis(position, survey.members(), statuses(survey, survey.reachable()),
                keepers.stream().map(FeedCursor::await).toList());
        checking = Effort.since(start);
        return basis;
    }

    private static Map<PeerId, Map<TrackerStatus, Long>> statuses(Survey survey, List<PeerId> peers) {
        Map<PeerId, CompletableFuture<Map<TrackerStatus, Long>>> asked = new HashMap<>();
        peers.forEach(peer -> asked.put(peer, survey.records().counts(peer)));
        return asked.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> FeedCursor.await(entry.getValue())));
    }

    /**
     * A member does not list a pin as unfinished if it has not heard of the pin. So its own number of pinned pins must confirm the tally,
     * before the pass or after it. Otherwise a second pass reads all its statuses.
     */
    private CopyTally count(Survey survey, Basis basis) {
        CopyTally tally = CopyTally.take(survey, state);
        List<PeerId> doubtful = unconfirmed(tally, statuses(survey, unconfirmed(tally, basis.statuses)));
        return doubtful.isEmpty() ? tally : CopyTally.take(survey.withFullLists(Set.copyOf(doubtful)), state);
    }

    private static List<PeerId> unconfirmed(CopyTally tally, Map<PeerId, Map<TrackerStatus, Long>> statuses) {
        return statuses.entrySet().stream()
                .filter(said -> said.getValue().getOrDefault(TrackerStatus.PINNED, 0L) < tally.pinnedOn(said.getKey()))
                .map(Map.Entry::getKey).toList();
    }
}
