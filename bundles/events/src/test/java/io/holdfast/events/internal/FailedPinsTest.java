package io.holdfast.events.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.testkit.state.TestPins;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailedPinsTest {
    private final List<Event> events = new ArrayList<>();
    private final List<Runnable> minutes = new ArrayList<>();
    private final FailedPins failed = new FailedPins(events::add, minutes::add);

    private void fail(int pin, long seconds) {
        failed.note(Event.status(Instant.ofEpochSecond(seconds), TestPins.cid(pin), TrackerStatus.PIN_ERROR, "not found"));
    }

    @Test
    void retriesAreReportedOnceAnHour() {
        failed.note(Event.status(Instant.EPOCH, TestPins.cid(1), TrackerStatus.PINNING, ""));
        fail(1, 0);
        fail(1, 3599);
        assertThat(events).containsExactly(new Event(EventKind.PIN_FAILED, Instant.EPOCH, TestPins.cid(1), Map.of("error", "not found")));
        fail(1, 3600);
        assertThat(events).hasSize(2);
    }

    @Test
    void aFloodBecomesOneNumber() {
        for (int i = 0; i < 5000; i++) {
            fail(i, 0);
        }
        assertThat(events).hasSize(FailedPins.MAX_PER_MINUTE);
        assertThat(minutes).hasSize(1);
        events.clear();
        minutes.get(0).run();
        fail(5000, 61);
        assertThat(events).extracting(Event::about).containsExactly(Map.of("count", "4990", "error", "not found"),
                Map.of("error", "not found"));
    }
}
