package io.holdfast.ipfs.embedded.internal.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.ipfs.embedded.internal.message.Refusal;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BlockSearchesTest implements GatewayContent {
    private static final Cid LOCAL = Cid.ofRaw(new byte[0]);
    private static final Cid MISSING = Cid.ofRaw(new byte[1]);

    private final List<CompletableFuture<ByteBuffer>> atDaemon = new ArrayList<>();

    @Override
    public CompletionStage<ByteBuffer> get(Cid cid) {
        atDaemon.add(new CompletableFuture<>());
        return atDaemon.get(atDaemon.size() - 1);
    }

    @Override
    public CompletionStage<ByteBuffer> getLocal(Cid cid) {
        return cid.equals(LOCAL)
                ? CompletableFuture.completedFuture(ByteBuffer.allocate(0))
                : CompletableFuture.failedFuture(new ClusterException.NotFound("not here"));
    }

    @Test
    void onlySearchesAreRefusedAndACancelledOneFreesItsPlace() {
        BlockSearches blocks = new BlockSearches(this, 1, () -> Duration.ofHours(1));
        CompletableFuture<ByteBuffer> first = blocks.get(MISSING).toCompletableFuture();
        assertThatThrownBy(blocks.get(MISSING).toCompletableFuture()::join).hasCauseInstanceOf(ClusterException.NotReady.class);
        assertThat(blocks.get(LOCAL)).isCompleted();
        first.cancel(true);
        assertThat(atDaemon.get(0)).isCancelled();
        assertThat(blocks.get(MISSING)).isNotDone();
    }

    @Test
    void aSearchEndsWith504() {
        assertThatThrownBy(new BlockSearches(this, 1, () -> Duration.ofMillis(1)).get(MISSING).toCompletableFuture()::join).cause()
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(refusal.status()).isEqualTo(504));
        assertThatThrownBy(() -> atDaemon.get(0).get(1, TimeUnit.MINUTES)).isInstanceOf(CancellationException.class);
    }
}
