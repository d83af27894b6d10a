package io.holdfast.bitswap.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.testkit.exchange.MapBlocks;
import io.holdfast.testkit.host.FakeNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The only member that has the content is away for a moment. */
class ReturningMemberTest {
    private static final int BEFORE = 20;

    private final FakeNetwork network = new FakeNetwork();

    @Test
    void aSessionGoesOnWhenItIsBack() {
        ExchangeOver here = ExchangeOver.on(network);
        ExchangeOver there = ExchangeOver.on(network);
        here.add(there.host().id());
        there.add(here.host().id());
        here.host().peerStore().add(there.host().id(), there.host().addresses(), Duration.ofHours(1));
        there.host().peerStore().add(here.host().id(), here.host().addresses(), Duration.ofHours(1));
        MapBlocks content = new MapBlocks();
        List<Cid> all = IntStream.range(0, 100).mapToObj(i -> content.put(i, 1000)).toList();
        Queue<Runnable> held = new ConcurrentLinkedQueue<>();
        // after some blocks nothing is read any more, until it is back
        boolean[] isBack = {false};
        there.source(0, cid -> {
            synchronized (isBack) {
                if (isBack[0] || content.asked.size() < BEFORE) {
                    return content.find(cid);
                }
                CompletableFuture<Optional<ByteBuffer>> read = new CompletableFuture<>();
                held.add(() -> content.find(cid).thenAccept(read::complete));
                return read;
            }
        });
        MapBlocks got = new MapBlocks();
        try (BlockSession session = here.exchange().open(List.of(), got)) {
            List<CompletableFuture<Void>> fetches = all.stream().map(cid -> session.fetch(cid).toCompletableFuture()).toList();
            until("some have come", () -> got.received.size() == BEFORE && !held.isEmpty());
            network.part(peer -> peer.equals(here.host().id()) ? 1 : 2);
            until("it is away", () -> here.host().connections().isEmpty());
            synchronized (isBack) {
                isBack[0] = true;
            }
            held.forEach(Runnable::run);
            network.heal();
            CompletableFuture.allOf(fetches.toArray(CompletableFuture[]::new)).orTimeout(60, TimeUnit.SECONDS).join();
        } finally {
            here.close();
            there.close();
        }
        assertThat(got.received).containsExactlyInAnyOrderElementsOf(all);
    }
}
