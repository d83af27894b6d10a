package io.holdfast.simulation.world;

import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.simulation.runtime.SimulatedProcess;

/** Does the work of the durable tracker's writer thread: writes statuses within 0.1 s, syncs them a second later, and retries failures. */
final class StatusWriter {
    private static final int LAG_MILLIS = 100;
    private static final int SYNC_MILLIS = 1100;

    private final EventLoop loop;
    private final SimulatedProcess process;
    private boolean isSyncPlanned;

    StatusWriter(EventLoop loop, SimulatedProcess process) {
        this.loop = loop;
        this.process = process;
    }

    /** The product has woken the threads that wait on this object. */
    void notified(Object monitor) {
        if (monitor.getClass().getSimpleName().equals("StatusCache")) {
            process.after(loop.between(0, LAG_MILLIS), () -> {
                Components.call(monitor, "flush", true);
                planSync(monitor);
            });
        }
    }

    private void planSync(Object cache) {
        if (!isSyncPlanned) {
            isSyncPlanned = true;
            process.after(SYNC_MILLIS, () -> {
                isSyncPlanned = false;
                if ((Boolean) Components.call(cache, "isFailing")) {
                    Components.call(cache, "retry");
                    planSync(cache);
                }
                Components.call(cache, "flush", true);
            });
        }
    }
}
