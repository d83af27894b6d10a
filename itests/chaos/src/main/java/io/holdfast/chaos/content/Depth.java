package io.holdfast.chaos.content;

import io.holdfast.itest.content.Block;
import io.holdfast.itest.content.Sample;
import java.util.List;

/** How much of a file is claimed or promised, from least to most. */
enum Depth {
    NOTHING, ROOT, ALL;

    Depth atMost(Depth other) {
        return compareTo(other) <= 0 ? this : other;
    }

    List<Block> of(Sample sample) {
        return switch (this) {
            case NOTHING -> List.of();
            case ROOT -> List.of(sample.root());
            case ALL -> sample.blocks();
        };
    }
}
