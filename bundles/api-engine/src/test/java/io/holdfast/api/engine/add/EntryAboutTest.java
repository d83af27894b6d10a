package io.holdfast.api.engine.add;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryAboutTest {
    @ParameterizedTest
    @ValueSource(strings = {"97000000000000000", "-97000000000000000", "9223372036854775807"})
    void refusesATimeOutOfRange(String seconds) {
        assertThatIllegalArgumentException().isThrownBy(() -> EntryAbout.of("file?mtime-nsecs=1000000000&mtime=" + seconds))
                .withMessageContainingAll(seconds, "expected");
    }

    @Test
    void blamesThePartForABadEscape() {
        assertThatIllegalArgumentException().isThrownBy(() -> EntryAbout.of("file?mode=%")).withMessageContainingAll("name of a part", "%");
    }
}
