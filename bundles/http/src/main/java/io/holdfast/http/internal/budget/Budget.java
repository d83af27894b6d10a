package io.holdfast.http.internal.budget;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.metric.MetricSink;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** A memory budget, in bytes, that many clients share. Thread-safe. */
@NullMarked
final class Budget {
    private final String name;
    private final long capacity;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong refusals = new AtomicLong();

    Budget(String name, long capacity) {
        this.name = name;
        this.capacity = capacity;
    }

    long capacity() {
        return capacity;
    }

    long used() {
        return used.get();
    }

    /** Reserves bytes, or releases them if the number is negative. Returns the new total, which the caller checks. */
    long add(long bytes) {
        return used.addAndGet(bytes);
    }

    void countRefusal() {
        refusals.incrementAndGet();
    }

    /** Counts a refusal and returns the error for its client. */
    ClusterException.NotReady refuse(long wanted) {
        countRefusal();
        return new ClusterException.NotReady("the node is busy: this request needs " + (wanted >> 10) + " KiB, and " + name + " hold "
                + (used() >> 20) + " of their " + (capacity >> 20) + " MiB. Try again", Duration.ofSeconds(2));
    }

    void collect(MetricSink sink) {
        sink.gauge("holdfast_http_budget_bytes", "Size of a memory budget.", capacity, "budget", name);
        sink.gauge("holdfast_http_budget_used_bytes", "Reserved part of a memory budget.", used(), "budget", name);
        sink.counter("holdfast_http_budget_refusals_total", "Clients that a budget refused or closed.", refusals.get(), "budget", name);
    }
}
