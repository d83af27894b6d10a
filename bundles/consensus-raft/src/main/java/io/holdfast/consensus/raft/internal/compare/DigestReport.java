package io.holdfast.consensus.raft.internal.compare;

import io.holdfast.spi.state.PinsetDigest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What is known of one member's pinset. On the wire: {@code status 1 · (position 8 · high 8 · low 8)*}.
 *
 * @param samples empty while the member computes its digest
 */
@NullMarked
record DigestReport(Status status, List<PinsetDigest> samples) {
    private static final int SAMPLE_BYTES = 3 * Long.BYTES;
    static final int MAX_BYTES = 1 + DigestSamples.MAX_SAMPLES * SAMPLE_BYTES;

    /** A member sends the ordinal of one of the first three. The asker concludes the others. */
    enum Status {
        NO_DIGEST, KEPT,
        /** The member has recently checked its digest against its pins. */
        RECOMPUTED, OLDER_VERSION, NOT_CONNECTED, NO_ANSWER
    }

    static DigestReport of(Status status) {
        return new DigestReport(status, List.of());
    }

    /** Whether both had the same pins at the latest entry that both have sampled; empty if there is no such entry. */
    Optional<Boolean> agreesWith(DigestReport other) {
        Map<Long, PinsetDigest> theirs = new HashMap<>();
        other.samples.forEach(sample -> theirs.put(sample.position(), sample));
        return samples.stream().filter(sample -> theirs.containsKey(sample.position()))
                .max(Comparator.comparingLong(PinsetDigest::position)).map(sample -> sample.equals(theirs.get(sample.position())));
    }

    ByteBuffer encode() {
        ByteBuffer out = ByteBuffer.allocate(1 + samples.size() * SAMPLE_BYTES).put((byte) status.ordinal());
        samples.forEach(sample -> out.putLong(sample.position()).putLong(sample.high()).putLong(sample.low()));
        return out.flip();
    }

    /** @throws IllegalArgumentException if the bytes are no report */
    static DigestReport decode(ByteBuffer in) {
        if (in.remaining() % SAMPLE_BYTES != 1 || in.remaining() > MAX_BYTES) {
            throw new IllegalArgumentException("found a report of " + in.remaining() + " bytes, expected 1 and up to "
                    + DigestSamples.MAX_SAMPLES + " times " + SAMPLE_BYTES);
        }
        int status = Byte.toUnsignedInt(in.get());
        if (status > Status.RECOMPUTED.ordinal()) {
            throw new IllegalArgumentException("found the status " + status + ", expected at most " + Status.RECOMPUTED.ordinal());
        }
        List<PinsetDigest> samples = new ArrayList<>();
        while (in.hasRemaining()) {
            samples.add(new PinsetDigest(in.getLong(), in.getLong(), in.getLong()));
        }
        return new DigestReport(Status.values()[status], samples);
    }
}
