package io.holdfast.testkit.state;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.state.ChangeCursor;
import io.holdfast.spi.state.ChangePage;
import io.holdfast.spi.state.ChangedPin;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.testkit.node.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clauses for a durable {@link State} that has a change feed. Extend, and say how one is opened and closed. */
public abstract class ChangeFeedContract {
    private static final PeerId PEER = TestNode.PEER;
    private static final PeerId OTHER = PeerId.parse("12D3KooWM6CgA9iBFZmcYAHA6A2qvbAxqfkmrYiRQuz3XEsk4Ksv");
    /** No feed holds more changes than this, made one by one. */
    private static final int MANY = 200_000;

    @TempDir
    protected Path data;
    private State state;

    /** Opens the one in this folder, made if absent. */
    protected abstract State open(Path folder) throws Exception;

    /** Closes one; may be called twice. */
    protected abstract void close(State opened) throws Exception;

    @BeforeEach
    final void start() throws Exception {
        state = open(data);
    }

    @AfterEach
    final void end() throws Exception {
        close(state);
    }

    @Test
    void tellsEachChangeWithThePeersBefore() {
        ChangeCursor begin = last(state);
        apply(PinChange.put(on(1, PEER, OTHER)), PinChange.put(pin(2)));
        apply(PinChange.put(on(1, OTHER)), PinChange.remove(cid(1)), PinChange.remove(cid(2)), PinChange.remove(cid(3)));
        apply();
        assertThat(changes(begin, 1000)).containsExactly(change(1), change(2), change(1, PEER, OTHER), change(1, OTHER),
                new ChangedPin(cid(2), true, List.of()), change(3));
        assertThat(state.changesAfter(last(state), 1000)).hasValue(new ChangePage(List.of(), last(state)));
    }

    @Test
    void isReadInPieces() {
        ChangeCursor begin = last(state);
        List<Cid> expected = new ArrayList<>();
        for (int write = 0; write < 20; write++) {
            int first = write * 100;
            apply(IntStream.range(first, first + 1 + write * 5).mapToObj(n -> PinChange.put(pin(n))).toArray(PinChange[]::new));
            IntStream.range(first, first + 1 + write * 5).forEach(n -> expected.add(cid(n)));
        }
        for (int max : new int[] {1, 7, 100, 10_000}) {
            assertThat(changes(begin, max)).as("%d at a time", max).extracting(ChangedPin::cid).isEqualTo(expected);
        }
    }

    @Test
    void goesOnAfterReopening() throws Exception {
        ChangeCursor begin = last(state);
        state.sync();
        reopen();
        assertThat(last(state)).isEqualTo(begin);
        apply(PinChange.put(pin(1)));
        ChangeCursor one = last(state);
        reopen();
        assertThat(last(state)).isEqualTo(one);
        apply(PinChange.put(pin(2)));
        assertThat(changes(begin, 1000)).containsExactly(change(1), change(2));
        assertThat(changes(one, 1000)).containsExactly(change(2));
    }

    @Test
    void isAnotherOneAfterAClear() throws Exception {
        apply(PinChange.put(pin(1)));
        ChangeCursor old = last(state);
        state.clear();
        isUnknown(old);
        ChangeCursor next = last(state);
        apply(PinChange.put(pin(2)));
        isUnknown(old);
        reopen();
        isUnknown(old);
        assertThat(changes(next, 1000)).containsExactly(change(2));
    }

    @Test
    void isAnotherOneAfterAnInstalledCheckpoint() throws Exception {
        for (boolean portable : new boolean[] {false, true}) {
            apply(PinChange.put(pin(1)));
            ChangeCursor old = last(state);
            Path folder = data.resolve("checkpoint-" + portable);
            state.checkpoint(folder, portable);
            state.stage(folder);
            assertThat(last(state)).isEqualTo(old);
            state.install(() -> {});
            isUnknown(old);
            ChangeCursor next = last(state);
            apply(PinChange.remove(cid(1)));
            assertThat(changes(next, 1000)).containsExactly(new ChangedPin(cid(1), true, List.of()));
            isUnknown(old);
        }
    }

    @Test
    @Tag("slow")
    void saysThatTheOldestWereDropped() {
        ChangeCursor begin = last(state);
        ChangeCursor before = begin;
        int written = 0;
        while (state.changesAfter(begin, 1).isPresent()) {
            assertThat(written).as("changes in a feed").isLessThan(MANY);
            before = last(state);
            apply(PinChange.put(pin(written++)));
        }
        assertThat(changes(before, 1000)).containsExactly(change(written - 1));
        isUnknown(new ChangeCursor(before.feed(), before.number() + 10));
        isUnknown(new ChangeCursor("another", before.number()));
    }

    private void isUnknown(ChangeCursor cursor) {
        assertThat(state.changesAfter(cursor, 1000)).isEmpty();
    }

    protected final void reopen() throws Exception {
        close(state);
        state = open(data);
    }

    protected final State state() {
        return state;
    }

    protected static ChangeCursor last(State of) {
        return of.lastChange().orElseThrow();
    }

    protected final void apply(PinChange... changes) {
        state.apply(List.of(changes), state.position() + 1, false);
    }

    /** All changes after this cursor, read in such pieces. */
    protected final List<ChangedPin> changes(ChangeCursor after, int max) {
        List<ChangedPin> all = new ArrayList<>();
        ChangePage page = state.changesAfter(after, max).orElseThrow();
        while (!page.changes().isEmpty()) {
            all.addAll(page.changes());
            page = state.changesAfter(page.end(), max).orElseThrow();
        }
        return all;
    }

    private static Pin on(long number, PeerId... peers) {
        return Pin.of(cid(number), PinOptions.DEFAULT.withReplication(1, 2)).withAllocations(List.of(peers));
    }

    private static ChangedPin change(long number, PeerId... before) {
        return new ChangedPin(cid(number), false, List.of(before));
    }
}
