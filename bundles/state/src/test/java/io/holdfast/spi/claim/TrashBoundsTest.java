package io.holdfast.spi.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Pin;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.tracker.MapState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Is in this bundle because the tests of {@code spi} have no State. */
class TrashBoundsTest {
    private static final Instant NOW = Instant.parse("2026-01-10T00:00:00Z");

    private final MapState state = new MapState();
    private TrashWriter.Limits limits = new TrashWriter.Limits(10, 1 << 20, 0);

    private void apply(ClaimChange change) {
        List<PinChange> pins = new ArrayList<>();
        WriteBatch records = new WriteBatch();
        try (ClaimEdit edit = new ClaimEdit(state, state::get, pins::add, limits)) {
            edit.apply(change, state.position() + 1);
            edit.drainTo(records);
        }
        state.apply(pins, records, state.position() + 1, false);
    }

    private void unpin(Pin pin, Instant at) {
        apply(new ClaimChange.Put(pin));
        apply(new ClaimChange.Remove(pin.cid(), at));
    }

    private void replace(int number, Instant at) {
        apply(new ClaimChange.Put(TestPins.pin(number)));
        apply(new ClaimChange.Replace(TestPins.cid(number), TestPins.cid(-1), at));
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        for (TrashScan scan = new TrashScan(Instant.EPOCH); !scan.isDone();) {
            scan.next(state, 3).forEach(removed -> names.add(removed.pin().options().name().strip()));
        }
        return names;
    }

    private int records() {
        return RecordView.read(state, records -> records.page(new byte[] {'t'}, null, 1000)).size();
    }

    @Test
    void aFloodOfUnpinsPushesOutOldUnpinsButNoReplacedPin() {
        replace(1000, NOW);
        for (int i = 0; i < 100; i++) {
            unpin(TestPins.pin(i), NOW.plusSeconds(i + 1));
        }
        assertThat(names()).hasSize(11).startsWith("pin 99").endsWith("pin 90", "pin 1000");
        assertThat(Trash.find(state, TestPins.cid(89))).isEmpty();
        assertThat(records()).as("an item and a ticket each, and two heads").isEqualTo(24);
    }

    @Test
    void largePinsFillItEarlier() {
        for (int i = 0; i < 5; i++) {
            unpin(TestPins.pin(i, i + " ".repeat(400_000)), NOW);
        }
        assertThat(names()).containsExactly("4", "3");
    }

    @Test
    void aFullTrashMakesRoomForSeveralRemovals() {
        limits = new TrashWriter.Limits(10, 1 << 20, 4);
        for (int i = 0; i < 11; i++) {
            unpin(TestPins.pin(i), NOW);
        }
        assertThat(names()).hasSize(6);
    }

    @Test
    void theEndOfAnEarlierRemovalSparesTheLaterOne() {
        unpin(TestPins.pin(1, "first"), NOW);
        unpin(TestPins.pin(1, "second"), NOW.plus(Duration.ofDays(2)));
        assertThat(names()).containsExactly("second");
        apply(new ClaimChange.TrimTrash(NOW.plus(Duration.ofDays(8))));
        assertThat(names()).containsExactly("second");
        assertThat(records()).isEqualTo(3);
    }

    @Test
    void onlyPlainRemovalsAge() {
        unpin(TestPins.pin(1), NOW);
        replace(2, NOW);
        Instant later = NOW.plus(Trash.MAX_AGE).plusMillis(1);
        assertThat(Trash.needsTrim(state, NOW.plus(Trash.MAX_AGE))).isFalse();
        assertThat(Trash.needsTrim(state, later)).isTrue();
        apply(new ClaimChange.TrimTrash(later));
        assertThat(names()).containsExactly("pin 2");
        assertThat(Trash.needsTrim(state, later)).isFalse();
    }
}
