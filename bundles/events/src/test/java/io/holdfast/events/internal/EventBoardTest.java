package io.holdfast.events.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventFilter;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.Events;
import io.holdfast.spi.event.Events.Told;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.stream.Feed;
import io.holdfast.testkit.state.TestPins;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventBoardTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Cid A = TestPins.cid(1);
    private static final Cid B = TestPins.cid(2);

    private final EventBoard board = new EventBoard(Clock.fixed(NOW, ZoneOffset.UTC), 64);

    @AfterEach
    void stop() {
        board.stop();
    }

    private void happens(int count) {
        for (int i = 0; i < count; i++) {
            board.happened(Event.of(EventKind.PEER_UP, NOW, Map.of("peer", Integer.toString(i))));
        }
    }

    private static List<Told> next(Feed<Told> feed) throws Exception {
        return feed.next(1000).toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void tellsWhatThePinsetAndTheSourcesTell() throws Exception {
        try (Feed<Told> feed = board.follow(EventFilter.ALL, null)) {
            board.applied(List.of(PinChange.put(Pin.of(A, PinOptions.DEFAULT.withName("film"))), PinChange.remove(B)));
            board.replaced();
            board.happened(Event.status(NOW, A, TrackerStatus.PIN_ERROR, "no such block"));
            List<Told> told = next(feed);
            assertThat(told).extracting(t -> t.event().kind())
                    .containsExactly(EventKind.PIN_ADDED, EventKind.PIN_REMOVED, EventKind.PINSET_REPLACED, EventKind.STATUS,
                            EventKind.PIN_FAILED);
            assertThat(told.get(0).event()).isEqualTo(new Event(EventKind.PIN_ADDED, NOW, A, Map.of("name", "film")));
            assertThat(told.get(3).event().about()).isEqualTo(Map.of("status", "pin_error", "error", "no such block"));
        }
    }

    @Test
    void whoWaitsIsToldWhenSomethingHappens() throws Exception {
        try (Feed<Told> feed = board.follow(EventFilter.ALL, null)) {
            for (int i = 0; i < 100; i++) {
                CompletableFuture<List<Told>> waiting = feed.next(10).toCompletableFuture();
                assertThat(waiting).isNotDone();
                happens(1);
                assertThat(waiting.get(60, TimeUnit.SECONDS)).hasSize(1);
            }
        }
    }

    @Test
    void goesOnAfterAnId() throws Exception {
        happens(5);
        List<Told> all;
        try (Feed<Told> feed = board.follow(EventFilter.ALL, Events.OLDEST)) {
            all = next(feed);
        }
        assertThat(all).hasSize(5);
        try (Feed<Told> feed = board.follow(EventFilter.ALL, all.get(2).id())) {
            assertThat(next(feed)).isEqualTo(all.subList(3, 5));
        }
        try (Feed<Told> feed = board.follow(EventFilter.ALL, all.get(4).id())) {
            CompletableFuture<List<Told>> waiting = feed.next(10).toCompletableFuture();
            happens(1);
            assertThat(waiting.get(60, TimeUnit.SECONDS)).extracting(t -> t.event().kind()).containsExactly(EventKind.PEER_UP);
        }
    }

    @Test
    void anIdOfAnotherRunIsAGap() throws Exception {
        EventBoard earlier = new EventBoard(Clock.fixed(NOW.minusSeconds(1), ZoneOffset.UTC), 64);
        earlier.happened(Event.of(EventKind.PEER_UP, NOW, Map.of()));
        String id = earlier.last(EventFilter.ALL, 1).get(0).id();
        earlier.stop();
        happens(2);
        try (Feed<Told> feed = board.follow(EventFilter.ALL, id)) {
            List<Told> told = next(feed);
            assertThat(told).extracting(t -> t.event().kind()).containsExactly(EventKind.GAP, EventKind.PEER_UP, EventKind.PEER_UP);
            assertThat(told.get(0).event().about()).isEqualTo(Map.of("reason", "restart", "after", id));
            // who comes back with the id of the gap misses nothing either
            try (Feed<Told> again = board.follow(EventFilter.ALL, told.get(0).id())) {
                assertThat(next(again)).isEqualTo(told.subList(1, 3));
            }
        }
    }

    @Test
    void anIdThatWasWrittenOverIsAGap() throws Exception {
        happens(1);
        String id = board.last(EventFilter.ALL, 1).get(0).id();
        happens(1000);
        try (Feed<Told> feed = board.follow(new EventFilter(Set.of(EventKind.PART), Set.of()), id)) {
            assertThat(next(feed)).extracting(t -> t.event().about().get("reason")).containsExactly("overwritten");
        }
    }

    @Test
    void aSlowReaderIsToldWhatItMissed() throws Exception {
        try (Feed<Told> feed = board.follow(EventFilter.ALL, null)) {
            happens(1000);
            List<Told> told = next(feed);
            Event lost = told.get(0).event();
            assertThat(lost.kind()).isEqualTo(EventKind.LOST);
            assertThat(Integer.parseInt(lost.about().get("count")) + told.size() - 1).isEqualTo(1000);
            assertThat(told.get(told.size() - 1).event().about()).containsEntry("peer", "999");
        }
    }

    @Test
    void aFilterLetsPassWhatIsAskedFor() throws Exception {
        board.happened(Event.status(NOW, A, TrackerStatus.PINNED, ""));
        board.happened(Event.status(NOW, B, TrackerStatus.PINNED, ""));
        board.happened(Event.of(EventKind.PART, NOW, Map.of()));
        assertThat(board.last(new EventFilter(Set.of(), Set.of(A)), 10)).extracting(t -> t.event().cid()).containsExactly(A);
        assertThat(board.last(new EventFilter(Set.of(EventKind.PART), Set.of()), 10)).hasSize(1);
        assertThat(board.last(EventFilter.ALL, 2)).extracting(t -> t.event().kind()).containsExactly(EventKind.STATUS, EventKind.PART);
    }

    @Test
    void whatIsNoIdIsRefused() {
        for (String id : List.of("17", "-17", "abc-", "abc-x", "abc--1", "!-1", "")) {
            assertThatThrownBy(() -> board.follow(EventFilter.ALL, id)).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("'" + id + "'");
        }
    }

    @Test
    void anIdThatIsStillToComeIsAGap() throws Exception {
        happens(1);
        String id = board.last(EventFilter.ALL, 1).get(0).id().replace("-1", "-7");
        try (Feed<Told> feed = board.follow(EventFilter.ALL, id)) {
            assertThat(next(feed)).extracting(t -> t.event().kind()).containsExactly(EventKind.GAP, EventKind.PEER_UP);
        }
    }

    @Test
    void readersEndWithTheBoard() throws Exception {
        Feed<Told> feed = board.follow(EventFilter.ALL, null);
        CompletableFuture<List<Told>> waiting = feed.next(10).toCompletableFuture();
        board.stop();
        assertThat(waiting.get(60, TimeUnit.SECONDS)).isEmpty();
        assertThat(next(board.follow(EventFilter.ALL, null))).isEmpty();
    }

    @Test
    void aClosedReaderFails() {
        Feed<Told> feed = board.follow(EventFilter.ALL, null);
        CompletableFuture<List<Told>> waiting = feed.next(10).toCompletableFuture();
        feed.close();
        feed.close();
        assertThat(waiting).isCompletedExceptionally();
        assertThat(feed.next(10).toCompletableFuture()).isCompletedExceptionally();
    }

    @Test
    void readersOfManyPublishersSeeEachInItsOrderAndCountWhatTheyMiss() throws Exception {
        int each = 50_000;
        int publishers = 4;
        CountDownLatch done = new CountDownLatch(publishers);
        try (Feed<Told> feed = board.follow(EventFilter.ALL, null)) {
            for (int p = 0; p < publishers; p++) {
                String name = Integer.toString(p);
                new Thread(() -> {
                    for (int i = 0; i < each; i++) {
                        board.happened(Event.of(EventKind.PEER_UP, NOW, Map.of("by", name, "n", Integer.toString(i))));
                    }
                    done.countDown();
                }).start();
            }
            long seen = 0;
            int[] last = {-1, -1, -1, -1};
            List<String> disorder = new ArrayList<>();
            while (seen < (long) each * publishers) {
                for (Told told : next(feed)) {
                    Map<String, String> about = told.event().about();
                    if (told.event().kind() == EventKind.LOST) {
                        seen += Long.parseLong(about.get("count"));
                        continue;
                    }
                    seen++;
                    int by = Integer.parseInt(about.get("by"));
                    int n = Integer.parseInt(about.get("n"));
                    if (n <= last[by]) {
                        disorder.add(by + ": " + n + " after " + last[by]);
                    }
                    last[by] = n;
                }
            }
            assertThat(seen).isEqualTo((long) each * publishers);
            assertThat(disorder).isEmpty();
        }
        assertThat(done.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void keepsNoEventWithAHugeCid() {
        Cid huge = Cid.parse("f0155008010" + "00".repeat(2048));
        board.applied(List.of(PinChange.put(Pin.of(huge, PinOptions.DEFAULT)), PinChange.put(Pin.of(A, PinOptions.DEFAULT))));

        assertThat(board.last(EventFilter.ALL, 2)).extracting(told -> told.event().cid()).containsExactly(A);
    }

    @Test
    void keepsOnlyTheStartOfALongName() {
        board.applied(List.of(PinChange.put(Pin.of(A, PinOptions.DEFAULT.withName("n".repeat(1 << 20))))));

        assertThat(board.last(EventFilter.ALL, 1).get(0).event().about()).containsEntry("name", "n".repeat(512) + "...");
    }
}
