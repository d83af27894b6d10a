package io.holdfast.ipfs.embedded.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.testkit.exchange.FakeExchange;
import io.holdfast.unixfs.DagWalker.Step;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchWindowTest {
    private final Deque<CompletableFuture<ByteBuffer>> asked = new ArrayDeque<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final FetchWindow missing = new FetchWindow(() -> new FakeExchange(cid -> {
        asked.add(new CompletableFuture<>());
        return asked.getLast();
    }), (cid, block) -> CompletableFuture.completedFuture(null), List.of(), () -> {}, (cid, e) -> failures.add(e));
    private int last;

    private void fill() {
        while (!missing.isFull()) {
            fetch(++last);
        }
    }

    private void fetch(int n) {
        missing.fetch(new Step(Cid.ofRaw(ByteBuffer.allocate(4).putInt(n).array()), n));
    }

    @ParameterizedTest
    @CsvSource({"100, 512", "16384, 512", "65536, 128", "262144, 32", "2097152, 32"})
    void asksForMoreWhenTheBlocksAreSmall(int size, int expected) {
        fill();
        assertThat(asked).as("as long as nothing is known of them").hasSize(32);
        for (int i = 0; i < 100; i++) {
            asked.remove().complete(ByteBuffer.allocate(size));
            assertThat(missing.poll()).hasSize(1);
            fill();
        }
        assertThat(asked).hasSize(expected);
        assertThat(missing.bytes()).isEqualTo(100L * size);
    }

    @Test
    void asksOnceForABlockThatIsNeededOften() {
        fetch(1);
        fetch(1);
        assertThat(asked).hasSize(1);
        assertThat(missing.poll()).isEmpty();
        asked.remove().complete(ByteBuffer.allocate(1));
        assertThat(missing.poll()).hasSize(2);
        assertThat(missing.isIdle()).isTrue();
        assertThat(failures).isEmpty();
    }

    @Test
    void saysThatThereIsNoNetwork() {
        FetchWindow alone = new FetchWindow(() -> null, (cid, block) -> CompletableFuture.completedFuture(null), List.of(),
                () -> {}, (cid, e) -> {});
        Step root = new Step(Cid.ofRaw(new byte[0]), 0);
        assertThatThrownBy(() -> alone.fetch(root)).isInstanceOf(ClusterException.NotFound.class).hasMessageContaining("no network");
        alone.close();
    }
}
