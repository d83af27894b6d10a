package io.holdfast.ipfs.http.internal;

import static io.holdfast.ipfs.http.internal.Connectors.eventually;
import static io.holdfast.ipfs.http.internal.Connectors.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.RepoGc;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.ipfs.DagPb;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the connector keeps content safe. The fake daemon and a real kubo pass the same tests, so the fake cannot drift from kubo. */
abstract class SafeCopyClauses {
    final Members members = new Members();
    HttpIpfsConnector connector;

    /** The root links to {@code inner} and {@code leaf}, and {@code inner} to {@code deep}. */
    record Tree(DagPb.Block deep, DagPb.Block inner, DagPb.Block leaf, DagPb.Block root) {
        static Tree of(String name) {
            DagPb.Block deep = DagPb.leaf(name + " deep");
            DagPb.Block inner = DagPb.node(name + " inner", List.of(new DagPb.Link("", deep.cid())));
            DagPb.Block leaf = DagPb.leaf(name + " leaf");
            return new Tree(deep, inner, leaf, DagPb.node(name, List.of(new DagPb.Link("", inner.cid()), new DagPb.Link("", leaf.cid()))));
        }

        List<DagPb.Block> blocks() {
            return List.of(deep, inner, leaf, root);
        }

        Pin pin() {
            return Pin.of(root.cid(), PinOptions.DEFAULT);
        }
    }

    abstract String address() throws IOException;

    abstract void alter(Cid cid);

    abstract void delete(Cid cid);

    /** Whether a garbage collection has begun or waits to begin. */
    abstract boolean isCollectionWaiting();

    @BeforeEach
    void connect() throws IOException {
        connector = members.serve(Connectors.lingering(address(), Duration.ofMinutes(1)));
    }

    @AfterEach
    void disconnect() {
        connector.stop();
    }

    private static CompletableFuture<?> put(BlockUpload upload, DagPb.Block block) {
        return upload.put(block.cid(), ByteBuffer.wrap(block.data()));
    }

    void add(List<DagPb.Block> blocks, Pin pin) {
        try (BlockUpload upload = get(connector.upload())) {
            blocks.forEach(block -> get(put(upload, block)));
            get(upload.end());
        }
        get(connector.pinStored(pin, n -> {}));
    }

    Tree added(String name) {
        Tree tree = Tree.of(name);
        add(tree.blocks(), tree.pin());
        return tree;
    }

    Verification.Result verified(Pin pin) {
        return get(connector.verify(pin, ReadPace.UNLIMITED)).result();
    }

    CompletableFuture<List<RepoGc>> collect() {
        return Feeds.toList(connector.repoGc()).toCompletableFuture();
    }

    private List<Cid> pinned() {
        return get(Feeds.toList(connector.pins(Set.of(PinMode.values()))).toCompletableFuture()).stream().map(IpfsPin::cid).toList();
    }

    @Test
    void addingAgainHealsDeletedAndAlteredBlocks() {
        Tree tree = added("added again");
        alter(tree.deep.cid());
        delete(tree.inner.cid());
        delete(tree.leaf.cid());
        alter(tree.root.cid());
        add(tree.blocks(), tree.pin());
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void addingManyBlocksAgainHealsThoseAtTheEnd() {
        List<DagPb.Block> blocks = new ArrayList<>(IntStream.range(0, 150).mapToObj(i -> DagPb.leaf("one of many " + i)).toList());
        DagPb.Block root = DagPb.node("many", blocks.stream().map(leaf -> new DagPb.Link("", leaf.cid())).toList());
        blocks.add(root);
        Pin pin = Pin.of(root.cid(), PinOptions.DEFAULT);
        add(blocks, pin);
        delete(blocks.get(147).cid());
        alter(blocks.get(148).cid());
        add(blocks, pin);
        assertThat(verified(pin)).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void aBlockFromAnotherPeersAddHealsToo() {
        Tree tree = added("put again");
        delete(tree.deep.cid());
        alter(tree.leaf.cid());
        tree.blocks().forEach(block -> get(connector.putBlock(block.cid(), ByteBuffer.wrap(block.data()))));
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void pinStoredRefusesAnAlteredBlockAndKeepsThePin() {
        Tree tree = added("altered before its pin");
        alter(tree.leaf.cid());
        assertThatThrownBy(() -> get(connector.pinStored(tree.pin(), n -> {}))).hasMessageContaining(tree.leaf.cid().toString());
        assertThat(pinned()).contains(tree.root.cid());
    }

    @Test
    void anAddSurvivesACollectionThatBeginsDuringItsUpload() {
        Tree tree = Tree.of("collected during the upload");
        CompletableFuture<List<RepoGc>> collection;
        try (BlockUpload upload = get(connector.upload())) {
            tree.blocks().forEach(block -> get(put(upload, block)));
            collection = collect();
            eventually(this::isCollectionWaiting);
            get(upload.end());
        }
        get(connector.pinStored(tree.pin(), n -> {}));
        assertThat(get(collection)).allMatch(removed -> removed.error().isEmpty());
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNamedOrDirectAddFromAnotherPeerSurvivesACollection(boolean isDirect) {
        Tree tree = Tree.of("from another peer " + isDirect);
        Pin pin = Pin.of(tree.root.cid(), PinOptions.DEFAULT.withName("named").withMode(isDirect ? PinMode.DIRECT : PinMode.RECURSIVE));
        tree.blocks().forEach(block -> get(connector.putBlock(block.cid(), ByteBuffer.wrap(block.data()))));
        CompletableFuture<List<RepoGc>> collection = collect();
        eventually(this::isCollectionWaiting);
        get(connector.pinStored(pin, n -> {}));
        get(collection);
        assertThat(verified(pin)).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void anUploadThatIsGivenUpLetsTheCollectionRun() {
        CompletableFuture<List<RepoGc>> collection;
        try (BlockUpload upload = get(connector.upload())) {
            get(put(upload, DagPb.leaf("given up")));
            collection = collect();
            eventually(this::isCollectionWaiting);
        }
        assertThat(get(collection)).allMatch(removed -> removed.error().isEmpty());
    }

    @Test
    void repairsABlockThatTwoPinsShareAndKeepsBoth() {
        Tree tree = added("shared");
        DagPb.Block other = DagPb.node("shares a leaf", List.of(new DagPb.Link("", tree.leaf.cid())));
        Pin otherPin = Pin.of(other.cid(), PinOptions.DEFAULT);
        add(List.of(other), otherPin);
        alter(tree.leaf.cid());
        members.offer(tree.leaf);
        List.of(connector.repair(tree.pin(), n -> {}), connector.repair(otherPin, n -> {})).forEach(Connectors::get);
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
        assertThat(verified(otherPin)).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void repairsAnAlteredBlockWhileAnotherPinLacksAnInnerBlock() {
        Tree broken = added("lacks an inner block");
        Tree tree = added("beside a broken pin");
        delete(broken.inner.cid());
        alter(tree.leaf.cid());
        members.offer(tree.leaf);
        try {
            get(connector.repair(tree.pin(), n -> {}));
            assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
        } finally {
            get(connector.unpin(broken.root.cid()));
        }
    }

    @Test
    void keepsTheChildrenOfAnAlteredBlockThatNobodyElseHas() {
        Tree tree = added("keeps children");
        alter(tree.inner.cid());
        assertThatThrownBy(() -> get(connector.repair(tree.pin(), n -> {}))).hasMessageContaining(tree.inner.cid().toString());
        get(collect());
        members.offer(tree.inner);
        get(connector.repair(tree.pin(), n -> {}));
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void givesNobodyAlteredBytes() {
        Tree tree = added("never served");
        alter(tree.leaf.cid());
        assertThatThrownBy(() -> get(connector.getLocalBlock(tree.leaf.cid()))).isInstanceOf(ClusterException.NotFound.class);
        assertThatThrownBy(() -> get(connector.getBlock(tree.leaf.cid()))).isInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void givesAReaderAMembersBlockAndStoresIt() {
        Tree tree = added("read and repaired");
        alter(tree.leaf.cid());
        delete(tree.deep.cid());
        members.offer(tree.leaf, tree.deep);
        assertThat(get(connector.getBlock(tree.leaf.cid()))).isEqualTo(ByteBuffer.wrap(tree.leaf.data()));
        assertThat(get(connector.getBlock(tree.deep.cid()))).isEqualTo(ByteBuffer.wrap(tree.deep.data()));
        eventually(() -> verified(tree.pin()) == Verification.Result.INTACT);
    }

    @Test
    void lowersARecursivePinAndRaisesItAgain() {
        Tree tree = added("lowered");
        List<Cid> before = pinned();
        Pin direct = Pin.of(tree.root.cid(), PinOptions.DEFAULT.withMode(PinMode.DIRECT));
        get(connector.pinStored(direct, n -> {}));
        assertThat(verified(tree.pin())).as("an add lowers no pin").isEqualTo(Verification.Result.INTACT);
        get(connector.pin(direct, n -> {}));
        assertThat(verified(direct)).isEqualTo(Verification.Result.INTACT);
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.NOT_PINNED);
        assertThat(pinned()).containsExactlyInAnyOrderElementsOf(before);
        get(connector.pin(tree.pin(), n -> {}));
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
    }
}
