package io.holdfast.tracker.durable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.TrackerStatus;
import io.holdfast.testkit.tracker.MapStores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatusBacklogTest {
    private static final StoredStatus PINNED = new StoredStatus(TrackerStatus.PINNED, -1, 1, 0, 0, "");

    @Test
    void countsStayRightWhileABacklogOutgrowsTheIndexAndShrinksAgain() throws IOException {
        int pins = TroubleIndex.MAX_ENTRIES + 1000;
        StoredStatus queued = new StoredStatus(TrackerStatus.PIN_QUEUED, -1, 1, 0, 0, "");
        try (StatusCache statuses = new StatusCache(new StatusStore(new MapStores()), 1000, () -> {})) {
            assertThat(statuses.counts()).isEmpty();
            for (StoredStatus entry : new StoredStatus[] {queued, PINNED, queued, null}) {
                for (int i = 0; i < pins; i++) {
                    statuses.put(cid(i), entry, 0);
                    if (i % 1000 == 0) {
                        statuses.flush();
                    }
                }
                assertThat(statuses.counts()).isEqualTo(entry == null ? Map.of() : Map.of(entry.status(), (long) pins));
                assertThat(statuses.after(null, pins, true)).hasSize(entry == queued ? pins : 0);
            }
        }
    }

    private static Cid cid(int number) {
        return Cid.ofRaw(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    @Test
    void aCallerWaitsWhileTheWriterIsFarBehind() throws IOException {
        // its writer is not started
        try (StatusCache statuses = new StatusCache(new StatusStore(new MapStores()), 1000, () -> {})) {
            for (int i = 0; i < StatusCache.MAX_QUEUED; i++) {
                statuses.awaitRoom();
                statuses.put(cid(i), PINNED, 0);
            }
            long begun = System.nanoTime();
            statuses.awaitRoom();
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
            assertThat(statuses.counts()).containsEntry(TrackerStatus.PINNED, (long) StatusCache.MAX_QUEUED);
        }
    }
}
