package io.holdfast.cluster.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.add.RemoteTarget;
import io.holdfast.cluster.internal.members.Peers;
import io.holdfast.cluster.internal.pinning.ClusterConfig;
import io.holdfast.cluster.internal.placement.EmptiestFirst;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.NodeWithMeta;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReferenceUpload;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.rpc.RpcEndpoint.StreamHandler;
import io.holdfast.spi.rpc.RpcEndpoint.UnaryHandler;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcException.Reason;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.tracker.MapState;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is added through one peer reaches the daemons of all. */
class AddAcrossPeersTest {
    private static final PeerId SELF = TestNode.PEER;
    private static final PeerId OTHER = TestNode.generate(null, null).id();
    private static final PeerId THIRD = TestNode.generate(null, null).id();
    private static final byte[] CONTENT = new byte[3 << 20];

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
        core = new ClusterCore(TestNode.in(Path.of("/none")), parts, new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofHours(1), false, Trust.ANY),
                Clock.systemUTC());
        parts.with(io.holdfast.spi.state.State.class, state).with(PinTracker.class, new ListTracker()).with(IpfsConnector.class, ipfs)
                .with(Consensus.class, new StateConsensus(state, core, List.of(SELF, OTHER, THIRD)))
                .with(Monitor.class, new FakeMonitor().free(SELF, 1)).with(Allocator.class, new EmptiestFirst());
        core.addRpc(rpc);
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

    private Cid add(AddParams params) {
        try (Adder adder = core.add(params, output::add)) {
            get(adder.file("f", "/data/f"));
            get(adder.data(ByteBuffer.wrap(CONTENT)));
            get(adder.endFile());
            return get(adder.finish());
        }
    }

    private static AddParams local() {
        AddParams d = AddParams.DEFAULT;
        return new AddParams(d.options(), d.layout(), d.chunker(), d.hash(), d.format(), d.cidVersion(), d.rawLeaves(), d.wrap(), d.shard(), d.progress(),
                true, d.noCopy(), d.noPin());
    }

    @Test
    void allGetAllBlocks() {
        rpc.take(OTHER).take(THIRD);
        Cid root = add(AddParams.DEFAULT);
        assertThat(rpc.blocks(OTHER)).hasSize(13).containsKey(root).isEqualTo(rpc.blocks(THIRD));
        assertThat(get(ipfs.getBlock(root))).isEqualTo(ByteBuffer.wrap(rpc.blocks(OTHER).get(root)));
        assertThat(state.get(root)).hasValueSatisfying(p -> assertThat(p.allocations()).isEmpty());
        assertThat(output).singleElement().satisfies(o -> assertThat(o.allocations()).containsExactly(SELF, OTHER, THIRD));
    }

    @Test
    void contentThatIsAddedAgainStaysOnARebootingHolder() {
        parts.with(Monitor.class, new FakeMonitor().free(SELF, 1).silent(THIRD, Duration.ofMinutes(1)));
        AddParams once = new AddParams(PinOptions.DEFAULT.withReplication(1, 1), "", "", "sha2-256", "", 0, false, false, false, false,
                false, false, false);
        Cid root = add(once);
        get(core.pinAll(List.of(state.get(root).orElseThrow().withAllocations(List.of(THIRD)))));

        add(once);

        assertThat(state.get(root).orElseThrow().allocations()).containsExactly(THIRD);
    }

    private static AddParams noCopy(PinOptions options, String format, boolean shard) {
        return new AddParams(options, "", "", "sha2-256", format, 0, false, false, shard, false, false, true, false);
    }

    /** Lets the daemon take uploads by reference. Their method of this name fails. */
    private void referring(String failing) {
        ClassLoader loader = getClass().getClassLoader();
        Object upload = Proxy.newProxyInstance(loader, new Class<?>[] {ReferenceUpload.class},
                (p, method, args) -> method.getName().equals(failing)
                        ? CompletableFuture.failedFuture(new ClusterException.Invalid(failing)) : CompletableFuture.completedFuture(null));
        parts.with(IpfsConnector.class, (IpfsConnector) Proxy.newProxyInstance(loader, new Class<?>[] {IpfsConnector.class},
                (p, method, args) -> method.getName().equals("uploadByReference")
                        ? CompletableFuture.completedFuture(upload) : method.invoke(ipfs, args)));
    }

    @Test
    void withNocopyTheOthersGetRawLeaves() {
        rpc.take(OTHER).take(THIRD);
        referring("");
        assertThat(state.get(add(noCopy(PinOptions.DEFAULT, "", false)))).isPresent();
        assertThat(rpc.blocks(OTHER).keySet()).hasSize(13).filteredOn(cid -> cid.codec() == Cid.RAW).hasSize(12);
    }

    @ParameterizedTest
    @CsvSource({"put", "endFile", "end"})
    void nocopyDoesNotGoOnWithoutTheOwnDaemon(String failing) {
        rpc.take(OTHER).take(THIRD);
        referring(failing);
        assertThatThrownBy(() -> add(noCopy(PinOptions.DEFAULT, "", false))).hasMessage(failing);
        assertThat(output).isEmpty();
    }

    @Test
    void nocopyIsRefusedWhereItCannotWork() {
        parts.with(Monitor.class, new FakeMonitor().free(SELF, 1).free(OTHER, 2));
        PinOptions d = PinOptions.DEFAULT;
        PinOptions elsewhere = new PinOptions(1, 1, "", d.mode(), 0, List.of(OTHER), d.expireAt(), d.metadata(), null, null);
        Map.of("expected kubo", noCopy(d, "", false), "format=car", noCopy(d, "car", false), "shard=true", noCopy(d, "", true),
                "expected this peer", noCopy(elsewhere, "", false))
                .forEach((text, params) -> assertThatThrownBy(() -> add(params)).isInstanceOf(ClusterException.Invalid.class)
                        .hasMessageContainingAll("nocopy", text));
    }

    @Test
    void nothingIsPinnedBeforeAllIsStoredThere() {
        BlockPeers.Peer slow = rpc.take(OTHER).hold(THIRD);
        Adder adder = core.add(AddParams.DEFAULT, output::add);
        get(adder.file("f"));
        get(adder.data(ByteBuffer.wrap(new byte[10])));
        get(adder.endFile());
        CompletableFuture<Cid> root = adder.finish().toCompletableFuture();
        until("the block has come", () -> rpc.blocks(THIRD).size() == 1);
        assertThat(root).isNotDone();
        assertThat(state.count()).isZero();
        slow.end();
        assertThat(state.get(get(root))).isPresent();
    }

    @Test
    void onePeerThatFailsIsLeftOut() {
        rpc.take(OTHER).fail(THIRD, new RpcException(Reason.UNREACHABLE, "dial backoff"));
        Cid root = add(AddParams.DEFAULT);
        assertThat(rpc.blocks(OTHER)).hasSize(13);
        assertThat(state.get(root)).isPresent();
        assertThat(output).singleElement().satisfies(o -> assertThat(o.pending()).containsExactly(THIRD));
    }

    @Test
    void oneThatFailsOnTheWayIsLeftOut() {
        rpc.take(OTHER).failAfter(THIRD, 3, new RpcException(Reason.METHOD, "disk full"));
        assertThat(state.get(add(AddParams.DEFAULT))).isPresent();
        assertThat(rpc.blocks(OTHER)).hasSize(13);
        assertThat(rpc.blocks(THIRD)).hasSize(3);
    }

    @Test
    void theDaemonBesideThisPeerMayBeAway() {
        rpc.take(OTHER).take(THIRD);
        parts.with(IpfsConnector.class, null);
        assertThat(state.get(add(AddParams.DEFAULT))).isPresent();
        assertThat(rpc.blocks(OTHER)).hasSize(13);
    }

    @Test
    void itFailsWhenAllFail() {
        ipfs.away(true);
        rpc.fail(OTHER, new RpcException(Reason.UNREACHABLE, "dial backoff")).fail(THIRD, new RpcException(Reason.METHOD, "disk full"));
        assertThatThrownBy(() -> add(AddParams.DEFAULT)).isInstanceOf(ClusterException.Refused.class)
                .hasMessageStartingWith("failed to put block on all destinations: ").hasMessageContaining(OTHER + ": dial backoff");
        assertThat(state.count()).isZero();
    }

    @Test
    void localPutsHereOnly() {
        rpc.take(OTHER).take(THIRD);
        Cid root = add(local());
        assertThat(rpc.asked()).isEmpty();
        assertThat(state.get(root)).hasValueSatisfying(p -> assertThat(p.everywhere()).isTrue());
        assertThat(output).singleElement().satisfies(o -> assertThat(o.allocations()).containsExactly(SELF, OTHER, THIRD));
    }

    @Test
    void aPeerThatTakesNothingIsGivenUp() {
        rpc.take(OTHER).stuck(THIRD);
        Peers peers = new Peers(SELF, parts.part(Consensus.class));
        peers.came(rpc);
        RemoteTarget stuck = RemoteTarget.open(THIRD, peers, Duration.ofMillis(20));
        assertThatThrownBy(() -> get(stuck.put(Cid.ofRaw(new byte[] {1}), new byte[] {1}))).hasMessageContaining("took nothing for 20 ms");
        until("the stream is closed", () -> rpc.closed().contains(THIRD));
        assertThatThrownBy(() -> get(stuck.end())).hasMessageContaining("took nothing");
        RemoteTarget well = RemoteTarget.open(OTHER, peers, Duration.ofSeconds(10));
        get(well.put(Cid.ofRaw(new byte[] {1}), new byte[] {1}));
        get(well.end());
    }

    @Test
    void theSlowestSetsThePace() {
        BlockPeers.Peer slow = rpc.take(OTHER).stuck(THIRD);
        try (Adder adder = core.add(AddParams.DEFAULT, output::add)) {
            get(adder.file("f"));
            CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
            for (int i = 0; i < 20 && last.isDone(); i++) {
                last = adder.data(ByteBuffer.wrap(CONTENT)).toCompletableFuture();
            }
            assertThat(last).isNotDone();
            slow.go();
            get(last);
            get(adder.endFile());
            get(adder.finish());
        }
    }

    @Test
    void anAddThatIsGivenUpEndsItsStreams() {
        rpc.take(OTHER).stuck(THIRD);
        Adder adder = core.add(AddParams.DEFAULT, output::add);
        get(adder.file("f"));
        adder.close();
        assertThat(rpc.closed()).containsExactlyInAnyOrder(OTHER, THIRD);
    }

    @Test
    @SuppressWarnings("unchecked")
    void blocksOfAnyNumberAreStoredHere() {
        List<NodeWithMeta> blocks = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) {
            byte[] data = ByteBuffer.allocate(4).putInt(i).array();
            blocks.add(new NodeWithMeta(data, Cid.ofRaw(data), 0));
        }
        StreamHandler<NodeWithMeta, Void> stored = (StreamHandler<NodeWithMeta, Void>) core.handlers().stream()
                .filter(h -> h.method() == RpcMethods.IPFS_BLOCK_STREAM).findFirst().orElseThrow();
        assertThat(get(Feeds.toList(stored.answer().apply(OTHER, Feeds.of(blocks))))).isEmpty();
        assertThat(get(ipfs.getBlock(blocks.get(99_999).cid()))).isEqualTo(ByteBuffer.wrap(blocks.get(99_999).data()));
    }

    @Test
    @SuppressWarnings("unchecked")
    void blocksAreAllocatedAsThePinWillBe() {
        UnaryHandler<Pin, List<PeerId>> allocate = (UnaryHandler<Pin, List<PeerId>>) core.handlers().stream()
                .filter(h -> h.method() == RpcMethods.CLUSTER_BLOCK_ALLOCATE).findFirst().orElseThrow();
        assertThat(get(allocate.answer().apply(SELF, Pin.of(null, PinOptions.DEFAULT)))).containsExactly(SELF, OTHER, THIRD);
        assertThat(get(allocate.answer().apply(SELF, Pin.of(null, PinOptions.DEFAULT.withReplication(1, 1))))).containsExactly(SELF);
        assertThatThrownBy(() -> get(allocate.answer().apply(SELF, Pin.of(null, PinOptions.DEFAULT.withReplication(2, 2)))))
                .hasMessageStartingWith("not enough peers to allocate CID");
    }
}
