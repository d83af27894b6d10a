package io.holdfast.tracker.engine;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.ChangePage;
import io.holdfast.spi.state.ChangedPin;
import io.holdfast.spi.state.State;
import io.holdfast.tracker.engine.listing.PagedFeed;
import io.holdfast.tracker.engine.listing.PinsetWalk;
import io.holdfast.tracker.engine.operation.PinOperation.Kind;
import io.holdfast.tracker.engine.operation.SubmissionWatch;
import io.holdfast.tracker.engine.operation.TrackedPin;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the change feed of the State for a tracker that stores how far it has read. Each change is also handed in when it is made, by
 * {@link QueueTracker#track} and {@link QueueTracker#untrack}. This finds those that were not, because the tracker was stopped, killed or
 * swapped. It has to compare itself with the whole pinset only if the State no longer knows the changes since the stored cursor.
 *
 * <p>A cursor is stored when the State has made its changes durable, and each is done or in the tracker's store.
 */
@NullMarked
final class ChangeReader {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeReader.class);
    private static final int PIECE = 1024;
    private static final int PINS_AT_ONCE = 16;
    private static final long LOOK_MILLIS = 1000;
    /** Takes about 4 MB of heap. Beyond this limit, the reader clears the map and reads the pins from the State. */
    private static final int MOST_CALLS = 32_768;

    private final QueueTracker tracker;
    private final PinReconciler reconciler;
    /** How often each CID was handed in since its changes were read last: so many of them need no look. */
    private final Map<Cid, Integer> calls = new ConcurrentHashMap<>();
    private boolean watching;
    /** Whether all changes since the stored cursor were made while this tracker was running. */
    private volatile boolean heard;
    /** Whether the stored cursor is of the feed that the State has now. */
    private volatile boolean following;
    /** How far the feed was read; further than the stored cursor while the tracker's store takes no writes. */
    private @Nullable ChangeCursor reached;
    /** The end of the feed at the last look: by now the changes before it have been handed in. */
    private @Nullable ChangeCursor lastEnd;

    ChangeReader(QueueTracker tracker) {
        this.tracker = tracker;
        reconciler = new PinReconciler(tracker, pin -> false);
    }

    /** Whether a later tracker will find all that happens now, though this one is killed before it writes anything. */
    boolean isFollowing() {
        return following;
    }

    /** Another State serves, which may have another feed. */
    void stateChanged() {
        following = false;
    }

    /** A change of this CID was handed in, and is taken note of. */
    void handedIn(Cid cid) {
        if (following) {
            if (calls.size() > MOST_CALLS) {
                calls.clear();
            }
            calls.merge(cid, 1, Integer::sum);
        }
    }

    /**
     * Catches up with the State, whatever was handed in.
     *
     * @return false if that takes a comparison with the whole pinset
     */
    synchronized boolean catchUp() {
        calls.clear();
        reached = null;
        Optional<ChangeCursor> end = tracker.state.get(State::lastChange);
        if (end.isEmpty() || !read(end.get())) {
            return false;
        }
        if (!heard) {
            resume();
        }
        heard = true;
        checkFeed();
        watch();
        return true;
    }

    /** The tracker agrees with the pinset as it was at this end of the feed, or a later one. */
    synchronized void compared(ChangeCursor end) {
        store(end);
        heard = true;
        checkFeed();
        watch();
    }

    /** Handles the changes from the stored cursor to this one. */
    private boolean read(ChangeCursor to) {
        ChangeCursor stored = tracker.lastChange();
        if (stored == null || !stored.feed().equals(to.feed())) {
            return false;
        }
        ChangeCursor at = reached != null && reached.feed().equals(to.feed()) ? reached : stored;
        while (at.number() < to.number()) {
            ChangeCursor after = at;
            Optional<ChangePage> page = tracker.state.get(s -> s.changesAfter(after, PIECE));
            if (page.isEmpty()) {
                return false;
            }
            if (page.get().changes().isEmpty()) {
                // the State was opened again and has lost its newest changes, which the consensus repeats
                break;
            }
            requireOpen();
            handle(page.get().changes());
            at = page.get().end();
        }
        if (!at.equals(stored)) {
            store(at);
        }
        reached = at;
        return true;
    }

    private void store(ChangeCursor cursor) {
        tracker.state.get(State::sync);
        tracker.sawChange(cursor);
    }

    private void requireOpen() {
        if (!tracker.isOpen()) {
            throw PagedFeed.stopped();
        }
    }

    private void handle(List<ChangedPin> changes) {
        Map<Cid, Boolean> wasHere = new LinkedHashMap<>();
        for (ChangedPin change : changes) {
            if (!wasHandedIn(change.cid())) {
                wasHere.merge(change.cid(), change.wasOn(tracker.self), Boolean::logicalOr);
            }
        }
        if (wasHere.isEmpty()) {
            return;
        }
        List<Cid> cids = List.copyOf(wasHere.keySet());
        try (SubmissionWatch watch = tracker.operations.watch()) {
            Iterator<Optional<Pin>> pins = pinsOf(cids);
            for (int i = 0; i < cids.size(); i++) {
                Cid cid = cids.get(i);
                handle(watch, cid, pins.next().orElse(null), wasHere.getOrDefault(cid, false));
            }
        }
    }

    /** Reads a few pins at a time, because each may be large. */
    private Iterator<Optional<Pin>> pinsOf(List<Cid> cids) {
        return IntStream.iterate(0, from -> from < cids.size(), from -> from + PINS_AT_ONCE)
                .mapToObj(from -> cids.subList(from, Math.min(cids.size(), from + PINS_AT_ONCE)))
                .flatMap(some -> tracker.state.get(s -> s.get(some)).stream()).iterator();
    }

    private boolean wasHandedIn(Cid cid) {
        Integer count = calls.get(cid);
        if (count != null) {
            calls.computeIfPresent(cid, (c, n) -> n > 1 ? n - 1 : null);
        }
        return count != null;
    }

    /** @param wasHere whether this peer held the content before one of the changes */
    private void handle(SubmissionWatch watch, Cid cid, @Nullable Pin pin, boolean wasHere) {
        TrackedPin known = tracker.known(cid);
        Kind missed = heard ? null : missed(known, pin, wasHere);
        if (missed != null) {
            tracker.operations.submit(watch, missed, pin == null ? Pin.of(cid, PinOptions.DEFAULT) : pin, 0, 0);
        } else if (known != null || pin != null && !pin.remoteFor(tracker.self)) {
            reconciler.reconcile(watch, new PinsetWalk.Pair(cid, pin, known));
        }
    }

    /** What an earlier tracker may have done or begun after it last wrote what it knows; null = nothing, or what is known tells. */
    private @Nullable Kind missed(@Nullable TrackedPin known, @Nullable Pin pin, boolean wasHere) {
        if (pin != null && pin.type() == PinType.META) {
            return null;
        }
        if (pin != null && !pin.remoteFor(tracker.self)) {
            return known == null || known.isPinnedAt(pin.maxDepth()) ? Kind.PIN : null;
        }
        return known != null || !wasHere ? null : pin == null ? Kind.UNPIN : Kind.REMOTE;
    }

    /** Hands in again what an earlier tracker had queued and not begun. */
    private void resume() {
        Cid after = null;
        List<TrackedPin> piece;
        do {
            requireOpen();
            try (SubmissionWatch watch = tracker.operations.watch()) {
                piece = tracker.unfinishedAfter(after, PIECE);
                List<Cid> cids = piece.stream().map(TrackedPin::cid).toList();
                Iterator<Optional<Pin>> pins = pinsOf(cids);
                for (int i = 0; i < piece.size(); i++) {
                    reconciler.reconcile(watch, new PinsetWalk.Pair(cids.get(i), pins.next().orElse(null), piece.get(i)));
                }
            }
            after = piece.isEmpty() ? null : piece.get(piece.size() - 1).cid();
        } while (piece.size() == PIECE);
    }

    private void watch() {
        if (!watching) {
            watching = true;
            later();
        }
    }

    private void later() {
        try {
            tracker.timer.schedule(() -> tracker.io.execute(this::look), LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("the tracker is closed");
        }
    }

    private void look() {
        boolean known = true;
        try {
            known = readOn();
        } catch (RuntimeException e) {
            LOG.debug("the changes of the pinset cannot be read now: {}", QueueTracker.text(e));
        }
        if (known || !tracker.heldUnpins().isEmpty()) {
            later();
        } else {
            tracker.reconcile().whenComplete((v, e) -> later());
        }
    }

    private synchronized boolean readOn() {
        ChangeCursor to = lastEnd;
        lastEnd = tracker.state.get(State::lastChange).orElse(null);
        boolean known = to == null || read(to);
        if (to != null && to.equals(lastEnd)) {
            // the reader has read all changes, so it no longer needs these counts
            calls.clear();
        }
        checkFeed();
        return known;
    }

    private void checkFeed() {
        ChangeCursor stored = tracker.lastChange();
        following = stored != null && tracker.state.get(State::lastChange).filter(now -> now.feed().equals(stored.feed())).isPresent();
    }
}
