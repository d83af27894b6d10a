package io.holdfast.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the targets and their seeds in step with the parsers. It does not need Jazzer. */
class FuzzSeedsTest {
    @ParameterizedTest
    @MethodSource("io.holdfast.fuzz.FuzzTargets#selected")
    void acceptsEverySeed(String name) {
        FuzzTarget target = FuzzTargets.named(name);
        assertThat(target.seeds()).isNotEmpty().allSatisfy(seed -> assertThat(target.check(seed)).isTrue());
    }

    @ParameterizedTest
    @MethodSource("io.holdfast.fuzz.FuzzTargets#selected")
    void refusesATruncatedSeed(String name) throws Exception {
        FuzzTarget target = FuzzTargets.named(name);
        assertThat(target.check(Arrays.copyOf(target.seeds().get(0), 3))).isFalse();
    }
}
