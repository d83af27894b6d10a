package io.holdfast.api.overview.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.testkit.node.TestNode;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final PeerId PEER = TestNode.PEER;
    private final History history = new History();

    @Test
    void aPeerThatComesBackIsNoGrowth() {
        history.add(Instant.EPOCH, 1, Map.of(PEER, 100L));
        history.add(Instant.EPOCH, 1, Map.of());
        history.add(Instant.EPOCH, 1, Map.of(PEER, 100L));
        history.add(Instant.EPOCH, 2, Map.of(PEER, 130L));
        assertThat(history.toFields().toString()).contains("\"bytes_added\":[0,0,0,30]");
    }

    @Test
    void keepsOneDayAndTheRateOfTheLastHour() {
        for (long minute = 0; minute < History.MAX_SAMPLES + 5; minute++) {
            history.add(Instant.ofEpochSecond(60 * minute), minute, Map.of(PEER, Math.max(1000, minute) * 7));
        }
        assertThat(history.toFields().toString()).contains("\"pins\":[5,6,");
        assertThat(history.bytesPerMinute(PEER)).isEqualTo(7);
    }
}
