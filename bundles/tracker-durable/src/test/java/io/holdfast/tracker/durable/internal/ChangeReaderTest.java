package io.holdfast.tracker.durable.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.OTHER;
import static io.holdfast.testkit.tracker.PinTrackerFixture.cid;
import static io.holdfast.testkit.tracker.PinTrackerFixture.get;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.HeldUnpins;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.tracker.MapState;
import io.holdfast.testkit.tracker.MapStores;
import io.holdfast.testkit.tracker.PinTrackerFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tracker that was away goes on with the changes that it missed, and reads no other pins. */
class ChangeReaderTest {
    private static final int PINS = 100;
    private static final int ROUNDS = 10;
    private static final Duration LOOK = Duration.ofSeconds(1);

    @TempDir
    Path data;
    private MapStores stores = new MapStores();
    private PinTrackerFixture fix;
    private DurablePinTracker tracker;

    @BeforeEach
    void pin() {
        fix = new PinTrackerFixture(data);
        fix.state.keepChanges();
        start();
        IntStream.range(0, PINS).forEach(n -> fix.add(tracker, fix.pin(n)));
        until("all pinned", () -> fix.listed(tracker, TrackerStatus.PINNED).size() == PINS);
        lookTwice();
    }

    @AfterEach
    void close() {
        tracker.close();
    }

    private void start() {
        tracker = DurablePinTrackerTest.startOn(fix, stores, DurablePinTrackerTest.SELDOM, 20_000);
        get(tracker.reconcile());
    }

    /** What was handed in before the first look is compared at the second. */
    private void lookTwice() {
        long end = fix.state.lastChange().orElseThrow().number();
        until("read up to " + end, () -> {
            fix.time.advance(LOOK);
            return tracker.lastChange().number() == end;
        });
    }

    @Test
    void aRestartReadsWhatHasChangedOnly() {
        tracker.close();
        fix.state.put(fix.pin(PINS));
        fix.state.put(fix.on(1, OTHER));
        IntStream.range(2, 10).forEach(n -> fix.state.remove(cid(n)));
        long reads = fix.state.reads();
        start();
        assertThat(fix.state.reads() - reads).isLessThan(PINS / 2);
        until("as the pinset", () -> fix.ipfs.pinned().size() == PINS + 1 - 9);
        assertThat(fix.ipfs.pinned()).containsKey(cid(PINS)).doesNotContainKeys(cid(1), cid(2), cid(9));
    }

    @Test
    void whatSomebodyRemovedIsNotHeld() {
        tracker.close();
        IntStream.range(0, PINS - 1).forEach(n -> fix.state.remove(cid(n)));
        start();
        assertThat(tracker.heldUnpins()).isEqualTo(HeldUnpins.NONE);
        until("unpinned", () -> fix.ipfs.pinned().size() == 1);
    }

    @Test
    void whatAnotherPinsetHasNotIsHeld() {
        tracker.close();
        fix.state.begin("another");
        IntStream.range(0, 50).forEach(n -> fix.state.remove(cid(n)));
        start();
        assertThat(tracker.heldUnpins().count()).isEqualTo(50);
        fix.time.advance(LOOK.multipliedBy(5));
        assertThat(fix.ipfs.pinned()).hasSize(PINS);
    }

    /** The daemon pinned it, and the kill came before anything was written of it. */
    @Test
    void aKillLeavesNothingOnTheDaemon() {
        MapStores before = stores.asWritten();
        fix.add(tracker, fix.pin(PINS));
        fix.await(tracker, PINS, TrackerStatus.PINNED);
        tracker.close();
        fix.state.remove(cid(PINS));
        stores = before;
        start();
        until("unpinned", () -> !fix.ipfs.pinned().containsKey(cid(PINS)));
        assertThat(fix.ipfs.pinned()).hasSize(PINS);
    }

    @Test
    void afterKillsAtAnyTimeTheDaemonHasThePinset() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        for (int round = 0; round < ROUNDS; round++) {
            change(random);
            MapStores killed = stores.asWritten();
            change(random);
            tracker.close();
            stores = killed;
            start();
            Set<Cid> expected = expected();
            until("the pinset, seed " + seed + ", round " + round, () -> fix.ipfs.pinned().keySet().equals(expected));
        }
    }

    /** Some changes, a few of which nobody hands in; now and then the tracker looks. */
    private void change(Random random) {
        for (int i = random.nextInt(30); i > 0; i--) {
            int n = random.nextInt(PINS);
            boolean told = random.nextInt(10) > 0;
            Pin pin = random.nextBoolean() ? fix.pin(n) : random.nextBoolean() ? fix.on(n, OTHER) : null;
            if (pin == null) {
                fix.state.remove(cid(n));
            } else {
                fix.state.put(pin);
            }
            if (told && pin == null) {
                tracker.untrack(cid(n));
            } else if (told) {
                tracker.track(pin);
            }
            if (random.nextInt(10) == 0) {
                fix.time.advance(LOOK);
            }
        }
    }

    private Set<Cid> expected() {
        Set<Cid> all = new HashSet<>();
        try (State.Pins pins = fix.state.list(null)) {
            while (pins.next()) {
                if (!pins.pin().remoteFor(PinTrackerFixture.SELF)) {
                    all.add(pins.cid());
                }
            }
        }
        return all;
    }

    @Test
    void whatWasQueuedBeforeARestartIsBegunAfterIt() {
        fix.ipfs.away(true);
        fix.add(tracker, fix.pin(PINS));
        fix.remove(tracker, 1);
        fix.add(tracker, fix.on(2, OTHER));
        lookTwice();
        tracker.close();
        fix.ipfs.away(false);
        start();
        until("pinned and unpinned", () -> fix.ipfs.pinned().containsKey(cid(PINS)) && fix.ipfs.pinned().size() == PINS - 1);
        assertThat(fix.ipfs.pinned()).doesNotContainKeys(cid(1), cid(2));
    }

    @Test
    void aChangeThatNobodyHandedInIsFound() {
        fix.state.remove(cid(1));
        fix.state.put(fix.pin(PINS));
        lookTwice();
        until("as the pinset", () -> fix.ipfs.pinned().containsKey(cid(PINS)) && !fix.ipfs.pinned().containsKey(cid(1)));
    }

    @Test
    void aFeedThatHasLostItsEndIsReadOn() {
        IntStream.range(0, 3).forEach(n -> fix.state.put(fix.pin(n)));
        fix.state.loseChangesOnceSeen(3);
        until("lost", () -> {
            fix.time.advance(LOOK);
            return fix.state.hasLostChanges();
        });
        fix.state.put(fix.pin(PINS));
        lookTwice();
        until("pinned", () -> fix.ipfs.pinned().containsKey(cid(PINS)));
    }

    /** Another State with the same pins has another feed. */
    @Test
    void anotherFeedIsComparedOnce() {
        fix.state.begin("another");
        fix.state.remove(cid(1));
        until("read", () -> {
            fix.time.advance(LOOK);
            return tracker.lastChange().feed().equals("another");
        });
        until("unpinned", () -> !fix.ipfs.pinned().containsKey(cid(1)));
        long reads = fix.state.reads();
        fix.time.advance(LOOK.multipliedBy(5));
        assertThat(fix.state.reads() - reads).isLessThan(PINS / 2);
    }

    /** It has taken changes that this tracker was not told of. */
    @Test
    void aStateThatReplacesTheOneInUseIsComparedWith() {
        MapState next = new MapState();
        next.keepChanges();
        next.begin("next");
        IntStream.rangeClosed(1, PINS).forEach(n -> next.put(fix.pin(n)));
        fix.parts.with(State.class, next);
        until("as its pinset", () -> {
            fix.time.advance(LOOK);
            return fix.ipfs.pinned().containsKey(cid(PINS)) && !fix.ipfs.pinned().containsKey(cid(0));
        });
        assertThat(fix.ipfs.pinned()).hasSize(PINS);
    }

    @Test
    void anotherDaemonGetsWhatItLacks() {
        fix.ipfs.identity(PinTrackerFixture.SELF);
        get(tracker.reconcile());
        until("the first daemon is recorded", () -> PinTrackerFixture.SELF.toString().equals(tracker.comparedDaemon()));
        tracker.close();
        FakeIpfsConnector other = new FakeIpfsConnector();
        other.identity(OTHER);
        fix.parts.with(IpfsConnector.class, other);
        start();
        until("pinned there", () -> {
            fix.time.advance(LOOK);
            return other.pinned().size() == PINS;
        });
        // the last pin can arrive before the sweep ends, and the next tracker repeats an unfinished sweep
        until("the other daemon is recorded", () -> {
            fix.time.advance(LOOK);
            return OTHER.toString().equals(tracker.comparedDaemon());
        });
        long lists = other.listCalls();
        tracker.close();
        start();
        fix.time.advance(LOOK);
        assertThat(other.listCalls()).isEqualTo(lists);
    }
}
