package com.example.hello;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.tracker.PinTrackerContract;
import io.holdfast.testkit.tracker.PinTrackerFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Runs the contract of all trackers, except for the clauses in {@code unmet-clauses.txt}. */
class HelloTrackerTest extends PinTrackerContract {
    private static final Path UNMET = Path.of("src/test/resources/unmet-clauses.txt");

    @BeforeEach
    void skipUnmetClause(TestInfo test) throws IOException {
        assumeFalse(Files.readAllLines(UNMET).contains(test.getTestMethod().orElseThrow().getName()), "listed in " + UNMET);
    }

    @Override
    protected PinTracker start(PinTrackerFixture fixture) {
        HelloTracker tracker = new HelloTracker(fixture.parts, fixture.node());
        tracker.setWorkers(fixture.concurrentPins);
        return tracker;
    }

    @Override
    protected void stop(PinTracker tracker) {
        ((HelloTracker) tracker).stop();
    }
}
