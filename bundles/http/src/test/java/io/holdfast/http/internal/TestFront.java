package io.holdfast.http.internal;

import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.spi.part.Parts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The real front with one listener on loopback, without a framework. For the tests of all Apis. */
public final class TestFront implements AutoCloseable {
    private final HttpFront front;

    /** On a free port; lets everybody in. */
    public TestFront(Parts parts, String slot) {
        this(parts, slot, new ListenerAccess(Clock.systemUTC()), 0);
    }

    /**
     * @param access lets everybody in until the test sets other rules
     * @param port   0 = a free one
     */
    public TestFront(Parts parts, String slot, ListenerAccess access, int port) {
        Address address = Address.parse(slot, "test", "/ip4/127.0.0.1/tcp/" + port);
        // a slow machine may take its time to read the head of a request
        FrontSettings settings = new FrontSettings(List.of(address), Duration.ZERO, Duration.ofSeconds(30), Duration.ofMinutes(2), 4096);
        front = new HttpFront(parts, Path.of("."), openPlan(settings), access, () -> Optional.of(access), why -> {});
        front.start();
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (front.listeners().isEmpty()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the front does not open");
            }
            Thread.onSpinWait();
        }
    }

    /** A front that lets everybody in, not started yet. */
    static HttpFront open(Parts parts, FrontSettings settings, Consumer<String> failedStart) {
        ListenerAccess access = new ListenerAccess();
        return new HttpFront(parts, Path.of("."), openPlan(settings), access, () -> Optional.of(access), failedStart);
    }

    static ListenerPlan openPlan(FrontSettings settings) {
        return new ListenerPlan(List.of(settings), Map.of(), Set.copyOf(ListenerPlan.SLOTS), List.of(), true);
    }

    public String address() {
        return front.listeners().get(0).address();
    }

    @Override
    public void close() {
        front.stop();
    }
}
