package io.holdfast.tracker.durable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class TroubleIndexTest {
    @Test
    void leavesLongCidsToTheStore() {
        // version 1, raw, an identity hash of 256 bytes
        Cid inlined = Cid.ofBytes(Arrays.copyOf(new byte[] {1, 0x55, 0, (byte) 0x80, 2}, 5 + 256));
        TroubleIndex index = new TroubleIndex();
        index.load(List.of());
        assertThat(index.mayHave(Cid.ofRaw(new byte[0]))).isFalse();
        assertThat(index.mayHave(inlined)).isTrue();
    }
}
