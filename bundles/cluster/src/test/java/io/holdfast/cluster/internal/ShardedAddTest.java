package io.holdfast.cluster.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.pinning.AbandonedShards;
import io.holdfast.cluster.internal.pinning.ClusterConfig;
import io.holdfast.cluster.internal.placement.EmptiestFirst;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcException.Reason;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.tracker.MapState;
import io.holdfast.unixfs.UnixFs;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Content that is split among the peers. */
class ShardedAddTest {
    private static final PeerId SELF = TestNode.PEER;
    private static final PeerId OTHER = TestNode.generate(null, null).id();
    private static final PeerId THIRD = TestNode.generate(null, null).id();
    private static final int BLOCK = 256 << 10;
    private static final long SHARD = 1_000_000;
    private static final byte[] CONTENT = new byte[12 * BLOCK];

    static {
        new Random(1).nextBytes(CONTENT);
    }

    private final FakeCopyKeeper keeper = new FakeCopyKeeper();
    private final TestParts parts = new TestParts().with(CopyKeeper.class, keeper);
    private final MapState state = new MapState();
    private final FakeIpfsConnector ipfs = new FakeIpfsConnector();
    private final BlockPeers rpc = new BlockPeers();
    private final List<AddedOutput> output = new ArrayList<>();
    private ClusterCore core;

    @BeforeEach
    void start() {
        core = new ClusterCore(TestNode.in(Path.of("/none")), parts,
                new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofHours(1), false, Trust.ANY),
                Clock.systemUTC());
        FakeMonitor monitor = new FakeMonitor();
        List.of(SELF, OTHER, THIRD).forEach(p -> monitor.free(p, 1L << 30));
        parts.with(State.class, state).with(PinTracker.class, new ListTracker()).with(IpfsConnector.class, ipfs)
                .with(Consensus.class, new StateConsensus(state, core, List.of(SELF, OTHER, THIRD)))
                .with(Monitor.class, monitor).with(Allocator.class, new EmptiestFirst());
        core.addRpc(rpc.take(OTHER).take(THIRD));
        core.start();
    }

    @AfterEach
    void stop() throws Exception {
        core.stop();
    }

    private static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw ClusterException.of(e);
        }
    }

    private static AddParams params(boolean shard, long size, int copies) {
        AddParams d = AddParams.DEFAULT;
        PinOptions options = new PinOptions(copies, copies, "n", PinMode.RECURSIVE, size, null, Times.ZERO, null, null, null);
        return new AddParams(options, d.layout(), d.chunker(), d.hash(), d.format(), d.cidVersion(), d.rawLeaves(), d.wrap(), shard,
                d.progress(),
                d.local(), d.noCopy(), d.noPin());
    }

    private Cid add(AddParams params, byte[] content) {
        try (Adder adder = core.add(params, output::add)) {
            get(adder.file("f"));
            get(adder.data(ByteBuffer.wrap(content)));
            get(adder.endFile());
            return get(adder.finish());
        }
    }

    private List<Pin> pins(PinType type) {
        List<Pin> found = new ArrayList<>();
        try (State.Pins all = state.list(null)) {
            while (all.next()) {
                if (all.pin().type() == type) {
                    found.add(all.pin());
                }
            }
        }
        found.sort(Comparator.comparing(p -> p.options().name()));
        return found;
    }

    /** The blocks with links into them, by what a daemon finds them with. */
    private List<Cid> links(Cid node) {
        byte[] own = rpc.blocks(OTHER).getOrDefault(node, rpc.blocks(THIRD).get(node));
        return UnixFs.links(node, own == null ? get(ipfs.getBlock(node)) : ByteBuffer.wrap(own));
    }

    @Test
    void theRootIsThatOfTheSameContentInOnePiece() {
        Cid whole = add(params(false, 0, 1), CONTENT);
        get(core.unpin(whole));
        assertThat(add(params(true, SHARD, 1), CONTENT)).isEqualTo(whole);
    }

    @Test
    void itsPinsAreThoseOfIpfsCluster() {
        Cid root = add(params(true, SHARD, 1), CONTENT);
        Pin meta = state.get(root).orElseThrow();
        assertThat(meta.type()).isEqualTo(PinType.META);
        assertThat(meta.maxDepth()).isZero();
        assertThat(meta.allocations()).isEmpty();
        assertThat(pins(PinType.CLUSTER_DAG)).singleElement().satisfies(dag -> {
            assertThat(dag.cid()).isEqualTo(meta.reference());
            assertThat(dag.reference()).isEqualTo(root);
            assertThat(dag.maxDepth()).isZero();
            assertThat(dag.everywhere()).isTrue();
            assertThat(dag.options().name()).isEqualTo("n-clusterDAG");
            assertThat(dag.options().shardSize()).isEqualTo(SHARD);
        });
        List<Pin> shards = pins(PinType.SHARD);
        assertThat(shards).extracting(p -> p.options().name()).containsExactly("n-shard-0", "n-shard-1", "n-shard-2", "n-shard-3");
        assertThat(shards).extracting(Pin::reference).containsExactly(null, shards.get(0).cid(), shards.get(1).cid(), shards.get(2).cid());
        assertThat(shards).allSatisfy(p -> {
            assertThat(p.maxDepth()).isEqualTo(1);
            assertThat(p.allocations()).hasSize(1);
            assertThat(p.options().expireAt()).isEqualTo(Times.ZERO);
            assertThat(p.options().metadata()).isNull();
            assertThat(p.options().shardSize()).isLessThan(SHARD);
        });
        assertThat(links(meta.reference())).containsExactlyElementsOf(shards.stream().map(Pin::cid).toList());
        assertThat(output).extracting(AddedOutput::name).containsExactly("shard-0", "shard-1", "shard-2", "shard-3", "n-clusterDAG", "f");
    }

    @Test
    void eachPeerHoldsTheBlocksOfItsShardsOnly() {
        Cid root = add(params(true, SHARD, 1), CONTENT);
        Set<PeerId> holders = new HashSet<>();
        for (Pin shard : pins(PinType.SHARD)) {
            PeerId holder = shard.allocations().get(0);
            holders.add(holder);
            assertThat(links(shard.cid())).hasSizeBetween(3, 4).allSatisfy(link -> {
                assertThat(link.codec()).isEqualTo(Cid.RAW);
                if (!holder.equals(SELF)) {
                    assertThat(rpc.blocks(holder).keySet()).anyMatch(b -> b.multihash().equals(link.multihash()));
                }
            });
        }
        assertThat(holders).containsExactlyInAnyOrder(SELF, OTHER, THIRD);
        assertThat(rpc.blocks(OTHER).size() + rpc.blocks(THIRD).size()).isLessThan(20);
        assertThat(rpc.blocks(OTHER)).containsKey(state.get(root).orElseThrow().reference());
    }

    @Test
    void unpinningItsRootLeavesNothing() {
        Cid root = add(params(true, SHARD, 2), CONTENT);
        Cid shard = pins(PinType.SHARD).get(0).cid();
        assertThatThrownBy(() -> get(core.unpin(shard))).hasMessage("cannot unpin a shard directly. Unpin content root CID instead");
        assertThat(get(core.unpin(root)).type()).isEqualTo(PinType.META);
        assertThat(state.count()).isZero();
    }

    @Test
    void unpinningManyRootsLeavesNothing() {
        Cid root = add(params(true, SHARD, 1), CONTENT);
        Cid whole = add(params(false, 0, 1), new byte[10]);
        assertThat(get(core.unpinAll(List.of(whole, root, root)))).satisfiesExactly(
                first -> assertThat(first).isEmpty(), second -> assertThat(second).isEmpty(),
                third -> assertThat(third).hasValueSatisfying(e -> assertThat(e).isInstanceOf(ClusterException.NotFound.class)));
        assertThat(state.count()).isZero();
    }

    @Test
    void contentThatBeginsLikeOtherContentKeepsItsShards() {
        byte[] longer = java.util.Arrays.copyOf(CONTENT, CONTENT.length + 1);
        Cid one = add(params(true, SHARD, 1), CONTENT);
        Cid other = add(params(true, SHARD, 1), longer);
        get(core.unpin(one));
        assertThat(pins(PinType.SHARD)).hasSize(4);
        assertThat(links(state.get(other).orElseThrow().reference())).allSatisfy(shard -> assertThat(state.get(shard)).isPresent());
        get(core.unpin(other));
        assertThat(state.count()).isZero();
    }

    @Test
    void addedAgainItHasNewShardsOnly() {
        Cid root = add(params(true, SHARD, 1), CONTENT);
        Cid former = state.get(root).orElseThrow().reference();
        assertThat(add(params(true, 2 * SHARD, 1), CONTENT)).isEqualTo(root);
        until("the former shards are gone", () -> state.get(former).isEmpty());
        assertThat(pins(PinType.SHARD)).hasSize(2);
        get(core.unpin(root));
        assertThat(state.count()).isZero();
    }

    @Test
    void givenUpHalfWayItLeavesNothing() {
        Adder adder = core.add(params(true, SHARD, 1), output::add);
        get(adder.file("f"));
        get(adder.data(ByteBuffer.wrap(CONTENT)));
        assertThat(pins(PinType.SHARD)).isNotEmpty().allSatisfy(p -> assertThat(p.options().expireAt()).isAfter(Times.ZERO));
        adder.close();
        until("its shards are gone", () -> state.count() == 0);
    }

    /** Has no leader at every fifth change. */
    private record Electing(Consensus changes, AtomicInteger asked) implements Consensus {
        @Override
        public CompletionStage<Void> pin(Pin pin) {
            return asked.incrementAndGet() % 5 == 0
                    ? CompletableFuture.failedFuture(new ClusterException.NotReady("there is no leader", Duration.ofSeconds(1)))
                    : changes.pin(pin);
        }

        @Override
        public CompletionStage<Void> unpin(Cid cid) {
            return changes.unpin(cid);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public List<PeerId> peers() {
            return changes.peers();
        }
    }

    @Test
    void outlivesTheElectionOfALeader() {
        AtomicInteger asked = new AtomicInteger();
        parts.with(Consensus.class, new Electing(new StateConsensus(state, core, List.of(SELF, OTHER, THIRD)), asked));
        Cid root = add(params(true, SHARD, 1), CONTENT);
        assertThat(asked).hasValueGreaterThan(10);
        assertThat(state.get(root)).isPresent();
        assertThat(pins(PinType.SHARD)).hasSize(4).allSatisfy(p -> assertThat(p.options().expireAt()).isEqualTo(Times.ZERO));
    }

    @Test
    void aPeerThatWasKilledUnpinsWhatItHadBegun() {
        Cid root = add(params(true, 2 * SHARD, 1), CONTENT);
        long complete = state.count();
        AbandonedShards before = new AbandonedShards(SELF, parts.part(State.class), parts.part(Consensus.class));
        try (Adder adder = core.add(params(true, SHARD, 1), output::add)) {
            get(adder.file("f"));
            get(adder.data(ByteBuffer.wrap(CONTENT)));
            assertThat(state.count()).isGreaterThan(complete);
            get(new AbandonedShards(OTHER, parts.part(State.class), parts.part(Consensus.class)).unpin());
            assertThat(state.count()).as("another peer leaves them alone").isGreaterThan(complete);
            get(before.unpin());
            assertThat(state.count()).isEqualTo(complete);
        }
        assertThat(state.get(root)).isPresent();
    }

    @Test
    void contentThatIsPinnedInOnePieceIsLeftAlone() {
        Cid whole = add(params(false, 0, 1), CONTENT);
        assertThatThrownBy(() -> add(params(true, SHARD, 1), CONTENT))
                .hasMessageStartingWith("cannot repin CID with different tracking method");
        until("its shards are gone", () -> state.count() == 1);
        assertThat(state.get(whole)).hasValueSatisfying(p -> assertThat(p.type()).isEqualTo(PinType.DATA));
    }

    @Test
    void aPeerThatFailsIsReplacedForItsShard() {
        rpc.failAfter(OTHER, 1, new RpcException(Reason.METHOD, "disk full"));
        Cid root = add(params(true, SHARD, 2), CONTENT);
        assertThat(output.get(output.size() - 1).cid()).isEqualTo(root);
        assertThat(output.get(output.size() - 1).pending()).isNotEmpty();
        assertThat(pins(PinType.SHARD)).allSatisfy(p -> assertThat(p.allocations()).hasSize(2));
    }

    @Test
    void aShardTakesABlockAtLeast() {
        assertThatThrownBy(() -> add(params(true, 1000, 1), CONTENT)).isInstanceOf(ClusterException.Invalid.class)
                .hasMessageStartingWith("parameter shard-size: found 1000, expected more than 262158, the size of block Qm");
        assertThat(state.count()).isZero();
    }

    @Test
    void withoutASizeAShardHas100MiB() {
        Cid root = add(params(true, 0, 1), CONTENT);
        assertThat(pins(PinType.SHARD)).hasSize(1);
        assertThat(state.get(root).orElseThrow().options().shardSize()).isEqualTo(100 << 20);
    }

    @Test
    void contentOfEqualBlocksIsStoredOnce() {
        add(params(true, SHARD, 1), new byte[20 * BLOCK]);
        assertThat(pins(PinType.SHARD)).singleElement().satisfies(p -> assertThat(links(p.cid())).hasSize(2));
    }

    @Test
    void anUnpinFollowsOnlyTwoLevelsOfAForgedClusterDag() {
        Cid root = TestPins.cid(1);
        Cid node = Cid.ofRaw(new byte[0]);
        for (int level = 0; level < 60; level++) {
            byte[] block = HexFormat.of().parseHex("82" + ("d82a582500" + HexFormat.of().formatHex(node.toBytes())).repeat(2));
            node = Cid.ofRaw(block).withCodec(Cid.DAG_CBOR);
            get(ipfs.putBlock(node, ByteBuffer.wrap(block)));
            state.put(new Pin(node, PinOptions.DEFAULT, PinType.CLUSTER_DAG, List.of(), 0, root, Times.ZERO));
        }
        state.put(new Pin(root, PinOptions.DEFAULT, PinType.META, List.of(), 0, node, Times.ZERO));

        get(core.unpin(root));

        assertThat(pins(PinType.META)).isEmpty();
        assertThat(pins(PinType.CLUSTER_DAG)).hasSize(58);
    }
}
