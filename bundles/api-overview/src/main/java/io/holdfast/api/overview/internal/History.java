package io.holdfast.api.overview.internal;

import io.holdfast.api.overview.internal.peers.Fields;
import io.holdfast.model.PeerId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** Keeps one sample a minute for the last day, in memory: the number of pins, and how the members' repositories grew. Thread-safe. */
final class History {
    static final int MAX_SAMPLES = 24 * 60;
    /** The present rate of growth is that of so many minutes. */
    private static final int RATE_SAMPLES = 60;

    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Deque<Map<PeerId, Long>> recentGrowth = new ArrayDeque<>();
    private Map<PeerId, Long> sizes = Map.of();

    private record Sample(Instant at, long pins, long bytesAdded) {}

    /** Adds a sample. A member that was not in the last one adds no growth: it may only have been away. */
    synchronized void add(Instant at, long pins, Map<PeerId, Long> repoSizes) {
        Map<PeerId, Long> growth = new HashMap<>();
        repoSizes.forEach((peer, size) -> growth.put(peer, size - sizes.getOrDefault(peer, size)));
        sizes = repoSizes;
        append(recentGrowth, growth, RATE_SAMPLES);
        append(samples, new Sample(at, pins, growth.values().stream().mapToLong(Long::longValue).sum()), MAX_SAMPLES);
    }

    private static <T> void append(Deque<T> to, T element, int max) {
        to.addLast(element);
        if (to.size() > max) {
            to.removeFirst();
        }
    }

    synchronized long bytesPerMinute(PeerId peer) {
        return Math.round(recentGrowth.stream().mapToLong(growth -> growth.getOrDefault(peer, 0L)).average().orElse(0));
    }

    synchronized Fields toFields() {
        return new Fields().put("seconds", samples.stream().map(sample -> sample.at.getEpochSecond()).toList())
                .put("pins", samples.stream().map(Sample::pins).toList())
                .put("bytes_added", samples.stream().map(Sample::bytesAdded).toList());
    }
}
