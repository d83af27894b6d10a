package io.holdfast.cluster.internal.add;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.NodeWithMeta;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.parts.TestParts;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardedBlocksTest {

    private static final PeerId SELF = PeerId.parse("12D3KooWGQmdpzHXCqLno4mMxWXKNFQHASBeF99gTm2JR8Vu5Bdc");
    /** Accepts all blocks and pins, and keeps none. */
    private static final class Sink implements BlockOutput, ShardPins {
        @Override
        public List<PeerId> allocations() {
            return List.of();
        }

        @Override
        public List<PeerId> without() {
            return List.of();
        }

        @Override
        public List<FirstCopy.Holder> holders() {
            return List.of(new FirstCopy.Holder(SELF, null));
        }

        @Override
        public void put(Cid cid, byte[] block) {}

        @Override
        public CompletionStage<Void> room(long limit) {
            return finish();
        }

        @Override
        public CompletionStage<Void> finish() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void close() {}

        @Override
        public CompletionStage<Pin> place(int number) {
            return CompletableFuture.completedFuture(Pin.of(Cid.ofRaw(new byte[0]), PinOptions.DEFAULT));
        }

        @Override
        public CompletionStage<List<PeerId>> pin(Pin placed, Stored shard) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletionStage<Void> complete(Cid root, List<NodeWithMeta> index) {
            return finish();
        }

        @Override
        public void discard(List<NodeWithMeta> index) {}
    }

    @Test
    void refusesMoreThan100000Shards() {
        PinOptions usual = PinOptions.DEFAULT;
        PinOptions tiny = new PinOptions(1, 1, "", usual.mode(), 5, usual.userAllocations(), usual.expireAt(), usual.metadata(),
                usual.pinUpdate(), usual.origins());
        Sink sink = new Sink();
        FirstCopy firstCopy = new FirstCopy(new TestParts().with(CopyKeeper.class, new FakeCopyKeeper() {
            @Override
            public CompletionStage<Boolean> protect(PeerId peer, Pin pin, long add) {
                return CompletableFuture.completedFuture(true);
            }
        }), null, Clock.systemUTC());
        ShardedBlocks blocks = new ShardedBlocks(tiny, sink, firstCopy, pin -> CompletableFuture.completedFuture(sink), line -> {});
        IntStream.range(0, 100_000).forEach(i -> put(blocks, i));
        assertThatThrownBy(() -> put(blocks, -1)).hasCauseInstanceOf(ClusterException.Invalid.class)
                .hasMessageContaining("found 5").hasMessageContaining("at most 100000 shards");
    }

    private static void put(ShardedBlocks blocks, int number) {
        byte[] block = ByteBuffer.allocate(4).putInt(number).array();
        blocks.put(Cid.ofRaw(block), block);
        blocks.room(0).toCompletableFuture().join();
    }
}
