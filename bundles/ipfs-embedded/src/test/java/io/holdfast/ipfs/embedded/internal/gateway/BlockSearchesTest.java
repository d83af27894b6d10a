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
    private static final Cid ROOT = Cid.ofRaw(new byte[2]);

    private final List<CompletableFuture<ByteBuffer>> atDaemon = new ArrayList<>();
    private final List<Cid> reported = new ArrayList<>();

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

    @Override
    public void missed(Cid root) {
        reported.add(root);
    }

    @Test
    void reportsTheRootOfAMissingBlockAlsoWithoutASearch() {
        BlockSearches blocks = new BlockSearches(this, 1, () -> Duration.ofHours(1));
        assertThat(blocks.get(ROOT, LOCAL, true)).isCompleted();
        assertThat(reported).isEmpty();
        assertThat(blocks.get(ROOT, MISSING, false)).isCompletedExceptionally();
        assertThat(reported).containsExactly(ROOT);
        assertThat(atDaemon).isEmpty();
    }

    @Test
    void onlySearchesAreRefusedAndACancelledOneFreesItsPlace() {
        BlockSearches blocks = new BlockSearches(this, 1, () -> Duration.ofHours(1));
        CompletableFuture<ByteBuffer> first = blocks.get(ROOT, MISSING, true).toCompletableFuture();
        assertThatThrownBy(blocks.get(ROOT, MISSING, true).toCompletableFuture()::join).hasCauseInstanceOf(ClusterException.NotReady.class);
        assertThat(blocks.get(ROOT, LOCAL, true)).isCompleted();
        first.cancel(true);
        assertThat(atDaemon.get(0)).isCancelled();
        assertThat(blocks.get(ROOT, MISSING, true)).isNotDone();
    }

    @Test
    void aSearchEndsWith504() {
        BlockSearches blocks = new BlockSearches(this, 1, () -> Duration.ofMillis(1));
        assertThatThrownBy(blocks.get(ROOT, MISSING, true).toCompletableFuture()::join).cause()
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(refusal.status()).isEqualTo(504));
        assertThatThrownBy(() -> atDaemon.get(0).get(1, TimeUnit.MINUTES)).isInstanceOf(CancellationException.class);
    }
}
