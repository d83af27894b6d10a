package io.holdfast.testkit.ipfs;

import static io.holdfast.testkit.ipfs.IpfsConnectorContract.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.ipfs.DagPb.Block;
import io.holdfast.testkit.ipfs.DagPb.Link;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The clauses of {@link IpfsConnectorContract} for {@code verify}, {@code repair} and {@code pinStored}. */
@NullMarked
public abstract class StoredCopyClauses {

    /** The connector under test. */
    protected abstract IpfsConnector connector();

    /** Damages the blocks of the connector's daemon. By default there is no way to do that, and these clauses are skipped. */
    protected Optional<BlockFaults> faults() {
        return Optional.empty();
    }

    /** A stored DAG: the root links to {@code leaf} and {@code inner}, which links to {@code deep}. */
    private record Tree(Block root, Block leaf, Block inner, Block deep, BlockFaults faults) {
        List<Block> blocks() {
            return List.of(deep, inner, leaf, root);
        }

        long bytes() {
            return blocks().stream().mapToLong(block -> block.data().length).sum();
        }

        Pin pin() {
            return Pin.of(root.cid(), PinOptions.DEFAULT);
        }

        void offer(Block block) {
            faults.offerElsewhere(block.cid(), block.data());
        }
    }

    private Tree stored(String name) {
        assumeTrue(faults().isPresent());
        Block leaf = DagPb.leaf(name + " leaf");
        Block deep = DagPb.leaf(name + " deep");
        Block inner = DagPb.node(name + " inner", List.of(new Link("deep", deep.cid())));
        Block root = DagPb.node(name, List.of(new Link("inner", inner.cid()), new Link("leaf", leaf.cid())));
        Tree tree = new Tree(root, leaf, inner, deep, faults().orElseThrow());
        tree.blocks().forEach(this::store);
        return tree;
    }

    private void store(Block block) {
        get(connector().putBlock(block.cid(), ByteBuffer.wrap(block.data())));
    }

    private Tree pinnedTree(String name) {
        Tree tree = stored(name);
        get(connector().pin(tree.pin(), n -> {}));
        return tree;
    }

    private Verification verify(Pin pin) {
        return get(connector().verify(pin, ReadPace.UNLIMITED));
    }

    private void assertDamaged(Tree tree, Block bad) {
        Verification found = verify(tree.pin());
        assertThat(found.result()).isEqualTo(Verification.Result.DAMAGED);
        assertThat(found.problem()).contains(bad.cid().toString());
    }

    private void assertIntact(Tree tree) {
        assertThat(verify(tree.pin())).isEqualTo(Verification.intact(tree.bytes()));
    }

    private IpfsPinStatus statusOf(Cid cid) {
        return get(connector().pinStatus(cid, PinMode.RECURSIVE));
    }

    @Test
    void verifiesAWholeCopyAndReportsEachBlockToThePace() {
        Tree tree = pinnedTree("verifies");
        AtomicLong paced = new AtomicLong();
        Verification found = get(connector().verify(tree.pin(), bytes -> {
            paced.addAndGet(bytes);
            return CompletableFuture.completedFuture(null);
        }));
        assertThat(found).isEqualTo(Verification.intact(tree.bytes()));
        assertThat(paced).hasValue(tree.bytes());
    }

    @Test
    void failsAVerificationWhosePaceFails() {
        Tree tree = pinnedTree("pace fails");
        ReadPace failing = bytes -> CompletableFuture.failedFuture(new ClusterException.Refused("no more reads"));
        assertThatThrownBy(() -> get(connector().verify(tree.pin(), failing))).hasMessageContaining("no more reads");
    }

    @Test
    void staysUsableAfterACancelledVerification() {
        Tree tree = pinnedTree("cancelled verification");
        CompletableFuture<Void> reached = new CompletableFuture<>();
        CompletableFuture<Verification> waiting = connector().verify(tree.pin(), bytes -> {
            reached.complete(null);
            return new CompletableFuture<>();
        });
        get(reached);
        assertThat(waiting.cancel(false)).isTrue();
        assertIntact(tree);
    }

    @Test
    void doesNotVerifyBlocksWithoutAPin() {
        Tree tree = stored("not pinned");
        assertThat(verify(tree.pin())).isEqualTo(Verification.NOT_PINNED);
        assertThat(statusOf(tree.root().cid())).isEqualTo(IpfsPinStatus.UNPINNED);
    }

    @Test
    void verifiesOnlyTheRootOfADirectPin() {
        Tree tree = stored("direct");
        Pin direct = Pin.of(tree.root().cid(), PinOptions.DEFAULT.withMode(PinMode.DIRECT));
        get(connector().pin(direct, n -> {}));
        tree.faults().delete(tree.leaf().cid());
        assertThat(verify(direct)).isEqualTo(Verification.intact(tree.root().data().length));
        assertThat(verify(tree.pin())).isEqualTo(Verification.NOT_PINNED);
        tree.faults().alter(tree.root().cid());
        assertThat(verify(direct).result()).isEqualTo(Verification.Result.DAMAGED);
    }

    @Test
    void findsAnAlteredBlockAndKeepsThePin() {
        Tree tree = pinnedTree("altered");
        tree.faults().alter(tree.deep().cid());
        assertDamaged(tree, tree.deep());
        assertThat(statusOf(tree.root().cid())).isEqualTo(IpfsPinStatus.RECURSIVE);
    }

    @Test
    void treatsAnAlteredBlockAsMissingIfItChecksBlocks() {
        assumeTrue(connector().checksBlocks());
        Tree tree = pinnedTree("reads an altered block");
        tree.faults().alter(tree.leaf().cid());
        assertThatThrownBy(() -> get(connector().getLocalBlock(tree.leaf().cid()))).isInstanceOf(ClusterException.NotFound.class);
        tree.offer(tree.leaf());
        assertThat(get(connector().getBlock(tree.leaf().cid()))).isEqualTo(ByteBuffer.wrap(tree.leaf().data()));
    }

    @Test
    void findsAMissingBlockAndDoesNotFetchIt() {
        Tree tree = pinnedTree("missing");
        tree.offer(tree.inner());
        tree.faults().delete(tree.inner().cid());
        assertDamaged(tree, tree.inner());
        assertDamaged(tree, tree.inner());
    }

    @Test
    void repairsAlteredAndMissingBlocks() {
        Tree tree = pinnedTree("repairs");
        List.of(tree.inner(), tree.deep(), tree.leaf()).forEach(tree::offer);
        tree.faults().alter(tree.inner().cid());
        tree.faults().alter(tree.deep().cid());
        tree.faults().delete(tree.leaf().cid());
        get(connector().repair(tree.pin(), n -> {}));
        assertIntact(tree);
    }

    @Test
    void pinsWhatItRepairs() {
        Tree tree = stored("repairs without a pin");
        get(connector().repair(tree.pin(), n -> {}));
        assertIntact(tree);
    }

    @Test
    void keepsTheGoodBlocksOfAFailedRepairThroughGarbageCollection() {
        Tree tree = pinnedTree("failed repair");
        tree.faults().alter(tree.leaf().cid());
        assertThatThrownBy(() -> get(connector().repair(tree.pin(), n -> {}))).isInstanceOf(ClusterException.class)
                .hasMessageContaining(tree.leaf().cid().toString());
        get(Feeds.toList(connector().repoGc()));
        tree.offer(tree.leaf());
        get(connector().repair(tree.pin(), n -> {}));
        assertIntact(tree);
    }

    @Test
    void pinsStoredBlocksAndKeepsThemThroughGarbageCollection() {
        Tree tree = stored("pins stored blocks");
        get(connector().pinStored(tree.pin(), n -> {}));
        get(Feeds.toList(connector().repoGc()));
        assertIntact(tree);
    }

    @Test
    void doesNotFetchABlockThatPinStoredLacks() {
        Tree tree = stored("lacks a stored block");
        tree.offer(tree.deep());
        tree.faults().delete(tree.deep().cid());
        assertThatThrownBy(() -> get(connector().pinStored(tree.pin(), n -> {}))).isInstanceOf(ClusterException.class)
                .hasMessageContaining(tree.deep().cid().toString());
        assertThat(statusOf(tree.root().cid())).isEqualTo(IpfsPinStatus.UNPINNED);
    }

    @Test
    void failsPinStoredForAMissingBlockOfAnExistingPin() {
        Tree tree = pinnedTree("pinned already");
        tree.faults().delete(tree.deep().cid());
        assertThatThrownBy(() -> get(connector().pinStored(tree.pin(), n -> {}))).isInstanceOf(ClusterException.class)
                .hasMessageContaining(tree.deep().cid().toString());
        store(tree.deep());
        get(connector().pinStored(tree.pin(), n -> {}));
        assertIntact(tree);
    }
}
