package io.holdfast.chaos.content;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The faults, drains and audits of the run, with times that match those in the logs of the peers. */
final class Journal {
    private static final List<String> LINES = new CopyOnWriteArrayList<>();

    private Journal() {}

    static void log(String event) {
        String line = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + event;
        LINES.add(line);
        System.err.println("chaos: " + line);
    }

    static List<String> lines() {
        return List.copyOf(LINES);
    }
}
