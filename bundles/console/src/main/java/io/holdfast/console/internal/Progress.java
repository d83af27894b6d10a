package io.holdfast.console.internal;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** How far a long command is, as a bar that is drawn again and again on one line of a terminal. */
final class Progress {
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int WIDTH = 30;
    private static final String CLEAR_REST = "\u001B[K";

    private final PrintStream terminal;
    private final LongSupplier nanoTime;
    private final long begin;
    private long last;

    /** @param terminal null = nothing is drawn */
    Progress(PrintStream terminal, LongSupplier nanoTime) {
        this.terminal = terminal;
        this.nanoTime = nanoTime;
        begin = nanoTime.getAsLong();
        last = begin;
    }

    /**
     * So much is done.
     *
     * @param share of the work, 0 to 1
     */
    void at(long pins, double share) {
        at(pins, share, "");
    }

    /** As {@link #at(long, double)}, with this text at the end of the line. */
    void at(long pins, double share, String more) {
        long now = nanoTime.getAsLong();
        if (terminal != null && now - last >= INTERVAL) {
            last = now;
            draw(pins, share, more, now);
        }
    }

    /** All that will be is done. */
    void end(long pins, double share) {
        if (terminal != null) {
            draw(pins, share, "", nanoTime.getAsLong());
            terminal.println();
            terminal.flush();
        }
    }

    private void draw(long pins, double share, String more, long now) {
        double part = Math.max(0, Math.min(1, share));
        int full = (int) (part * WIDTH);
        double seconds = Math.max(1e-3, (now - begin) / 1e9);
        terminal.print(String.format(Locale.ROOT, "\r%3d %% [%s%s] %,d pins, %,d/s%s", (int) (part * 100), "#".repeat(full),
                "-".repeat(WIDTH - full), pins, (long) (pins / seconds), more + CLEAR_REST));
        terminal.flush();
    }
}
