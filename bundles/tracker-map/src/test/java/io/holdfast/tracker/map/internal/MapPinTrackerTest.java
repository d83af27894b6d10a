package io.holdfast.tracker.map.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.tracker.PinTrackerContract;
import io.holdfast.testkit.tracker.PinTrackerFixture;
import io.holdfast.tracker.engine.setup.DaemonLimits;
import io.holdfast.tracker.engine.setup.QueueLimits;
import io.holdfast.tracker.engine.setup.TrackerSetup;
import org.junit.jupiter.api.Test;

class MapPinTrackerTest extends PinTrackerContract {
    @Override
    protected PinTracker start(PinTrackerFixture fix) {
        return startOn(fix);
    }

    static MapPinTracker startOn(PinTrackerFixture fix) {
        QueueLimits limits = new QueueLimits(fix.maxQueue, fix.concurrentPins, fix.priorityAge, fix.priorityRetries);
        MapPinTracker tracker = new MapPinTracker(new TrackerSetup(PinTrackerFixture.SELF, fix.data, fix.parts, limits,
                new DaemonLimits(fix.maxStoragePercent, fix.sweepRate), fix.time, fix.time.timer()));
        tracker.addListener(fix.events::add);
        tracker.start();
        return tracker;
    }

    @Override
    protected void stop(PinTracker tracker) {
        ((MapPinTracker) tracker).close();
    }

    @Test
    void leavesALargePinInTheStateAndStillShowsIt() {
        String name = "n".repeat(100_000);
        Pin pin = fix.pin(1);
        fix.ipfs.hold(pin.cid());
        fix.add(tracker(), pin.withOptions(pin.options().withName(name)));
        await(1, TrackerStatus.PINNING);

        assertThat(((MapPinTracker) tracker()).known(pin.cid()).pin()).isNull();
        assertThat(fix.info(tracker(), 1).name()).isEqualTo(name);

        fix.ipfs.release(pin.cid());
        await(1, TrackerStatus.PINNED);
        tracker().reconcile().toCompletableFuture().join();
        assertThat(PinTrackerFixture.all(tracker().statusAll(StatusFilter.ALL))).extracting(PinInfo::name).containsExactly(name);
    }
}
