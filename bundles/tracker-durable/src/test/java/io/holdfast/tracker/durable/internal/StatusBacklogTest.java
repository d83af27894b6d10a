package io.holdfast.tracker.durable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.TrackerStatus;
import io.holdfast.testkit.tracker.MapStores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StatusBacklogTest {
    private static final StoredStatus PINNED = new StoredStatus(TrackerStatus.PINNED, -1, 1, 0, 0, "");

    @Test
    void aCallerWaitsWhileTheWriterIsFarBehind() throws IOException {
        // its writer is not started
        try (StatusCache statuses = new StatusCache(new StatusStore(new MapStores()), 1000, () -> {})) {
            for (int i = 0; i < StatusCache.MAX_QUEUED; i++) {
                statuses.awaitRoom();
                statuses.put(Cid.ofRaw(ByteBuffer.allocate(Integer.BYTES).putInt(i).array()), PINNED, 0);
            }
            long begun = System.nanoTime();
            statuses.awaitRoom();
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(Duration.ofMillis(100));
            assertThat(statuses.counts()).containsEntry(TrackerStatus.PINNED, (long) StatusCache.MAX_QUEUED);
        }
    }
}
