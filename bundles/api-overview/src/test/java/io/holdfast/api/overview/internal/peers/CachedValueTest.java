package io.holdfast.api.overview.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CachedValueTest {
    @Test
    void answersWithThePreviousValueWhileOneLoadRuns() {
        List<CompletableFuture<String>> loads = new ArrayList<>();
        CachedValue<String> value = new CachedValue<>("none", Duration.ZERO, Duration.ZERO, () -> {
            loads.add(0, new CompletableFuture<>());
            return loads.get(0);
        });
        assertThat(List.of(value.get().join(), value.get().join())).containsOnly("none");
        assertThat(loads).hasSize(1);
        loads.get(0).complete("first");
        assertThat(value.get().join()).isEqualTo("first");
        assertThat(loads).hasSize(2);
    }
}
