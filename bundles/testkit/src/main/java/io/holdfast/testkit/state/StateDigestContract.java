package io.holdfast.testkit.state;

import static io.holdfast.testkit.state.TestPins.cid;
import static io.holdfast.testkit.state.TestPins.pin;
import static io.holdfast.testkit.state.TestPins.pinOfLaterVersion;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PinProto;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.PinsetDigest;
import io.holdfast.spi.state.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clauses for a {@link State} that keeps a {@link State#digest}. Extend, and say how one is opened and closed. */
public abstract class StateDigestContract {
    @TempDir
    protected Path data;
    private State state;

    /** Opens the one in this folder, made if absent. */
    protected abstract State open(Path folder) throws Exception;

    /** Closes one; may be called twice. */
    protected abstract void close(State opened) throws Exception;

    /** Whether it is the same after closing and opening; false for one in memory. */
    protected boolean isDurable() {
        return true;
    }

    @BeforeEach
    final void start() throws Exception {
        state = open(data.resolve("first"));
    }

    @AfterEach
    final void end() throws Exception {
        close(state);
    }

    /** The digest that this State must have, computed from its listing. */
    protected static PinsetDigest expected(State of) {
        PinsetDigest sum = PinsetDigest.EMPTY.at(of.position());
        try (State.Pins pins = of.list(null)) {
            while (pins.next()) {
                sum = sum.plus(PinProto.encode(pins.pin()));
            }
        }
        return sum;
    }

    /** Applies a batch that adds, replaces and removes pins, some of them twice. */
    protected static void changeAtRandom(State of, Random random) {
        List<PinChange> batch = new ArrayList<>();
        for (int i = random.nextInt(30); i > 0; i--) {
            int number = random.nextInt(100);
            batch.add(switch (random.nextInt(4)) {
                case 0 -> PinChange.remove(cid(number));
                case 1 -> PinChange.put(pinOfLaterVersion(number));
                default -> PinChange.put(pin(number, "name " + random.nextInt(3)));
            });
        }
        of.apply(batch, of.position() + random.nextInt(3), false);
    }

    @Test
    void followsEachBatch() {
        assertThat(state.digest()).contains(PinsetDigest.EMPTY);
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            changeAtRandom(state, random);
            assertThat(state.digest()).as("after batch %d", i).contains(expected(state));
        }
        assertThat(state.recomputeDigest()).contains(expected(state));
    }

    @Test
    void dependsOnEveryOptionButNotOnTheOrder() {
        state.apply(List.of(PinChange.put(pin(1)), PinChange.put(pin(2))), 1, false);
        PinsetDigest first = state.digest().orElseThrow();
        state.apply(List.of(PinChange.remove(cid(1)), PinChange.put(pin(2, "other")), PinChange.put(pin(1))), 2, false);
        assertThat(state.digest().orElseThrow()).isNotEqualTo(first.at(2));
        state.apply(List.of(PinChange.put(pin(2))), 3, false);
        assertThat(state.digest()).contains(first.at(3));
    }

    @Test
    void isKnownAfterAReopening() throws Exception {
        state.apply(List.of(PinChange.put(pin(1))), 7, true);
        if (isDurable()) {
            close(state);
            state = open(data.resolve("first"));
        }
        assertThat(state.digest()).contains(PinsetDigest.EMPTY.plus(PinProto.encode(pin(1))).at(7));
    }

    @Test
    void beginsAnewAfterAClear() {
        state.apply(List.of(PinChange.put(pin(1))), 7, true);
        state.clear();
        assertThat(state.digest()).contains(PinsetDigest.EMPTY);
        state.apply(List.of(PinChange.put(pin(2))), 7, true);
        assertThat(state.digest()).contains(expected(state));
    }

    @Test
    void comesWithACheckpoint() throws Exception {
        state.apply(List.of(PinChange.put(pin(1)), PinChange.put(pinOfLaterVersion(2))), 7, true);
        for (boolean portable : new boolean[] {false, true}) {
            Path checkpoint = data.resolve("checkpoint-" + portable);
            state.checkpoint(checkpoint, portable);
            State other = open(data.resolve("other-" + portable));
            try {
                other.apply(List.of(PinChange.put(pin(3))), 7, false);
                other.stage(checkpoint);
                other.install(() -> {});
                assertThat(other.digest()).contains(expected(state));
            } finally {
                close(other);
            }
        }
    }

    @Test
    void isRecomputedWhileChangesGoOn() throws Exception {
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            Random random = new Random(2);
            for (int i = 0; i < 200; i++) {
                changeAtRandom(state, random);
            }
        });
        do {
            assertThat(state.recomputeDigest()).isPresent();
        } while (!writer.isDone());
        writer.get();
        assertThat(state.digest()).contains(expected(state));
    }
}
