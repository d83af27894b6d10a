package io.holdfast.parts.internal;

import static io.holdfast.testkit.state.TestRequests.add;
import static io.holdfast.testkit.state.TestRequests.check;
import static io.holdfast.testkit.state.TestRequests.listed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.testkit.state.TestPins;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The pinset moves from one State to another while clients make and remove requests. */
class RequestsMoveTest {
    private static final int REQUESTS = 1_000;

    private final MapState old = new MapState("old");
    private final StateFront front = new StateFront(old, f -> {});
    private long last;

    @Test
    void requestsMoveWithThePins() {
        MapState next = new MapState("next");
        StateFront nextFront = new StateFront(next, f -> {});
        fill();
        Random random = new Random(1);
        StateMigration migration = new StateMigration(old, front, next);
        assertThat(migration.copy(() -> {
            for (int i = 0; i < 20; i++) {
                change(random);
            }
            return true;
        })).isTrue();
        change(random);
        assertThat(migration.complete(() -> {}, nextFront)).isTrue();
        assertThat(next.pins).isEqualTo(old.pins);
        assertThat(check(next)).isEqualTo(check(old));
        List<PinRequest> before = listed(old, CreationRange.ALL);
        assertThat(listed(front, CreationRange.ALL)).isEqualTo(before);
        write(add("later", 1));
        assertThat(listed(next, CreationRange.ALL)).hasSize(before.size() + 1);
        assertThat(listed(old, CreationRange.ALL)).isEqualTo(before);
    }

    @Test
    void aStateOfTheFirstReleaseDoesNotGetAPinsetWithRequests() {
        fill();
        StateMigration migration = new StateMigration(old, front, withoutRecords());
        assertThatThrownBy(() -> migration.copy(() -> true)).hasMessage("this state keeps pins only");
        write(add("later", 1));
        assertThat(check(old)).isEqualTo(REQUESTS + 1);
    }

    @Test
    void aStateOfTheFirstReleaseGetsAPinsetWithoutItsTrash() {
        try (PinsetWriter writer = new PinsetWriter(front, c -> {})) {
            writer.add(new ClaimChange.Put(TestPins.pin(1)), 1);
            writer.add(new ClaimChange.Put(TestPins.pin(2)), 2);
            writer.add(new ClaimChange.Remove(TestPins.cid(1), Instant.EPOCH), 3);
            writer.end(3, true);
        }
        MapState next = withoutRecords();
        assertThat(new StateMigration(old, front, next).copy(() -> true)).isTrue();
        assertThat(next.pins).containsOnlyKeys(TestPins.cid(2));
    }

    private static MapState withoutRecords() {
        return new MapState("next") {
            @Override
            public void apply(List<PinChange> changes, WriteBatch records, long now, boolean sync) {
                if (!records.isEmpty()) {
                    throw new IllegalArgumentException("this state keeps pins only");
                }
                apply(changes, now, sync);
            }

            @Override
            public Optional<OrderedStore.Snapshot> records() {
                return Optional.empty();
            }
        };
    }

    private void fill() {
        for (; last < REQUESTS; last++) {
            write(add("request " + last, last));
        }
    }

    private void change(Random random) {
        String some = "request " + random.nextInt((int) last);
        switch (random.nextInt(3)) {
            case 0 -> write(add("request " + last, last++ % 50));
            case 1 -> write(RequestChange.remove(some));
            default -> {
                try (PinsetWriter writer = new PinsetWriter(front, c -> {})) {
                    writer.add(PinChange.remove(TestPins.cid(random.nextInt((int) last))), front.position() + 1);
                    writer.end(front.position() + 1, true);
                }
            }
        }
    }

    private void write(RequestChange change) {
        try (PinsetWriter writer = new PinsetWriter(front, c -> {})) {
            writer.add(change, front.position() + 1);
            writer.end(front.position() + 1, true);
        }
    }
}
