package io.holdfast.state.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes in the background what is not indexed yet: what a version before there were indexes has written. A page at a time, and as
 * long as a page took the store is left to others.
 */
final class IndexBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(IndexBuilder.class);
    private static final long STOP_MS = 2000;
    /** A page ends early at this many keys. One pin can have thousands. */
    private static final int MAX_KEYS = 10_000;

    /** Indexes the next page. */
    interface Pages {
        /** @return whether there are more */
        boolean index();
    }

    private final Pages pages;
    private Thread thread;
    private boolean asked;
    private volatile boolean stopped;

    IndexBuilder(Pages pages) {
        this.pages = pages;
    }

    /** Puts the keys of a page of pins, those after this CID, into a batch. @return the last CID; null = there are no more pins */
    static byte[] collect(OrderedStore store, byte[] after, int page, WriteBatch batch) throws IOException {
        byte[] last = null;
        try (OrderedStore.Snapshot snapshot = store.snapshot();
                OrderedStore.Cursor pins = snapshot.range(Keys.pinsAfterBytes(after), Keys.PINS_END)) {
            for (int i = 0; i < page && batch.changes().size() < MAX_KEYS; i++) {
                if (!pins.next()) {
                    return null;
                }
                last = Keys.cidBytes(pins.key());
                Index.keys(last, pins.value()).forEach(k -> batch.put(k, Index.NOTHING));
            }
        }
        return last;
    }

    /** There may be something to index. */
    synchronized void begin() {
        asked = true;
        if (thread == null && !stopped) {
            thread = new Thread(this::run, "holdfast-index");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void run() {
        while (isAsked()) {
            long begun = System.nanoTime();
            try {
                if (build()) {
                    LOG.info("indexed the pins in {} s: filtered listings look only at what passes from now on",
                            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun));
                }
            } catch (ClusterException e) {
                LOG.warn("could not index the pins: {}; filtered listings look at each of them until the state is opened again", e.getMessage());
            }
        }
    }

    private synchronized boolean isAsked() {
        boolean again = asked && !stopped;
        asked = false;
        if (!again) {
            thread = null;
        }
        return again;
    }

    /** Whether it came to the end. */
    private boolean build() {
        while (!stopped) {
            long begun = System.nanoTime();
            if (!pages.index()) {
                return true;
            }
            LockSupport.parkNanos(System.nanoTime() - begun);
        }
        return false;
    }

    /** Ends after the page under way at the latest, which goes on where it was when the state is opened again; idempotent. */
    void stop() {
        Thread running;
        synchronized (this) {
            stopped = true;
            running = thread;
        }
        if (running != null) {
            LockSupport.unpark(running);
            try {
                running.join(STOP_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
