package io.holdfast.launcher;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/**
 * The signals that end a process: the first asks for the end, the second forces it. Not a shutdown hook: inside one the JVM takes no second
 * signal, and it exits with 128 and the signal's number, where a service manager wants 0 for a clean stop.
 */
final class Signals {
    private final AtomicInteger count = new AtomicInteger();
    private final Runnable first;
    private final Runnable second;

    private Signals(Runnable first, Runnable second) {
        this.first = first;
        this.second = second;
    }

    /** Handles these from now on; each call of {@code first} or {@code second} is in a thread of its own. */
    static void handle(List<String> names, Runnable first, Runnable second) {
        Signals signals = new Signals(first, second);
        names.forEach(name -> divert(name, signals::received));
    }

    /** Runs the action on each such signal. Returns a task that restores the previous handler. */
    static Runnable divert(String name, Runnable action) {
        try {
            Signal signal = new Signal(name);
            SignalHandler previous = Signal.handle(signal, s -> action.run());
            return () -> Signal.handle(signal, previous);
        } catch (IllegalArgumentException e) {
            // -Xrs, or a system without it: the signal keeps its default effect
            LoggerFactory.getLogger(Signals.class).debug("not handled: {}", e.toString());
            return () -> { };
        }
    }

    private void received() {
        (count.getAndIncrement() == 0 ? first : second).run();
    }
}
