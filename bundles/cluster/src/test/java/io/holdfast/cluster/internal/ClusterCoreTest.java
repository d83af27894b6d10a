package io.holdfast.cluster.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.pinning.ClusterConfig;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Id;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.Times;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.cluster.DagOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.HeldUnpins;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.tracker.MapState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a request means. */
class ClusterCoreTest {
    /** The SHA-256 digest of "hello\n". */
    private static final String HELLO = "5891b5b522d5df086d0ff0b110fbd9d21bb4fc7163af34d08286a2e846f6be03";

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Cid A = Cid.ofRaw("a".getBytes(StandardCharsets.UTF_8));
    private static final Cid B = Cid.ofRaw("b".getBytes(StandardCharsets.UTF_8));
    /** Before the others in the order of the pinset. */
    private static final Cid FIRST = Cid.ofRaw(new byte[] {3});

    private final FakeCopyKeeper keeper = new FakeCopyKeeper();
    private final TestParts parts = new TestParts().with(CopyKeeper.class, keeper);
    private final MapState state = new MapState();
    private final ListTracker tracker = new ListTracker();
    private final FakeIpfsConnector ipfs = new FakeIpfsConnector();
    private ClusterCore core;

    @BeforeEach
    void start() {
        open(false);
    }

    private void open(boolean follower) {
        open(new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofHours(1), follower, Trust.ANY));
    }

    private void open(ClusterConfig config) {
        core = new ClusterCore(TestNode.in(Path.of("/none")), parts, config, Clock.fixed(NOW, ZoneOffset.UTC));
        parts.with(State.class, state).with(PinTracker.class, tracker).with(IpfsConnector.class, ipfs)
                .with(Consensus.class, new StateConsensus(state, core));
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

    private Pin pin(Cid cid, PinOptions options) {
        return get(core.pin(Pin.of(cid, options)));
    }

    private void refused(PinOptions options, String text) {
        long before = state.count();
        assertThatThrownBy(() -> pin(A, options)).isInstanceOf(ClusterException.Refused.class).hasMessage(text);
        assertThat(state.count()).isEqualTo(before);
    }

    @Test
    void aPinIsFilledInStoredAndTracked() {
        Pin p = pin(A, PinOptions.DEFAULT.withName("n"));
        assertThat(p.everywhere()).isTrue();
        assertThat(p.allocations()).isEmpty();
        assertThat(p.timestamp()).isEqualTo(NOW);
        assertThat(state.get(A)).contains(p);
        assertThat(tracker.told).contains("track n");
    }

    @Test
    void wrongReplicationFactorsAreRefused() {
        String prefix = "cluster.replication_factor_";
        refused(PinOptions.DEFAULT.withReplication(3, 2), prefix + "min is larger than max: found 3 and 2");
        refused(PinOptions.DEFAULT.withReplication(-2, 1), prefix + "min is wrong");
        refused(PinOptions.DEFAULT.withReplication(1, -2), prefix + "min is larger than max: found 1 and -2");
        refused(PinOptions.DEFAULT.withReplication(1, -1), prefix + "min is larger than max: found 1 and -1");
        refused(PinOptions.DEFAULT.withReplication(-1, 2), prefix + "min and max must be -1 when one of them is");
        refused(PinOptions.DEFAULT.withReplication(2, 3), "not enough peers to allocate CID. Needed at least: 2. Wanted at most: 3. "
                + "Available candidates: 1. There are no more members.");
    }

    @Test
    void oneCopyIsAllocatedToThisPeer() {
        assertThat(pin(A, PinOptions.DEFAULT.withReplication(1, 2)).allocations()).containsExactly(TestNode.PEER);
    }

    @Test
    void anExpiryInThePastIsRefused() {
        refused(PinOptions.DEFAULT.withExpireAt(NOW.minusSeconds(1)), "pin.ExpireAt set before current time");
        refused(PinOptions.DEFAULT.withExpireAt(Instant.EPOCH), "pin.ExpireAt set before current time");
    }

    @Test
    void aRecursivePinDoesNotBecomeDirectButTheReverseIsFine() {
        pin(A, PinOptions.DEFAULT);
        refused(PinOptions.DEFAULT.withMode(PinMode.DIRECT), "cannot repin a CID which is already pinned in recursive mode "
                + "(new pin is pinned as direct). Unpin it first.");
        pin(B, PinOptions.DEFAULT.withMode(PinMode.DIRECT));
        assertThat(pin(B, PinOptions.DEFAULT).maxDepth()).isEqualTo(-1);
    }

    @Test
    void anUpdateCopiesTheOldPin() {
        pin(A, PinOptions.DEFAULT.withName("old"));
        Pin p = pin(B, PinOptions.DEFAULT.withPinUpdate(A));
        assertThat(p.options().name()).isEqualTo("old");
        assertThat(p.options().pinUpdate()).isEqualTo(A);
        assertThat(state.count()).isEqualTo(2);
        assertThatThrownBy(() -> pin(A, PinOptions.DEFAULT.withPinUpdate(Cid.ofRaw(new byte[] {9}))))
                .isInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void optionsOfALaterVersionGoWhenAPinIsReplacedAndAreCopiedByAnUpdate() {
        Pin later = TestPins.pinOfLaterVersion(1);
        state.put(later.withOptions(later.options().withName("old")));
        Pin update = pin(B, PinOptions.DEFAULT.withName("new").withPinUpdate(later.cid()));
        assertThat(update.options().name()).isEqualTo("new");
        assertThat(update.options().unknownFields()).isEqualTo(later.options().unknownFields()).isNotNull();
        assertThat(update.unknownFields()).isEqualTo(later.unknownFields()).isNotNull();
        assertThat(state.get(B)).contains(update);
        Pin replaced = pin(later.cid(), PinOptions.DEFAULT);
        assertThat(replaced.options().name()).isEmpty();
        assertThat(replaced.options().unknownFields()).isNull();
        assertThat(replaced.unknownFields()).isNull();
    }

    @Test
    void unpinGivesThePinAndAnUnknownOneIsNotFound() {
        pin(A, PinOptions.DEFAULT.withName("n"));
        assertThat(get(core.unpin(A)).options().name()).isEqualTo("n");
        assertThat(tracker.told).contains("untrack");
        assertThatThrownBy(() -> get(core.unpin(A))).isInstanceOf(ClusterException.NotFound.class)
                .hasMessage("pin is not part of the pinset");
    }

    @Test
    void aShardIsNotUnpinnedByItself() {
        state.put(new Pin(A, PinOptions.DEFAULT, PinType.SHARD, List.of(), 1, null, NOW));
        assertThatThrownBy(() -> get(core.unpin(A))).hasMessage("cannot unpin a shard directly. Unpin content root CID instead");
        assertThat(state.count()).isEqualTo(1);
    }

    @Test
    void aFollowerRefusesWrites() throws Exception {
        core.stop();
        open(true);
        refused(PinOptions.DEFAULT, "this peer is configured to be in follower mode. Write operations are disabled");
        assertThatThrownBy(() -> core.add(AddParams.DEFAULT, o -> { })).hasMessageContaining("follower mode");
    }

    @Test
    void theStatusOfAnUnknownCidIsUnpinnedNow() {
        GlobalPinInfo g = get(core.status(A, false));
        assertThat(g.peerMap().get(TestNode.PEER).status()).isEqualTo(TrackerStatus.UNPINNED);
        assertThat(g.peerMap().get(TestNode.PEER).peername()).isEqualTo("test");
        assertThat(g.created()).isEqualTo(NOW);
        assertThat(g.allocations()).isEmpty();
        assertThat(g.origins()).isNull();
        GlobalPinInfo local = get(core.status(A, true));
        assertThat(local.allocations()).isNull();
        assertThat(local.created()).isEqualTo(Times.ZERO);
    }

    @Test
    void recoverOfAnUnknownCidIsNotFoundOnlyLocally() {
        assertThat(get(core.recover(A, false)).cid()).isEqualTo(A);
        assertThatThrownBy(() -> get(core.recover(A, true))).isInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void theIdTellsOfADaemonThatIsAway() {
        ipfs.away(true);
        Id id = get(core.id());
        assertThat(id.error()).isEmpty();
        assertThat(id.ipfs().error()).isNotEmpty();
        assertThat(id.clusterPeers()).containsExactly(TestNode.PEER);
    }

    @Test
    void pathsAreResolvedOrRefusedByName() {
        assertThat(get(core.pinPath("/ipfs/" + A, PinOptions.DEFAULT)).cid()).isEqualTo(A);
        assertThat(get(core.pinPath(B.toString(), PinOptions.DEFAULT)).cid()).isEqualTo(B);
        assertThatThrownBy(() -> get(core.pinPath("/ftp/x", PinOptions.DEFAULT)))
                .isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("'ftp'");
        assertThatThrownBy(() -> get(core.pinPath("/ipfs/nonsense", PinOptions.DEFAULT)))
                .isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("nonsense");
    }

    @Test
    void anAddPutsTheBlocksAndPinsTheRoot() {
        List<AddedOutput> out = new ArrayList<>();
        Cid root;
        try (Adder adder = core.add(AddParams.DEFAULT, out::add)) {
            get(adder.file("hello.txt"));
            get(adder.data(ByteBuffer.wrap("hello\n".getBytes(StandardCharsets.UTF_8))));
            get(adder.endFile());
            root = get(adder.finish());
        }
        assertThat(root).hasToString("QmZULkCELmmk5XNfCgTnCyFgAVxBRBXyDHGGMVoLFLiXEN");
        assertThat(out).hasSize(1);
        assertThat(out.get(0).allocations()).containsExactly(TestNode.PEER);
        assertThat(state.get(root)).isPresent();
        List<ByteBuffer> read = get(Feeds.toList(core.cat(root.toString())));
        assertThat(StandardCharsets.UTF_8.decode(read.get(0)).toString()).isEqualTo("hello\n");
        assertThatThrownBy(() -> get(Feeds.toList(core.cat(A.toString())))).isInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void anAddThatIsGivenUpPinsNothing() {
        try (Adder adder = core.add(AddParams.DEFAULT, o -> { })) {
            get(adder.file("a"));
            get(adder.data(ByteBuffer.wrap(new byte[10])));
        }
        assertThat(state.count()).isZero();
    }

    @Test
    void anAddThatCouldNotBePinnedIsRefusedBeforeItBegins() {
        for (PinOptions options : List.of(PinOptions.DEFAULT.withReplication(3, 3), PinOptions.DEFAULT.withReplication(3, 2),
                PinOptions.DEFAULT.withExpireAt(NOW.minusSeconds(1)))) {
            AddParams params = new AddParams(options, "", "size-262144", "sha2-256", "", 0, false, false, false, false, false, false, false);
            assertThatThrownBy(() -> core.add(params, o -> { })).isInstanceOf(ClusterException.Refused.class);
        }
    }

    @Test
    void allBlocksOfAnAddGoToOneDaemon() {
        FakeIpfsConnector other = new FakeIpfsConnector();
        try (Adder adder = core.add(AddParams.DEFAULT, o -> { })) {
            get(adder.file("a"));
            parts.part(IpfsConnector.class).set(other);
            get(adder.data(ByteBuffer.wrap(new byte[10])));
            get(adder.endFile());
            Cid root = get(adder.finish());
            assertThat(get(ipfs.getBlock(root)).remaining()).isPositive();
            assertThatThrownBy(() -> get(other.getBlock(root))).isInstanceOf(ClusterException.NotFound.class);
        }
    }

    @Test
    void pinsEachTopLevelEntryAtTheEndIfAsked() {
        try (Adder adder = core.add(pinning(false), o -> { })) {
            links(adder, 40);
            get(adder.finish());
        }
        try (Adder adder = core.add(pinning(true), o -> { })) {
            links(adder, 40);
            get(adder.directory("d/e"));
            CompletableFuture<Void> room = new CompletableFuture<>();
            adder.paceOutput(() -> room);
            var finished = adder.finish();
            assertThat(state.count()).isEqualTo(1);
            room.complete(null);
            get(finished);
        }
        assertThat(state.count()).isEqualTo(41);
    }

    @Test
    void pinsNoneOfTooManyTopLevelEntries() {
        try (Adder adder = core.add(pinning(true), o -> { })) {
            assertThatThrownBy(() -> links(adder, 10_001)).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("at most 10000");
        }
        assertThat(state.count()).isZero();
    }

    private static AddParams pinning(boolean each) {
        return new AddParams(PinOptions.DEFAULT, "", "", "sha2-256", "", 0, false, false, false, false, false, false, false, false,
                DagOptions.DEFAULT, each);
    }

    private void links(Adder adder, int count) {
        for (int i = 0; i < count; i++) {
            get(adder.symlink("l" + i, "t" + i));
        }
    }

    @Test
    void onlyTheHashIsMadeWhereNothingCouldBePinned() {
        AddParams only = new AddParams(PinOptions.DEFAULT.withReplication(3, 3), "trickle", "size-5", "blake3", "", 1, true, false, false, false,
                false, false, false, true, DagOptions.DEFAULT, false);
        List<AddedOutput> out = new ArrayList<>();
        Cid root = add(only, out::add, "hello\n".getBytes(StandardCharsets.UTF_8));
        assertThat(out).containsExactly(new AddedOutput("f", root, 0, out.get(0).size(), List.of(), List.of()));
        assertThat(root.multihash().name()).isEqualTo("blake3");
        assertThat(state.count()).isZero();
        assertThatThrownBy(() -> get(ipfs.getBlock(root))).isInstanceOf(ClusterException.NotFound.class);
    }

    /** As {@code ipfs add --mode=0640 --mtime=1700000000 --mtime-nsecs=5}. */
    @Test
    void anEntryKeepsItsModeAndTimeButTheNextDoesNot() {
        byte[] hello = "hello\n".getBytes(StandardCharsets.UTF_8);
        List<AddedOutput> out = new ArrayList<>();
        try (Adder adder = core.add(AddParams.DEFAULT, out::add)) {
            adder.attributes(0640, Instant.ofEpochSecond(1_700_000_000, 5));
            for (String name : List.of("a", "b")) {
                get(adder.file(name));
                get(adder.data(ByteBuffer.wrap(hello)));
                get(adder.endFile());
            }
            get(adder.finish());
            assertThatThrownBy(() -> adder.attributes(010000, null)).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("10000");
        }
        assertThat(out).extracting(o -> o.cid().toString()).containsExactly("QmYyri5JH8EBry1jMhZZdkPLRRVKRouXq51W8JZs3gb1Z3",
                "QmZULkCELmmk5XNfCgTnCyFgAVxBRBXyDHGGMVoLFLiXEN");
    }

    @Test
    void theBlocksOfACarFileArePutAndItsRootIsPinned() {
        // one raw block, "hello\n"
        byte[] car = HexFormat.of().parseHex("3aa265726f6f747381d82a58250001551220" + HELLO + "6776657273696f6e01" + "2a01551220" + HELLO
                + "68656c6c6f0a");
        AddParams d = AddParams.DEFAULT;
        AddParams params = new AddParams(d.options(), "", d.chunker(), d.hash(), "car", 0, false, false, false, false, false, false, false);
        List<AddedOutput> out = new ArrayList<>();
        Cid root = add(params, out::add, car);
        assertThat(root).isEqualTo(Cid.ofRaw("hello\n".getBytes(StandardCharsets.UTF_8)));
        assertThat(out).containsExactly(new AddedOutput("f", root, 6, 0, List.of(TestNode.PEER), List.of()));
        assertThat(get(ipfs.getBlock(root)).remaining()).isEqualTo(6);
        assertThat(state.get(root)).isPresent();
        car[car.length - 1]++;
        assertThatThrownBy(() -> add(params, o -> { }, car)).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("do not match");
    }

    @Test
    void aCatThatMissesABlockHasItsPinVerified() {
        assertThatThrownBy(() -> get(Feeds.toList(core.cat("/ipfs/" + A)))).isInstanceOf(ClusterException.NotFound.class);
        assertThat(keeper.calls()).containsExactly("verify " + TestNode.PEER + " " + A);
    }

    @Test
    void aBlockThatPeersCannotExchangeIsRefused() {
        AddParams d = AddParams.DEFAULT;
        AddParams params = new AddParams(d.options(), "", d.chunker(), d.hash(), "car", 0, false, false, false, false, false, false, false);
        assertThat(state.get(add(params, o -> { }, carOfZeros(2 << 20)))).isPresent();
        assertThatThrownBy(() -> add(params, o -> { }, carOfZeros((2 << 20) + 1))).isInstanceOf(ClusterException.Invalid.class)
                .hasMessageContaining("has 2097153 bytes: expected at most 2097152");
    }

    /** One raw block of 2 MiB or more, so the length of its section has four bytes. */
    private static byte[] carOfZeros(int size) {
        String cid = HexFormat.of().formatHex(Cid.ofRaw(new byte[size]).toBytes());
        int section = cid.length() / 2 + size;
        byte[] head = HexFormat.of().parseHex("3aa265726f6f747381d82a582500" + cid + "6776657273696f6e01"
                + "%02x%02x%02x%02x".formatted(section & 0x7f | 0x80, section >> 7 & 0x7f | 0x80, section >> 14 & 0x7f | 0x80,
                        section >> 21) + cid);
        return ByteBuffer.allocate(head.length + size).put(head).array();
    }

    private Cid add(AddParams params, Consumer<AddedOutput> output, byte[] content) {
        try (Adder adder = core.add(params, output)) {
            get(adder.file("f"));
            get(adder.data(ByteBuffer.wrap(content)));
            get(adder.endFile());
            return get(adder.finish());
        }
    }

    @Test
    void whatCannotBeAddedIsRefusedByName() {
        AddParams d = AddParams.DEFAULT;
        AddParams round = new AddParams(d.options(), "round", d.chunker(), d.hash(), "", 0, false, false, false, false, false, false, false);
        assertThatThrownBy(() -> core.add(round, o -> { })).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("'round'");
        AddParams wrapped = new AddParams(d.options(), "", d.chunker(), d.hash(), "car", 0, false, true, false, false, false, false, false);
        assertThatThrownBy(() -> core.add(wrapped, o -> { })).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("wrap");
        AddParams shard = new AddParams(d.options(), "", d.chunker(), d.hash(), "", 0, false, false, true, false, true, false, false);
        assertThatThrownBy(() -> core.add(shard, o -> { })).isInstanceOf(ClusterException.Invalid.class).hasMessageContaining("parameter local");
    }

    @Test
    void theListOfStatusesGoesOnInTheNextTracker() {
        goesOnInTheNextTracker(() -> core.statusAll(StatusFilter.ALL, true));
    }

    @Test
    void aSyncGoesOnInTheNextTracker() {
        goesOnInTheNextTracker(() -> core.syncAll(true));
    }

    private void goesOnInTheNextTracker(Supplier<Feed<GlobalPinInfo>> listing) {
        ListTracker next = new ListTracker();
        List<Cid> cids = java.util.stream.IntStream.range(0, 50).mapToObj(i -> Cid.ofRaw(new byte[] {(byte) i})).sorted().toList();
        for (Cid cid : cids) {
            tracker.listed.add(get(tracker.status(cid)));
            next.listed.add(get(next.status(cid)));
        }
        try (Feed<GlobalPinInfo> feed = listing.get()) {
            List<GlobalPinInfo> all = new ArrayList<>(get(feed.next(20)));
            parts.part(PinTracker.class).set(next);
            // the old one is let go at once: nothing more comes from it
            tracker.listed.clear();
            all.addAll(get(Feeds.toList(feed)));
            assertThat(all.stream().map(GlobalPinInfo::cid).toList()).isEqualTo(cids);
        }
    }

    @Test
    void theListOfThePinsetGoesOnInTheNextState() {
        MapState next = new MapState();
        for (int i = 0; i < 100; i++) {
            Pin p = Pin.of(Cid.ofRaw(new byte[] {(byte) i}), PinOptions.DEFAULT);
            state.put(p);
            next.put(p);
        }
        try (Feed<Pin> feed = core.allocations(EnumSet.allOf(PinType.class))) {
            List<Pin> all = new ArrayList<>(get(feed.next(30)));
            parts.part(State.class).set(next);
            all.addAll(get(Feeds.toList(feed)));
            assertThat(all).isEqualTo(get(Feeds.toList(core.allocations(EnumSet.allOf(PinType.class)))));
        }
        assertThat(get(Feeds.toList(core.allocations(EnumSet.of(PinType.META))))).isEmpty();
    }

    @Test
    void aTrackerThatCouldNotCompareItselfDoesSoLater() {
        ListTracker next = new ListTracker();
        next.cannotCompare = new ClusterException.NotReady("no state yet", Duration.ofSeconds(1));
        parts.with(PinTracker.class, next);
        until("compared again", () -> List.copyOf(next.told).equals(List.of("reconcile", "reconcile")));
    }

    @Test
    void anExpiredPinThatCannotBeUnpinnedDoesNotKeepTheOthers() throws Exception {
        core.stop();
        Instant past = NOW.minusSeconds(1);
        Cid lost = Cid.ofRaw(new byte[] {5});
        state.put(new Pin(FIRST, PinOptions.DEFAULT.withExpireAt(past), PinType.META, List.of(), 0, lost, past));
        state.put(new Pin(lost, PinOptions.DEFAULT, PinType.CLUSTER_DAG, List.of(), 0, FIRST, past));
        state.put(Pin.of(A, PinOptions.DEFAULT.withExpireAt(past)));
        state.put(Pin.of(B, PinOptions.DEFAULT.withExpireAt(past)));
        state.put(Pin.of(Cid.ofRaw(new byte[] {4}), PinOptions.DEFAULT));
        open(new ClusterConfig(-1, -1, Duration.ofMillis(1), Duration.ofMillis(1), false, Trust.ANY));
        until("the others are unpinned", () -> state.count() == 3);
        assertThat(state.get(FIRST)).isPresent();
    }

    @Test
    void takesPinsWhenNothingIsInTheWay() {
        assertThat(core.obstacles()).isEmpty();
        ListTracker holding = new ListTracker();
        holding.held = new HeldUnpins(50, 60, Instant.EPOCH);
        parts.with(PinTracker.class, holding);
        assertThat(core.obstacles()).singleElement().asString().startsWith("50 of 60 pins").contains("holdfast:unpins confirm");
        parts.with(State.class, null).with(PinTracker.class, null).with(IpfsConnector.class, null);
        assertThat(core.obstacles()).containsExactly("no state serves", "no pin tracker serves", "no IPFS connector serves");
        FakeConsensus consensus = new FakeConsensus(TestNode.PEER);
        consensus.failure = new ClusterException.NotReady("no majority", Duration.ofSeconds(1));
        parts.with(Consensus.class, consensus);
        assertThat(core.obstacles()).first().isEqualTo("the consensus is not ready: " + TestNode.PEER + " leads, members [" + TestNode.PEER + "]");
        parts.with(Consensus.class, null);
        assertThat(core.obstacles()).first().isEqualTo("no consensus serves");
    }
}
