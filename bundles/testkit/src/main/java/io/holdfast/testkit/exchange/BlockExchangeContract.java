package io.holdfast.testkit.exchange;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockSession;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What every {@link BlockExchange} must do, between three peers. */
@NullMarked
public abstract class BlockExchangeContract {
    protected static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<ExchangePeer> peers = new ArrayList<>();
    private final List<MapBlocks> blocks = new ArrayList<>();

    /** A peer with a new identity, alone. */
    protected abstract ExchangePeer start();

    @BeforeEach
    void startThree() {
        for (int i = 0; i < 3; i++) {
            ExchangePeer peer = start();
            MapBlocks here = new MapBlocks();
            peer.source(0, here);
            peers.add(peer);
            blocks.add(here);
        }
        peers.forEach(a -> peers.stream().filter(b -> a != b).forEach(b -> meet(a, b)));
    }

    @AfterEach
    void stopAll() {
        peers.forEach(ExchangePeer::close);
    }

    protected static void meet(ExchangePeer a, ExchangePeer b) {
        a.host().peerStore().add(b.host().id(), b.host().addresses(), LIMIT);
        a.add(b.host().id());
    }

    protected static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private PeerId id(int peer) {
        return peers.get(peer).host().id();
    }

    private BlockSession open(int... first) {
        return peers.get(0).exchange().open(IntStream.of(first).mapToObj(this::id).toList(), blocks.get(0));
    }

    private static void fails(CompletionStage<Void> fetch, String text) {
        assertThatThrownBy(() -> get(fetch)).hasCauseInstanceOf(ClusterException.NotFound.class).hasMessageContaining(text);
    }

    @Test
    void getsABlockFromWhoHasIt() {
        Cid cid = blocks.get(2).put(1, 300_000);
        try (BlockSession session = open()) {
            get(session.fetch(cid));
        }
        assertThat(get(blocks.get(0).find(cid))).isEqualTo(get(blocks.get(2).find(cid)));
    }

    @Test
    void asksTheFirstOnesFirstAndThenWhoeverHadTheLast() {
        List<Cid> all = IntStream.range(0, 20).mapToObj(i -> blocks.get(2).put(i, 1000)).toList();
        try (BlockSession session = open(2)) {
            all.forEach(cid -> get(session.fetch(cid)));
        }
        assertThat(blocks.get(1).asked).isEmpty();
    }

    @Test
    void asksOnceWhoLacksABlock() {
        List<Cid> all = IntStream.range(0, 20).mapToObj(i -> blocks.get(2).put(i, 1000)).toList();
        try (BlockSession session = open(1)) {
            all.forEach(cid -> get(session.fetch(cid)));
        }
        assertThat(blocks.get(1).asked).as("after the first denial the other one is asked first").containsExactly(all.get(0));
        assertThat(blocks.get(0).received).containsExactlyElementsOf(all);
    }

    @Test
    void getsManyBlocksFromSeveralMembersEachOnce() {
        List<Cid> all = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            all.add(blocks.get(1).put(i, 10_000));
            blocks.get(2).put(i, 10_000);
        }
        try (BlockSession session = open()) {
            get(CompletableFuture
                    .allOf(all.stream().map(cid -> session.fetch(cid).toCompletableFuture()).toArray(CompletableFuture[]::new)));
        }
        assertThat(blocks.get(0).received).containsExactlyInAnyOrderElementsOf(all);
        assertThat(blocks.get(1).asked).hasSizeBetween(1, 999);
        assertThat(blocks.get(2).asked).hasSizeBetween(1, 999);
    }

    @Test
    void severalThatWantTheSameBlockAllGetIt() {
        Cid cid = blocks.get(1).put(1, 1_000_000);
        Cid dagPb = cid.withCodec(Cid.DAG_PB);
        MapBlocks other = new MapBlocks();
        try (BlockSession one = open(); BlockSession two = peers.get(0).exchange().open(List.of(), other)) {
            CompletionStage<Void> first = one.fetch(cid);
            get(two.fetch(dagPb));
            get(first);
        }
        assertThat(blocks.get(0).received).containsExactly(cid);
        assertThat(other.received).containsExactly(dagPb);
    }

    @Test
    void saysThatNobodyHasABlock() {
        Cid cid = new MapBlocks().put(1, 10);
        try (BlockSession session = open(1)) {
            fails(session.fetch(cid), "no member has this content: add it, or use kubo");
        }
        assertThat(blocks.get(1).asked).containsExactly(cid);
        assertThat(blocks.get(2).asked).containsExactly(cid);
    }

    @Test
    void saysWhoDidNotAnswer() {
        peers.get(2).close();
        try (BlockSession session = open(2)) {
            fails(session.fetch(new MapBlocks().put(1, 10)), "no answer from [" + id(2) + "]");
        }
    }

    @Test
    void saysWhatAPeerAloneCanDo() {
        ExchangePeer alone = start();
        peers.add(alone);
        try (BlockSession session = alone.exchange().open(List.of(id(1)), new MapBlocks())) {
            fails(session.fetch(blocks.get(1).put(1, 10)), "no member has this content: add it, or use kubo");
        }
        assertThat(blocks.get(1).asked).isEmpty();
    }

    @Test
    void givesNothingToStrangers() {
        ExchangePeer stranger = start();
        peers.add(stranger);
        meet(stranger, peers.get(1));
        Cid cid = blocks.get(1).put(1, 10);
        try (BlockSession session = stranger.exchange().open(List.of(), new MapBlocks())) {
            fails(session.fetch(cid), "no answer from [" + id(1) + "]");
        }
        assertThat(blocks.get(1).asked).isEmpty();
    }

    @Test
    @Tag("slow")
    void goesOnWithAnotherMemberWhenOneStops() {
        List<Cid> all = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            all.add(blocks.get(1).put(i, 100_000));
            blocks.get(2).put(i, 100_000);
        }
        try (BlockSession session = open()) {
            List<CompletableFuture<Void>> fetches = all.stream().map(cid -> session.fetch(cid).toCompletableFuture()).toList();
            until("some have come", () -> blocks.get(0).received.size() > 10);
            peers.get(2).close();
            get(CompletableFuture.allOf(fetches.toArray(CompletableFuture[]::new)));
        }
        assertThat(blocks.get(0).received).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void asksTheNextSourceWhenTheFirstFails() {
        peers.get(1).source(1, cid -> CompletableFuture.failedFuture(new ClusterException.Refused("damaged")));
        Cid cid = blocks.get(1).put(1, 10);
        try (BlockSession session = open(1)) {
            get(session.fetch(cid));
            fails(session.fetch(new MapBlocks().put(2, 10)), "no member has this content");
        }
    }

    @Test
    @Tag("slow")
    void aSlowReceiverSlowsDownTheSenders() {
        int size = 1 << 20;
        List<Cid> all = IntStream.range(0, 40).mapToObj(i -> blocks.get(1).put(i, size)).toList();
        ConcurrentLinkedQueue<CompletableFuture<Void>> held = new ConcurrentLinkedQueue<>();
        AtomicInteger most = new AtomicInteger();
        try (BlockSession session = peers.get(0).exchange().open(List.of(id(1)), (cid, block) -> {
            CompletableFuture<Void> taken = new CompletableFuture<>();
            held.add(taken);
            most.accumulateAndGet(held.size(), Math::max);
            return taken;
        })) {
            List<CompletableFuture<Void>> fetches = all.stream().map(cid -> session.fetch(cid).toCompletableFuture()).toList();
            until("all have come", LIMIT, () -> {
                CompletableFuture<Void> oldest = held.poll();
                if (oldest != null) {
                    oldest.complete(null);
                }
                return fetches.stream().allMatch(CompletableFuture::isDone);
            });
        }
        assertThat(most.get()).as("blocks in memory at a time").isLessThanOrEqualTo(maxInFlight() / size);
    }

    /** Bytes that may come from one peer before they are taken. */
    protected abstract int maxInFlight();

    @Test
    void closingASessionEndsWhatIsUnderWay() {
        peers.get(1).source(1, cid -> new CompletableFuture<>());
        peers.get(2).source(1, cid -> new CompletableFuture<>());
        BlockSession session = open();
        CompletionStage<Void> fetch = session.fetch(blocks.get(1).put(1, 10));
        session.close();
        session.close();
        assertThat(fetch).failsWithin(LIMIT);
        assertThat(session.fetch(blocks.get(1).put(2, 10))).failsWithin(LIMIT);
    }

    @Test
    void failsWhatIsUnderWayWhenItStops() {
        peers.get(1).source(1, cid -> new CompletableFuture<>());
        BlockSession session = open(1);
        CompletionStage<Void> fetch = session.fetch(blocks.get(1).put(1, 10));
        peers.get(0).close();
        assertThat(fetch).failsWithin(LIMIT);
        assertThat(session.fetch(blocks.get(1).put(2, 10))).failsWithin(LIMIT);
    }

    @Test
    void takesTheLargestBlocksAndTheEmptyOne() {
        try (BlockSession session = open()) {
            get(session.fetch(blocks.get(1).put(1, 2 << 20)));
            get(session.fetch(blocks.get(1).put(1, 0)));
            fails(session.fetch(blocks.get(1).put(1, (2 << 20) + 1)), "no member has this content");
        }
    }

    @Test
    void refusesWhatCannotBeCheckedAndAsksNobodyForWhatIsInTheCid() {
        byte[] data = {1, 2, 3};
        Cid inline = Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, data));
        try (BlockSession session = open()) {
            get(session.fetch(inline));
            assertThatThrownBy(() -> get(session.fetch(Cid.v1(Cid.RAW, Multihash.of("x11", new byte[32])))))
                    .hasCauseInstanceOf(ClusterException.Refused.class).hasMessageContaining("x11");
        }
        assertThat(get(blocks.get(0).find(inline))).contains(ByteBuffer.wrap(data));
        assertThat(blocks.get(1).asked).isEmpty();
    }
}
