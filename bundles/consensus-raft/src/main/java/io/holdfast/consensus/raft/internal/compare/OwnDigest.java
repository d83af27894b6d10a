package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.consensus.raft.internal.compare.DigestReport.Status;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.state.State;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This peer's side of a comparison. Any thread may call {@link #report} and {@link #doubt}; one thread calls {@link #refresh}. */
@NullMarked
final class OwnDigest {
    /** While a difference lasts, a peer reads all of its pins this often. */
    private static final long RECOMPUTED_FOR = Duration.ofMinutes(10).toNanos();
    private static final long PAUSE_AFTER_FAILURE = Duration.ofSeconds(30).toNanos();
    private static final Logger LOG = LoggerFactory.getLogger(OwnDigest.class);

    private final State state;
    private final DigestSamples samples;
    private final ComparedMember member;
    private final LongSupplier nanoTime;
    private volatile boolean hasDigest = true;
    private volatile boolean doubted;
    private volatile long recomputedUntil;
    private long nextAttempt;

    OwnDigest(State state, DigestSamples samples, ComparedMember member, LongSupplier nanoTime) {
        this.state = state;
        this.samples = samples;
        this.member = member;
        this.nanoTime = nanoTime;
        recomputedUntil = nanoTime.getAsLong();
        nextAttempt = recomputedUntil;
    }

    DigestReport report() {
        // the status first: it must not vouch for samples from before a correction
        Status status = isRecomputed() ? Status.RECOMPUTED : Status.KEPT;
        return hasDigest ? new DigestReport(status, samples.all()) : DigestReport.of(Status.NO_DIGEST);
    }

    private boolean isRecomputed() {
        return recomputedUntil - nanoTime.getAsLong() > 0;
    }

    /** Has the next {@link #refresh} recompute the digest, unless that was done recently. */
    void doubt() {
        if (!isRecomputed()) {
            doubted = true;
        }
    }

    /** The State has another pinset, whose digest came with it. */
    void replaced() {
        recomputedUntil = nanoTime.getAsLong();
    }

    /**
     * Computes the digest if it is unknown or doubted. Blocks for that.
     *
     * @return whether it has read all pins
     */
    boolean refresh() {
        if (!doubted && state.digest().isPresent()) {
            hasDigest = true;
            return false;
        }
        if (nanoTime.getAsLong() - nextAttempt < 0) {
            return false;
        }
        try {
            hasDigest = state.recomputeDigest().isPresent();
        } catch (ClusterException e) {
            LOG.warn("could not compute the digest of the pinset: {}", e.getMessage());
            nextAttempt = nanoTime.getAsLong() + PAUSE_AFTER_FAILURE;
            return false;
        }
        if (hasDigest) {
            member.sample(true);
            recomputedUntil = nanoTime.getAsLong() + RECOMPUTED_FOR;
        }
        doubted = false;
        return hasDigest;
    }
}
