package io.holdfast.cluster.internal.census;

import io.holdfast.cluster.internal.listing.PinsetFeed;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the pins that match a query, ordered by CID. Blocks; one thread reads at a time, and any thread may close it. */
@NullMarked
final class PinSearch implements AutoCloseable {
    /** A batch ends when its pins take this much heap. */
    private static final long MAX_BYTES = 2 << 20;

    private final Survey survey;
    private final CopyQuery query;
    private final ListedEvidence evidence;
    private final CopyJudge judge;
    /** Null while the members' lists name the candidates. */
    private final @Nullable FeedCursor<Pin> pinset;
    private final Deque<PinCopies> found = new ArrayDeque<>();
    private @Nullable Cid position;
    private long examined;
    private boolean hasEnded;
    private volatile boolean isClosed;

    /** @param listsSuffice whether only pins can match that a member lists as unfinished or damaged */
    PinSearch(Survey survey, Part<State> state, CopyQuery query, boolean listsSuffice) {
        this.survey = survey;
        this.query = query;
        position = query.after();
        pinset = listsSuffice ? null : new FeedCursor<>(new PinsetFeed(state, EnumSet.allOf(PinType.class), query.pins(), position));
        evidence = survey.lists(query.pins(), position);
        judge = new CopyJudge(survey.members(), evidence);
    }

    /** The next matches, up to the limit. Empty at the end, and once this search has examined {@code maxExamined} pins. */
    List<PinCopies> next(int max, long maxExamined) {
        long bytes = 0;
        while (found.size() <= max && bytes < MAX_BYTES && !hasEnded && examined < maxExamined) {
            fill(max, maxExamined);
            bytes = found.stream().map(PinCopies::pin).mapToLong(HeapSize::of).sum();
        }
        List<PinCopies> batch = new ArrayList<>();
        while (batch.size() < max && !found.isEmpty()) {
            batch.add(found.remove());
        }
        return batch;
    }

    /** The CID after which another search continues behind this batch; null if nothing is left. */
    @Nullable
    Cid resumeAfter(List<PinCopies> batch) {
        return !found.isEmpty() ? batch.get(batch.size() - 1).pin().cid() : hasEnded ? null : position;
    }

    private void fill(int max, long maxExamined) {
        List<PinCopies> matches = new ArrayList<>();
        List<Pin> roots = new ArrayList<>();
        // If safe pins match, so do most roots.
        int maxRoots = query.safety().contains(Safety.SAFE) ? Math.min(max + 1, RootJudge.MAX_ROOTS) : RootJudge.MAX_ROOTS;
        long bytes = 0;
        while (found.size() + matches.size() <= max && roots.size() < maxRoots && bytes < MAX_BYTES && examined++ < maxExamined) {
            Pin pin = nextCandidate();
            if (pin == null) {
                hasEnded = true;
                break;
            }
            PinCopies copies = pin.type() == PinType.META ? null : judge.judge(pin);
            if (copies == null ? roots.add(pin) : query.matches(copies) && matches.add(copies)) {
                bytes += HeapSize.of(pin);
            }
        }
        new RootJudge(survey, (shard, root) -> {}).judge(roots).stream().filter(query::matches).forEach(matches::add);
        matches.sort(Comparator.comparing(match -> match.pin().cid()));
        found.addAll(matches);
    }

    private @Nullable Pin nextCandidate() {
        if (isClosed) {
            throw new CancellationException("the search was closed");
        }
        Pin pin = pinset == null ? nextListed() : pinset.skipWhile(seen -> position != null && seen.cid().compareTo(position) <= 0);
        position = pin == null ? position : pin.cid();
        return pin;
    }

    private @Nullable Pin nextListed() {
        for (Cid cid = evidence.nextListed(position); cid != null; cid = evidence.nextListed(cid)) {
            Optional<Pin> pin = survey.index().pin(cid).filter(query.pins()::matches);
            if (pin.isPresent()) {
                return pin.get();
            }
        }
        // The pins that a broken list would have named must not look safe.
        survey.reachable().stream().filter(peer -> query.reason() == null && !evidence.answers(peer)).findFirst().ifPresent(peer -> {
            throw new ClusterException.NotReady(peer + " stopped answering during the search: try again", Duration.ofSeconds(1));
        });
        return null;
    }

    @Override
    public void close() {
        isClosed = true;
        evidence.close();
        if (pinset != null) {
            pinset.close();
        }
    }
}
