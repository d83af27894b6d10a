package io.holdfast.api.engine.add;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.cluster.AddParams;
import org.junit.jupiter.api.Test;

class UploadCostTest {
    @Test
    void aCarFilePaysForItsLengthUpToTheLargestBlock() {
        AddParams usual = AddParams.DEFAULT;
        UploadCost cost = new UploadCost(new AddParams(usual.options(), usual.layout(), usual.chunker(), usual.hash(), "car", 1, true,
                false, false, false, false, false, false));

        assertThat(cost.of(1000)).isLessThan(64 << 10);
        assertThat(cost.of(300_000)).isBetween(300_000L, 900_000L);
        assertThat(cost.of(Long.MAX_VALUE)).isBetween(4L << 20, 5L << 20);
    }
}
