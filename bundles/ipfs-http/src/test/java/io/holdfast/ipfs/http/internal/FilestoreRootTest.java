package io.holdfast.ipfs.http.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class FilestoreRootTest {
    @Test
    void theRefusalNamesTheRoot() {
        FilestoreRoot root = FilestoreRoot.of(new ClusterException.Refused("cannot add filestore references outside ipfs root (/a (b))"));
        assertThat(root.relative("/a (b)/c/..d")).isEqualTo("c/..d");
        assertThat(new FilestoreRoot("/").relative("/c")).isEqualTo("c");
    }

    @ParameterizedTest
    @CsvSource({"/other/a,outside", "/data2/a,outside", "a,outside", "/data/../a,normalized", "/data//a,normalized", "/data/,normalized",
            "http://files.invalid/a,URL"})
    void otherPathsAreRefused(String location, String reason) {
        assertThatThrownBy(() -> new FilestoreRoot("/data").relative(location)).isInstanceOf(ClusterException.Invalid.class)
                .hasMessageContainingAll(location, reason);
    }
}
