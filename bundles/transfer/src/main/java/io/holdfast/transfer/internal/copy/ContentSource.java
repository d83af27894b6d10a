package io.holdfast.transfer.internal.copy;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import java.nio.ByteBuffer;

/**
 * Where a {@link PinsetCopy} reads content. Thread-safe; calls block. Failures are {@link io.holdfast.model.ClusterException}s: an
 * {@link BlockingCalls#isOutage outage} stops the pass, and any other kind concerns only one pin.
 */
public interface ContentSource {

    /** Whether the daemon should get the content of this pin from here, if it lacks it. */
    boolean covers(Pin pin);

    /** Whether the pass verifies a copy that the daemon already pins, and replaces it if it is damaged. */
    boolean replacesDamagedCopies();

    /** Returns a block whose hash has been checked. */
    ByteBuffer read(Cid cid);
}
