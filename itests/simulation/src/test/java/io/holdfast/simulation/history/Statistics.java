package io.holdfast.simulation.history;

import java.util.Map;
import java.util.TreeMap;

/** Counts what has happened in many histories. It shows whether they reach the cases that matter. */
public final class Statistics {
    private final Map<String, Long> counts = new TreeMap<>();

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    public Map<String, Long> counts() {
        return counts;
    }
}
