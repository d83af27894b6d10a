package io.holdfast.ipfs.embedded.internal;

import static io.holdfast.spi.ipfs.Verification.Result.INTACT;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.ipfs.embedded.internal.Dags.Dag;
import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.RepoGc;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.unixfs.UnixFs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Garbage collection without a grace time removes no block that an upload or a damaged pin may need. */
class SafeCollectionTest {
    private final Dag dag = Dags.file(1, 10_000, false);
    private final Dag garbage = Dags.file(2, 3000, true);
    private DamageableNode node;

    @BeforeEach
    void open(@TempDir Path data) throws IOException {
        node = new DamageableNode(data, new EmbeddedSettings(1 << 30, Duration.ZERO, Duration.ofMinutes(2), 50_000));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static List<String> errors(List<RepoGc> lines) {
        return lines.stream().map(RepoGc::error).filter(error -> !error.isEmpty()).toList();
    }

    @Test
    void keepsTheBlocksOfAnOpenUpload() throws IOException {
        garbage.putInto(node.ipfs);
        // the upload finds these stored already
        dag.putInto(node.ipfs);
        node.restart(Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1)));
        try (BlockUpload upload = node.ipfs.upload().join()) {
            dag.blocks().forEach((cid, bytes) -> upload.put(cid, ByteBuffer.wrap(bytes)).join());
            upload.end().join();

            assertThat(node.collect()).hasSize(garbage.blocks().size());
            assertThat(node.unreadable(dag)).isEmpty();
        }
        assertThat(node.collect()).hasSize(dag.blocks().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepsWhatLiesBelowAnUnreadableBlockAndRemovesOtherGarbage(boolean isIndexed) {
        Dag later = Dags.file(3, 3000, true);
        garbage.putInto(node.ipfs);
        node.add(dag);
        later.putInto(node.ipfs);
        if (isIndexed) {
            node.alter(dag.root());
        } else {
            node.delete(dag.root());
        }

        assertThat(errors(node.collect())).singleElement().asString().contains(dag.root().toString());
        assertThat(node.unreadable(dag)).containsExactly(dag.root());
        assertThat(node.unreadable(garbage)).hasSize(garbage.blocks().size());
        assertThat(node.unreadable(later)).hasSize(later.blocks().size());
    }

    @Test
    void keepsTheBlocksBelowAnUnreadableOneAfterCompactionHasMovedThem() throws IOException {
        node.add(dag);
        Dags.file(3, 60_000, true).putInto(node.ipfs);
        node.collect();
        assertThat(node.file(1)).doesNotExist();
        node.restart();
        node.alter(dag.root());
        garbage.putInto(node.ipfs);
        node.collect();

        assertThat(node.unreadable(dag)).containsExactly(dag.root());
        assertThat(node.unreadable(garbage)).hasSize(garbage.blocks().size());
    }

    @Test
    void removesNothingWhileAPinOfAnOlderVersionHasAnUnreadableInnerBlock() throws IOException {
        node.add(dag);
        node.index.opened().write(new WriteBatch().put(Keys.pin(dag.root()), new byte[] {'r'}), true);
        garbage.putInto(node.ipfs);
        node.alter(dag.root());

        assertThat(node.collect()).singleElement().satisfies(line -> assertThat(line.error()).contains("recover or remove that pin"));
        node.ipfs.putBlock(dag.root(), ByteBuffer.wrap(dag.blocks().get(dag.root()))).join();
        assertThat(node.collect()).hasSize(garbage.blocks().size());
        assertThat(node.verify(dag)).isEqualTo(INTACT);
    }

    @Test
    void removesGarbageWhileASmallFileIsLost() {
        node.delete(node.add(Dags.file(3, 100, false)).root());
        garbage.putInto(node.ipfs);
        node.collect();

        assertThat(node.unreadable(garbage)).hasSize(garbage.blocks().size());
    }

    @Test
    void aDamagedLeafHidesNoBlocks() {
        node.add(dag);
        node.alter(dag.blocks().keySet().iterator().next());
        assertThat(node.unreadable(dag)).hasSize(1);

        assertThat(node.collect()).isEmpty();
    }

    @Test
    void blocksBeyondTheDepthOfAShardAreNotMissed() {
        Dag deep = Dags.file(4, 2000, 10, false);
        List<Cid> middle = UnixFs.links(deep.root(), ByteBuffer.wrap(deep.blocks().get(deep.root())));
        deep.blocks().keySet().removeIf(cid -> !cid.equals(deep.root()) && !middle.contains(cid));
        deep.putInto(node.ipfs);
        Pin shard = Dags.toDepth(deep.root(), 1);
        node.ipfs.pinStored(shard, n -> {}).join();

        assertThat(node.ipfs.verify(shard, ReadPace.UNLIMITED).join().result()).isEqualTo(INTACT);
        assertThat(node.collect()).isEmpty();
    }

    @Test
    void keepsTheBlocksOfAPinThatIsCancelledDuringItsWrite() throws InterruptedException {
        dag.putInto(node.ipfs);
        UnsyncedWrites.Held write = node.index.hold();
        CompletableFuture<Void> pin = node.ipfs.pin(Dags.recursive(dag.root()), n -> {});
        write.came().await();
        pin.cancel(false);
        until("the job has ended", () -> node.ipfs.pinsUnderWay().isEmpty());
        CompletableFuture<List<RepoGc>> collection = Feeds.toList(node.ipfs.repoGc()).toCompletableFuture();
        write.letGo().countDown();

        assertThat(collection.join()).isEmpty();
        assertThat(node.verify(dag)).isEqualTo(INTACT);
    }
}
