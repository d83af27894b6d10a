package io.holdfast.transfer.internal.copy;

import io.holdfast.model.Pin;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.spi.transfer.TransferListener;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a pass on a thread of its own until one finishes the transfer. Logs the progress once a minute. Thread-safe. */
public final class BackgroundTransfer implements TransferListener {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTransfer.class);
    private static final long REPORT_NANOS = Duration.ofMinutes(1).toNanos();
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_LOGGED_PINS = 100;

    /** One attempt. It returns {@code DONE}, or {@code WAITING} if some pins have failed. It throws if it had to stop. */
    public interface Pass {
        Transfer run(TransferListener listener) throws IOException;
    }

    /**
     * How long a transfer waits.
     *
     * @param first        before the first retry; each further one waits twice as long
     * @param afterOutage  the longest wait after a pass that had to stop
     * @param afterFailure the longest wait after a pass in which pins failed
     */
    public record BackOff(Duration first, Duration afterOutage, Duration afterFailure) {
        public static final BackOff DEFAULT = new BackOff(Duration.ofSeconds(1), Duration.ofSeconds(30), Duration.ofHours(1));
    }

    private final String subject;
    private final Pass pass;
    private final BackOff backOff;
    private final Thread thread = new Thread(this::run, "holdfast-transfer");
    private final AtomicLong reported = new AtomicLong(System.nanoTime());
    private final AtomicInteger loggedPins = new AtomicInteger();
    private volatile Transfer status;
    private volatile boolean isStopped;
    private String loggedProblem = "";

    /** The subject begins each log line. */
    public BackgroundTransfer(String subject, Transfer before, Pass pass, BackOff backOff) {
        this.subject = subject;
        this.status = before;
        this.pass = pass;
        this.backOff = backOff;
        thread.setDaemon(true);
    }

    public BackgroundTransfer start() {
        thread.start();
        return this;
    }

    public Transfer status() {
        return status;
    }

    /** Interrupts the pass, and waits a bounded time for it. */
    public void stop() {
        isStopped = true;
        thread.interrupt();
        try {
            thread.join(STOP_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        LOG.info("{}: copying content; holdfast:transfers shows the progress", subject);
        try {
            for (Duration pause = backOff.first(); !isStopped; pause = pause.multipliedBy(2)) {
                Duration limit = attempt();
                if (status.phase() == Phase.DONE) {
                    LOG.info("{}: done, {}", subject, figures(status));
                    return;
                }
                pause = pause.compareTo(limit) > 0 ? limit : pause;
                Thread.sleep(pause.toMillis());
            }
        } catch (InterruptedException e) {
            LOG.debug("{}: stopped", subject);
        }
    }

    /** Returns the longest wait before the next attempt. */
    private Duration attempt() {
        try {
            Transfer result = pass.run(this);
            if (result.phase() == Phase.DONE) {
                status = result;
            } else {
                waitFor(result, result.failed() + " pins could not be copied, such as " + result.problem());
            }
            return backOff.afterFailure();
        } catch (IOException | RuntimeException e) {
            waitFor(status, e instanceof IOException ? e.toString() : Objects.toString(e.getMessage(), e.toString()));
            return backOff.afterOutage();
        }
    }

    private void waitFor(Transfer last, String problem) {
        status = new Transfer(last.name(), Phase.WAITING, last.visited(), last.total(), last.copied(), last.bytes(), last.failed(),
                problem);
        if (!isStopped && !problem.equals(loggedProblem)) {
            LOG.warn("{}: {}. The node retries. To end the transfer, type: holdfast exec 'transfers end {}'", subject, problem,
                    last.name());
        }
        loggedProblem = problem;
    }

    @Override
    public void progress(Transfer transfer) {
        status = transfer;
        long last = reported.get();
        long now = System.nanoTime();
        if (now - last >= REPORT_NANOS && reported.compareAndSet(last, now)) {
            LOG.info("{}: at pin {} of {}, {}", subject, transfer.visited(), transfer.total(), figures(transfer));
        }
    }

    private static String figures(Transfer transfer) {
        return "copied " + transfer.copied() + " pins and " + transfer.bytes() + " bytes, " + transfer.failed() + " pins failed";
    }

    @Override
    public void failed(Pin pin, String reason) {
        if (loggedPins.incrementAndGet() <= MAX_LOGGED_PINS) {
            LOG.warn("{}: cannot copy {} '{}': {}", subject, pin.cid(), pin.options().name(), reason);
        }
    }

    @Override
    public void damaged(String problem) {
        LOG.warn("{}: {}", subject, problem);
    }
}
