package io.holdfast.simulation.runtime;

import java.util.function.Consumer;

/** One run of a peer's JVM. Its tasks and timers end when it is killed. */
public final class SimulatedProcess {
    private final EventLoop loop;
    private final String name;
    private Consumer<Object> onNotify = monitor -> {};
    private boolean isAlive = true;

    public SimulatedProcess(EventLoop loop, String name) {
        this.loop = loop;
        this.name = name;
    }

    /** Runs a task after this many milliseconds, if the process still lives then. */
    public void after(long millis, Runnable work) {
        loop.schedule(this, millis, work);
    }

    /** Runs a task in this process now. */
    public void run(Runnable work) {
        loop.runAs(this, work);
    }

    /** Sets what happens when the product calls {@code notifyAll} on an object. */
    public void onNotify(Consumer<Object> listener) {
        onNotify = listener;
    }

    void notified(Object monitor) {
        onNotify.accept(monitor);
    }

    public boolean isAlive() {
        return isAlive;
    }

    public void kill() {
        isAlive = false;
    }

    @Override
    public String toString() {
        return name;
    }
}
