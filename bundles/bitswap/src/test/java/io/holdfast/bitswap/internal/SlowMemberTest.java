package io.holdfast.bitswap.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.testkit.exchange.MapBlocks;
import io.holdfast.testkit.host.FakeNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The member that is asked first has a daemon that hangs. */
@Tag("slow")
class SlowMemberTest {
    /** Less than the gateway's timeout, and than the time after which a silent member is given up. */
    private static final int BOUND_SECONDS = 25;

    private final FakeNetwork network = new FakeNetwork();
    private final ExchangeOver here = ExchangeOver.on(network);
    private final ExchangeOver slow = ExchangeOver.on(network);
    private final ExchangeOver other = ExchangeOver.on(network);
    private final MapBlocks content = new MapBlocks();
    private final Cid cid = content.put(1, 1000);
    private final CompletableFuture<Void> daemonAnswers = new CompletableFuture<>();
    private final MapBlocks got = new MapBlocks();

    @BeforeEach
    void connect() {
        for (ExchangeOver member : List.of(slow, other)) {
            here.add(member.host().id());
            member.add(here.host().id());
            here.host().peerStore().add(member.host().id(), member.host().addresses(), Duration.ofHours(1));
        }
        slow.source(0, wanted -> daemonAnswers.thenCompose(none -> content.find(wanted)));
    }

    @AfterEach
    void stop() {
        List.of(here, slow, other).forEach(ExchangeOver::close);
    }

    @Test
    void anotherMemberGivesTheBlock() throws Exception {
        other.source(0, content::find);
        try (BlockSession session = here.exchange().open(List.of(slow.host().id()), got)) {
            session.fetch(cid).toCompletableFuture().get(BOUND_SECONDS, TimeUnit.SECONDS);
        }
        assertThat(got.received).containsExactly(cid);
    }

    @Test
    void itIsStillAwaitedIfNoOtherMemberHasTheBlock() throws Exception {
        MapBlocks nothing = new MapBlocks();
        other.source(0, nothing::find);
        try (BlockSession session = here.exchange().open(List.of(slow.host().id()), got)) {
            CompletableFuture<Void> fetch = session.fetch(cid).toCompletableFuture();
            until("the other member is asked", () -> !nothing.asked.isEmpty());
            daemonAnswers.complete(null);
            fetch.get(BOUND_SECONDS, TimeUnit.SECONDS);
        }
        assertThat(got.received).containsExactly(cid);
    }
}
