package io.holdfast.cluster.internal.pinning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.testkit.state.TestPins;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargePinBudgetTest {
    @Test
    void refusesOnlyLargePinsWhileItIsUsedUp() {
        Pin small = TestPins.pin(1);
        Pin large = small.withOptions(small.options().withName("n".repeat(100_000)));
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        CompletableFuture<Void> running = new CompletableFuture<>();
        LargePinBudget budget = new LargePinBudget(1000);
        budget.holding(large, () -> running);

        assertThatThrownBy(budget.holding(large, () -> done).toCompletableFuture()::join)
                .hasCauseInstanceOf(ClusterException.NotReady.class);
        assertThat(budget.holding(small, () -> done)).isCompletedWithValue(small);
        running.cancel(false);
        assertThat(budget.holding(large, () -> done)).isCompletedWithValue(large);
    }
}
