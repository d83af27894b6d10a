package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.compare.DigestSamples;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the State's digest between two entries. All calls come under raft's guard, so no entry is applied meanwhile. */
@NullMarked
record DigestSampler(State state, Applied applied, DigestSamples samples) {
    private static final Logger LOG = LoggerFactory.getLogger(DigestSampler.class);

    /** A batch has ended at this entry. */
    void reached(long position) {
        sample(position);
        applied.advance(position);
    }

    /** @param alone whether to forget all earlier samples */
    void sampleIdle(boolean alone) {
        if (alone) {
            samples.clear();
        }
        sample(applied.position());
    }

    /** A State that was reopened, or that failed within a batch, is at a different position. */
    private void sample(long position) {
        try {
            state.digest().filter(digest -> digest.position() == position).ifPresent(samples::add);
        } catch (ClusterException e) {
            LOG.debug("no digest at entry {}: {}", position, e.getMessage());
        }
    }

    /** This listener, which also drops the samples of a pinset that was replaced. */
    PinsetListener before(PinsetListener next) {
        return new PinsetListener() {
            @Override
            public void applied(List<PinChange> changes) {
                next.applied(changes);
            }

            @Override
            public void replaced() {
                samples.clear();
                next.replaced();
            }
        };
    }
}
