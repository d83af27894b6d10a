package io.holdfast.ipfs.embedded.internal;

import static io.holdfast.ipfs.embedded.internal.DamageableNode.RECORD_HEAD;
import static io.holdfast.ipfs.embedded.internal.DamageableNode.flip;
import static io.holdfast.spi.ipfs.Verification.Result.DAMAGED;
import static io.holdfast.spi.ipfs.Verification.Result.INTACT;
import static io.holdfast.spi.ipfs.Verification.Result.NOT_PINNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.ipfs.embedded.internal.Dags.Dag;
import io.holdfast.ipfs.embedded.internal.segment.Location;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.store.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage costs only the blocks that it hits, and a put or a repair heals them. */
class DamagedStoreTest {
    private static final int STORAGE_MAX = 100_000;

    @TempDir
    Path data;
    private DamageableNode node;
    private Dag dag;
    private List<Cid> leaves;

    @BeforeEach
    void open() throws IOException {
        node = new DamageableNode(data, new EmbeddedSettings(STORAGE_MAX, Duration.ZERO, Duration.ofMinutes(2), 50_000));
        dag = node.add(Dags.file(1, 10_000, true));
        leaves = dag.blocks().keySet().stream().filter(cid -> cid.codec() == Cid.RAW).toList();
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void pin() {
        node.ipfs.pin(Dags.recursive(dag.root()), n -> {}).join();
    }

    private void repair() {
        node.ipfs.repair(Dags.recursive(dag.root()), n -> {}).join();
    }

    @ParameterizedTest(name = "byte {0} of the record, bits {1}")
    @CsvSource({"0, 128", "2, 8", "3, 1", "5, 1", "9, 1", "20, 1", "500, 1"})
    void aFlippedBitCostsOneBlockIfTheIndexIsRebuilt(int offset, int bits) throws IOException {
        flip(node.file(1), node.locate(leaves.get(0)).at() - RECORD_HEAD + offset, bits);
        Files.delete(node.folder.resolve("index"));
        node.restart();

        assertThat(node.collect()).isEmpty();
        assertThat(node.unreadable(dag)).containsExactly(leaves.get(0));
        assertThat(node.verify(dag)).isEqualTo(DAMAGED);
        assertThat(node.verify(node.add(dag))).isEqualTo(INTACT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7})
    void aFlippedBitInTheHeaderOfAFileCostsNothing(int offset) throws IOException {
        flip(node.file(1), offset, 2);
        node.restart();

        assertThat(node.verify(dag)).isEqualTo(INTACT);
        assertThat(node.verify(node.add(Dags.file(2, 3000, true)))).isEqualTo(INTACT);
    }

    @Test
    void aFlippedBitInTheNameOfTheIndexCostsNoPin() throws IOException {
        flip(node.folder.resolve("index"), 3, 128);
        node.restart();

        assertThat(node.verify(dag)).isEqualTo(INTACT);
    }

    @Test
    void aDamagedIndexIsRebuiltAndNoBlockGoesBeforeTheTrackerCanPinIt() throws IOException {
        node.ipfs.stop();
        Folders.delete(data.resolve("blocks/rocksdb/db"));
        node.restart();

        assertThat(node.verify(dag)).isEqualTo(NOT_PINNED);
        assertThat(node.collect()).singleElement().satisfies(line -> assertThat(line.error()).contains("lost its list of pins"));
        assertThat(node.unreadable(dag)).isEmpty();
        node.restart(Clock.offset(Clock.systemUTC(), Duration.ofHours(3)));
        assertThat(node.collect()).hasSize(dag.blocks().size());
    }

    @ParameterizedTest(name = "deleted: {0}, restarted: {1}")
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void noPinSucceedsOverADeletedOrTruncatedFile(boolean isDeleted, boolean isRestarted) throws IOException {
        if (isDeleted) {
            Files.delete(node.file(1));
        } else {
            try (FileChannel file = FileChannel.open(node.file(1), StandardOpenOption.WRITE)) {
                file.truncate(file.size() / 2);
            }
        }
        if (isRestarted) {
            node.restart();
        }
        // these must not take the positions of the lost blocks
        Dag later = node.add(Dags.file(2, 20_000, true));

        assertThatThrownBy(this::pin).hasCauseInstanceOf(ClusterException.NotFound.class);
        assertThat(node.verify(dag)).isEqualTo(DAMAGED);
        node.collect();
        dag.blocks().forEach(node::offerElsewhere);
        pin();
        node.restart();
        assertThat(List.of(node.verify(dag), node.verify(later))).containsOnly(INTACT);
    }

    @Test
    void noPinSucceedsOverDamageThatAVerificationHasFound() throws IOException {
        node.alter(leaves.get(3));
        assertThat(node.verify(dag)).isEqualTo(DAMAGED);
        node.restart();

        assertThatThrownBy(this::pin).hasMessageContaining(leaves.get(3).toString());
    }

    @Test
    void aBlockThatReadsWellAgainIsNoLongerDamaged() {
        node.alter(leaves.get(3));
        assertThat(node.verify(dag)).isEqualTo(DAMAGED);
        node.alter(leaves.get(3));

        assertThat(node.verify(dag)).isEqualTo(INTACT);
        pin();
    }

    @Test
    void aPinReplacesADamagedInnerBlock() {
        node.alter(dag.root());
        node.offerElsewhere(dag.root(), dag.blocks().get(dag.root()));
        pin();

        assertThat(node.verify(dag)).isEqualTo(INTACT);
    }

    @Test
    void addingAgainHealsUnnoticedDamageDurablyEvenInAFullStore() {
        assertThatThrownBy(() -> Dags.file(2, STORAGE_MAX, true).putInto(node.ipfs)).hasCauseInstanceOf(ClusterException.NoSpace.class);
        node.alter(leaves.get(1));
        flip(node.file(1), node.locate(leaves.get(2)).at() - RECORD_HEAD, 1);
        node.add(dag);

        assertThat(leaves).filteredOn(cid -> node.indexed(cid).isRelocated()).containsExactly(leaves.get(1), leaves.get(2));
        assertThat(node.verify(dag)).isEqualTo(INTACT);
    }

    @Test
    void aVerificationVouchesOnlyForSyncedBlocks() {
        node.alter(leaves.get(1));
        dag.putInto(node.ipfs);

        assertThat(node.verify(dag)).isEqualTo(INTACT);
        assertThat(node.indexed(leaves.get(1)).isRelocated()).isTrue();
    }

    @Test
    void aReadGetsADamagedBlockFromAnotherMember() {
        Cid cid = leaves.get(1);
        node.alter(cid);
        node.offerElsewhere(cid, dag.blocks().get(cid));

        assertThatThrownBy(() -> node.ipfs.getLocalBlock(cid).join()).hasCauseInstanceOf(ClusterException.NotFound.class);
        assertThat(node.ipfs.getBlock(cid).join()).isEqualTo(ByteBuffer.wrap(dag.blocks().get(cid)));
    }

    @Test
    void aRepairReplacesAllBlocksThatMembersHave() {
        leaves.forEach(node::alter);
        leaves.stream().skip(1).forEach(cid -> node.offerElsewhere(cid, dag.blocks().get(cid)));

        assertThatThrownBy(this::repair).hasMessageContaining(leaves.get(0).toString());
        assertThat(node.unreadable(dag)).containsExactly(leaves.get(0));
    }

    @Test
    void aFailedRepairWithoutAPinHoldsItsBlocksUntilAnUnpin() throws IOException {
        node.ipfs.unpin(dag.root()).join();
        node.delete(leaves.get(0));
        assertThatThrownBy(this::repair).hasCauseInstanceOf(ClusterException.NotFound.class);
        node.restart();

        assertThat(node.verify(dag)).isEqualTo(NOT_PINNED);
        assertThat(node.collect()).isEmpty();
        node.ipfs.unpin(dag.root()).join();
        assertThat(node.collect()).hasSize(dag.blocks().size() - 1);
    }

    @Test
    void compactionMovesTheNeighboursOfDamagedRecordsAndDeletesTheFile() {
        Dags.file(2, 60_000, true).putInto(node.ipfs);
        Location badLength = node.locate(leaves.get(0));
        flip(node.file(1), badLength.at() - RECORD_HEAD + 1, 1);
        node.alter(leaves.get(5));

        assertThat(node.collect()).isNotEmpty().allMatch(line -> line.error().isEmpty());
        assertThat(node.file(1)).doesNotExist();
        assertThat(node.unreadable(dag)).containsExactly(leaves.get(5));
    }

    @Test
    void aStopFailsAVerificationThatWaitsForItsPace() {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        CompletableFuture<Verification> waiting = node.ipfs.verify(Dags.recursive(dag.root()), bytes -> {
            reached.complete(null);
            return new CompletableFuture<>();
        });
        reached.join();
        node.ipfs.stop();

        assertThatThrownBy(waiting::join).hasCauseInstanceOf(ClusterException.NotReady.class);
    }
}
