package io.holdfast.cluster.internal.claims;

import static io.holdfast.cluster.internal.claims.ClaimingPeer.get;
import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.placement.PlaceRule;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.claim.ShardTask;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.claim.TrashScan;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.state.TestPins;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards live exactly as long as a root needs them. */
@Tag("slow")
class SharedShardsTest {
    private static final Cid ONE = TestPins.cid(1);
    private static final Cid TWO = TestPins.cid(2);
    private static final Cid SHARED = TestPins.cid(10);
    private static final Cid OF_ONE = TestPins.cid(11);
    private static final Cid OF_TWO = TestPins.cid(12);
    private static final PinOptions SINGLE = PinOptions.DEFAULT.withReplication(1, 1);

    private final ClaimingPeer peer = new ClaimingPeer();

    @AfterEach
    void stop() {
        peer.close();
    }

    private static byte[] node(Cid... links) {
        StringBuilder cbor = new StringBuilder("8" + links.length);
        for (Cid link : links) {
            cbor.append("d82a58%02x00".formatted(link.size() + 1)).append(HexFormat.of().formatHex(link.toBytes()));
        }
        return HexFormat.of().parseHex(cbor);
    }

    private static Cid cidOf(byte[] node) {
        return Cid.ofRaw(node).withCodec(Cid.DAG_CBOR);
    }

    private Cid store(Cid... links) {
        get(peer.ipfs.putBlock(cidOf(node(links)), ByteBuffer.wrap(node(links))));
        return cidOf(node(links));
    }

    /** The pins that IPFS Cluster makes of sharded content. */
    private static List<Pin> lines(Cid root, PinOptions options, Cid... shards) {
        Cid dag = cidOf(node(shards));
        List<Pin> lines = new ArrayList<>(List.of(new Pin(root, options, PinType.META, List.of(), 0, dag, Times.ZERO),
                new Pin(dag, options.withReplication(-1, -1), PinType.CLUSTER_DAG, List.of(), 0, root, Times.ZERO)));
        Stream.of(shards).forEach(shard -> lines.add(new Pin(shard, options, PinType.SHARD, List.of(), 1, null, Times.ZERO)));
        return lines;
    }

    private void importAll(List<Pin> lines) {
        assertThat(get(peer.core.pinAll(lines))).allMatch(Optional::isEmpty);
    }

    private void importRoot(Cid root, PinOptions options, Cid... shards) {
        store(shards);
        importAll(lines(root, options, shards));
    }

    private List<Pin> pins(PinType type) {
        return get(Feeds.toList(peer.core.allocations(Set.of(type))));
    }

    private List<Cid> shards() {
        return pins(PinType.SHARD).stream().map(Pin::cid).toList();
    }

    private Cid add(long shardSize) {
        AddParams d = AddParams.DEFAULT;
        PinOptions options =
                new PinOptions(1, 1, "n", PinMode.RECURSIVE, shardSize, List.of(ClaimingPeer.SELF), Times.ZERO, null, null, null);
        byte[] content = new byte[4 << 18];
        new Random(1).nextBytes(content);
        try (Adder adder = peer.core.add(new AddParams(options, d.layout(), d.chunker(), d.hash(), d.format(), d.cidVersion(),
                d.rawLeaves(), d.wrap(), true, d.progress(), d.local(), d.noCopy(), d.noPin()), line -> {})) {
            get(adder.file("f"));
            get(adder.data(ByteBuffer.wrap(content)));
            get(adder.endFile());
            return get(adder.finish());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSharedShardGoesWithItsLastRoot(boolean wasImportedWithClaims) {
        peer.supportsClaims = wasImportedWithClaims;
        importRoot(ONE, SINGLE.withReplication(2, 2), SHARED, OF_ONE);
        importRoot(TWO, SINGLE, SHARED, OF_TWO);
        peer.supportsClaims = true;

        get(peer.core.unpin(TWO));
        assertThat(shards()).containsExactlyInAnyOrder(SHARED, OF_ONE);
        assertThat(peer.stored(SHARED).options().replicationMin()).isEqualTo(2);
        get(peer.core.unpin(ONE));
        assertThat(peer.state.count()).isZero();
        assertThat(ShardTask.list(peer.state, null, 1)).isEmpty();
    }

    @Test
    void aSharedShardOutlivesTheExpiryOfOneRoot() {
        peer.supportsClaims = false;
        importRoot(ONE, SINGLE, SHARED, OF_ONE);
        importRoot(TWO, SINGLE.withExpireAt(peer.now().plusSeconds(3600)), SHARED, OF_TWO);
        peer.supportsClaims = true;
        peer.restartAfter(Duration.ofHours(2));

        until("the expired root and its own parts have gone", () -> peer.state.count() == 4);
        assertThat(shards()).containsExactlyInAnyOrder(SHARED, OF_ONE);
        assertThat(peer.stored(SHARED).options().expireAt()).isEqualTo(Times.ZERO);
    }

    @Test
    void aRequestKeepsAnExpiredRootWithItsShards() {
        importRoot(ONE, SINGLE.withExpireAt(peer.now().plusSeconds(3600)), OF_ONE);
        String request = peer.request(ONE);
        peer.restartAfter(Duration.ofHours(2));

        until("the request has taken over", () -> peer.stored(ONE).options().name().equals("requested"));
        until("the shard has followed", () -> Times.isUnset(peer.stored(OF_ONE).options().expireAt()));
        assertThat(peer.stored(ONE).type()).isEqualTo(PinType.META);
        assertThat(peer.stored(OF_ONE).options().replicationMax()).isEqualTo(1);
        get(peer.requests().remove(request));
        until("all has gone", () -> peer.state.count() == 0);
    }

    @Test
    void aRequestedShardOutlivesItsRoot() {
        importRoot(ONE, SINGLE, OF_ONE);
        peer.request(OF_ONE);
        get(peer.core.unpin(ONE));
        assertThat(peer.stored(OF_ONE).type()).isEqualTo(PinType.DATA);
    }

    @Test
    void noShardGoesWhileAnotherRootsClusterDagIsUnreadable() {
        importRoot(ONE, SINGLE, SHARED, OF_ONE);
        importAll(lines(TWO, SINGLE, SHARED, OF_TWO));

        get(peer.core.unpin(ONE));
        assertThat(shards()).hasSize(3);
        store(SHARED, OF_TWO);
        peer.restartAfter(Duration.ZERO);
        until("the first root's own parts have gone", () -> peer.state.count() == 4);
        assertThat(shards()).containsExactlyInAnyOrder(SHARED, OF_TWO);
    }

    @Test
    void aRootWithAnUnreadableClusterDagCanBeUnpinned() {
        importAll(lines(ONE, SINGLE, OF_ONE));
        get(peer.core.unpin(ONE));
        assertThat(peer.state.get(ONE)).isEmpty();
        assertThat(shards()).containsExactly(OF_ONE);
        store(OF_ONE);
        peer.restartAfter(Duration.ZERO);
        until("its parts have gone", () -> peer.state.count() == 0);
    }

    @Test
    void anUploadIsUnpinnedWhateverIsUnreadable() {
        importAll(lines(TWO, SINGLE, OF_TWO));
        get(peer.core.unpin(add(600_000)));
        assertThat(peer.state.count()).isEqualTo(3);
    }

    @Test
    void aShardTakesNoExpiryOfItsOwn() {
        importRoot(TWO, SINGLE, SHARED, OF_TWO);
        PinPatch expiry = new PinPatch(null, 0, 0, null, Instant.parse("2200-01-01T00:00:00Z"), Map.of(), null);
        assertThatThrownBy(() -> get(peer.core.patch(SHARED, expiry, List.of()))).hasMessageContaining("expected the content's root CID");
    }

    @Test
    void anInnerNodeMayBeImportedAfterItsRoot() {
        Cid inner = store(SHARED);
        store(inner);
        importAll(lines(ONE, SINGLE, inner).subList(0, 2));
        importRoot(TWO, SINGLE, SHARED, OF_TWO);
        get(peer.core.patch(ONE, new PinPatch("linked", 0, 0, null, null, Map.of(), null), List.of()));
        importAll(lines(ONE, SINGLE, SHARED).subList(1, 2));

        get(peer.core.unpin(TWO));
        assertThat(shards()).containsExactly(SHARED);
        get(peer.core.unpin(ONE));
        assertThat(peer.state.count()).isZero();
    }

    @Test
    void theLeaderFinishesAnUnpinAfterACrash() {
        Cid root = add(600_000);
        AtomicInteger released = new AtomicInteger();
        peer.fails = change -> change instanceof ClaimChange.ReleasePart && released.incrementAndGet() > 1;
        get(peer.core.unpin(root));
        assertThat(shards()).isNotEmpty();
        peer.restartAfter(Duration.ZERO);
        until("the parts have gone", () -> peer.state.count() == 0);
    }

    @Test
    void anUploadThatFailsAtItsRootLeavesNoPinAndNoTrash() {
        peer.fails = change -> change instanceof ClaimChange.CompleteUpload;
        assertThatThrownBy(() -> add(600_000)).hasMessage("killed");
        until("its parts have gone", () -> peer.state.count() == 0);
        assertThat(new TrashScan(Instant.EPOCH).next(peer.state, 10)).isEmpty();
    }

    @Test
    void shardsOfACompleteUploadAreNotAbandoned() {
        peer.fails = change -> change instanceof ClaimChange.UpdatePart;
        add(600_000);
        List<Cid> shards = shards();
        assertThat(pins(PinType.SHARD)).isNotEmpty().allMatch(pin -> pin.options().metadata().containsKey(ShardSet.UPLOAD_MARK));
        shards.forEach(shard -> get(ClaimLog.unpin(peer, shard, peer.now())));
        peer.restartAfter(Duration.ofDays(8));
        until("they are permanent", () -> pins(PinType.SHARD).stream().allMatch(pin -> Times.isUnset(pin.options().expireAt())));
        assertThat(shards()).isEqualTo(shards);
    }

    @Test
    void aPlainPinThatHasNotSeenTheRootIsRefused() {
        Pin plain = Pin.of(ONE, SINGLE.withMode(PinMode.DIRECT));
        Runnable rootComesFirst = () -> lines(ONE, SINGLE, OF_ONE).forEach(line -> get(ClaimLog.pin(peer, line)));
        store(OF_ONE);
        peer.interloper = rootComesFirst;
        assertThatThrownBy(() -> get(peer.core.pin(plain))).hasMessageContaining("different tracking method");
        assertThat(peer.stored(ONE).type()).isEqualTo(PinType.META);
        get(peer.core.unpin(ONE));

        peer.interloper = rootComesFirst;
        assertThat(get(peer.core.pinAll(List.of(plain))).get(0).orElseThrow()).hasMessageContaining("different tracking method");
        assertThat(shards()).containsExactly(OF_ONE);
    }

    @Test
    void anUploadThatHasNotSeenThePlainPinIsRefused() {
        peer.fails = change -> {
            if (change instanceof ClaimChange.CompleteUpload complete) {
                get(ClaimLog.pin(peer, Pin.of(complete.root().cid(), SINGLE)));
            }
            return false;
        };
        assertThatThrownBy(() -> add(600_000)).hasMessageContaining("different tracking method");
        until("its parts have gone", () -> peer.state.count() == 1);
        assertThat(pins(PinType.DATA)).hasSize(1);
    }

    @Test
    void aRepeatedAddReplacesTheFormerShards() {
        Cid root = add(600_000);
        List<Cid> former = shards();
        add(2_000_000);
        assertThat(pins(PinType.SHARD)).singleElement().satisfies(pin -> assertThat(pin.options().metadata()).isNull());
        assertThat(former).isNotEmpty()
                .allSatisfy(shard -> assertThat(Trash.find(peer.state, shard).orElseThrow().replacedBy()).isEqualTo(root));
    }

    @Test
    void aRootComesBackWithItsShardsEvenIfItsClusterDagIsGone() {
        Cid root = add(600_000);
        List<Pin> before = get(Feeds.toList(peer.core.allocations(EnumSet.allOf(PinType.class))));
        get(peer.core.unpin(root));
        peer.replaceDaemon();
        assertThat(get(Feeds.toList(peer.trash().list(Instant.EPOCH)))).extracting(removed -> removed.pin().cid()).containsExactly(root);

        get(peer.trash().restore(root));
        assertThat(get(Feeds.toList(peer.core.allocations(EnumSet.allOf(PinType.class))))).isEqualTo(before);
        get(peer.core.unpin(root));
        assertThat(peer.state.count()).isZero();
    }

    @Test
    void aRootThatIsUnpinnedRightAfterItsUploadReturnsWithItsShards() {
        peer.fails = change -> change instanceof ClaimChange.UpdatePart;
        Cid root = add(600_000);
        List<Cid> shards = shards();
        get(peer.core.unpin(root));
        peer.restartAfter(Duration.ZERO);
        until("its parts have gone", () -> peer.state.count() == 0);

        get(peer.trash().restore(root));
        assertThat(shards()).isNotEmpty().isEqualTo(shards);
        assertThat(pins(PinType.SHARD)).allMatch(pin -> Times.isUnset(pin.options().expireAt()));
    }

    @Test
    void shardsFollowAPatchOfTheirRoot() {
        importRoot(ONE, SINGLE.withReplication(-1, -1), OF_ONE);
        get(peer.core.patch(ONE, new PinPatch(null, 1, 1, null, null, Map.of(), null), List.of()));
        assertThat(peer.stored(OF_ONE).allocations()).hasSize(1);
        for (PeerId to : List.of(ClaimingPeer.OTHER, ClaimingPeer.THIRD)) {
            get(peer.core.patch(ONE, new PinPatch(null, 0, 0, null, null, Map.of(PlaceRule.KEY, "peer:" + to), null), List.of()));
            assertThat(peer.stored(OF_ONE).allocations()).containsExactly(to);
        }
    }
}
