package io.holdfast.ipfs.http.internal;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when to announce that the daemon may have a different repository: at its first answer, and after each restart. One thread only.
 *
 * <p>A restart breaks all connections, even if no attempt to connect falls into the gap. So a broken connection raises a doubt. If the
 * next answer comes over an older connection, the same process still runs. A proxy that closes idle connections raises doubts all the
 * time, so repeated announcements are delayed more and more.
 */
@NullMarked
final class RestartWatch {
    private static final long FIRST_DELAY = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_DELAY = TimeUnit.HOURS.toNanos(1);
    /** After this long without a doubt, the next one is announced at once again. */
    private static final long QUIET = TimeUnit.MINUTES.toNanos(10);

    private boolean hasDoubt = true;
    /** Whether the doubt stands even if an older connection answers. */
    private boolean isCertain = true;
    private boolean isDue;
    private long doubtAt;
    private long notBefore;
    private long delay;

    RestartWatch(long now) {
        doubtAt = now;
        notBefore = now;
    }

    /** The daemon's side has closed or broken a connection. */
    void connectionLost(long now) {
        if (now - doubtAt > QUIET) {
            delay = 0;
            notBefore = now;
        }
        hasDoubt = true;
        doubtAt = now;
    }

    /** A proxy has answered that it cannot reach the daemon. */
    void proxyFailed(long now) {
        connectionLost(now);
        isCertain = true;
    }

    /** The daemon has answered a request that was sent at {@code sentAt}, over a connection that was opened at {@code openedAt}. */
    void answered(long openedAt, long sentAt) {
        if (hasDoubt && sentAt - doubtAt >= 0) {
            isDue |= isCertain || openedAt - doubtAt >= 0;
            hasDoubt = false;
            isCertain = false;
        }
    }

    /** The daemon was unreachable, and its return has been announced. */
    void announced() {
        hasDoubt = false;
        isCertain = false;
        isDue = false;
    }

    /** Whether only a new answer can tell if the daemon has restarted. */
    boolean hasDoubt() {
        return hasDoubt;
    }

    /** Returns true once for each announcement, when its time has come. */
    boolean takeDue(long now) {
        if (!isDue || hasDoubt || now - notBefore < 0) {
            return false;
        }
        isDue = false;
        notBefore = now + delay;
        delay = Math.min(MAX_DELAY, Math.max(FIRST_DELAY, delay * 2));
        return true;
    }
}
