package io.holdfast.cluster.internal.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.PeerId;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.state.TestPins;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SortedStatusesTest {
    private static final PeerId PEER = PeerId.parse("QmXZrtE5jQwXNqCJMfHUTQkvhQ4ZAnqMnmzFMJfLewuabc");

    private final List<PinInfo> unordered = IntStream.range(0, 2000)
            .mapToObj(i -> PinInfo.of(TestPins.pin(i), PEER, PinInfoShort.of(TrackerStatus.PIN_ERROR, Instant.EPOCH, ""))).toList();
    private final List<PinInfo> ordered = unordered.stream().sorted(Comparator.comparing(PinInfo::cid)).toList();

    @Test
    void sortsAListThatFitsAndReleasesItsMemory() {
        AtomicLong free = new AtomicLong(8 << 20);
        assertThat(Feeds.toList(new SortedStatuses(Feeds.of(unordered), free))).isCompletedWithValue(ordered);
        assertThat(free).hasValue(8 << 20);
    }

    @Test
    void streamsAnOrderedListThatDoesNotFit() {
        Iterator<PinInfo> source = ordered.iterator();
        Feed<PinInfo> feed = new SortedStatuses(Feeds.of(source, () -> {}), new AtomicLong(1000));
        assertThat(feed.next(1)).isCompletedWithValue(ordered.subList(0, 1));
        assertThat(source).hasNext();
        assertThat(Feeds.toList(feed)).isCompletedWithValue(ordered.subList(1, ordered.size()));
    }
}
