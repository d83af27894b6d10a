package io.holdfast.bitswap.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bitswap.internal.message.Message;
import io.holdfast.bitswap.internal.message.Message.Block;
import io.holdfast.bitswap.internal.message.Message.Kind;
import io.holdfast.bitswap.internal.message.Message.Presence;
import io.holdfast.bitswap.internal.message.Message.Want;
import io.holdfast.bitswap.internal.message.MessageEncoder;
import io.holdfast.bitswap.internal.transport.ByteBudget;
import io.holdfast.bitswap.internal.transport.EventLoop;
import io.holdfast.bitswap.internal.transport.Members;
import io.holdfast.bitswap.internal.transport.MessageReceiver;
import io.holdfast.bitswap.internal.transport.MessageSender;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.host.Connection.Direction;
import io.holdfast.spi.host.Stream;
import io.holdfast.testkit.exchange.MapBlocks;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member gets that asks as Go's peers do: it sends what it wants, and waits. */
class AnswersTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Listens, and says nothing by itself. */
    private static final class Asking implements Members, MessageReceiver.Listener {
        private final List<Message> answers = new CopyOnWriteArrayList<>();

        @Override
        public CompletionStage<List<PeerId>> others() {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletionStage<Boolean> isTrusted(PeerId peer) {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public void heard(PeerId from) {
            // the answers tell
        }

        @Override
        public CompletionStage<Void> received(PeerId from, Message message) {
            answers.add(message);
            return CompletableFuture.completedFuture(null);
        }

        List<Cid> blocks() {
            return answers.stream().flatMap(m -> m.blocks().stream()).map(Block::cid).toList();
        }

        List<Presence> presences() {
            return answers.stream().flatMap(m -> m.presences().stream()).toList();
        }
    }

    private final FakeNetwork network = new FakeNetwork();
    private final FakeHost there = network.host(TestNode.generate(null, null));
    private final MapBlocks blocks = new MapBlocks();
    private final Cid missing = new MapBlocks().put(99, 10);
    private final Asking asking = new Asking();
    private ExchangeOver here;
    private Stream stream;

    @BeforeEach
    void meet() {
        FakeHost host = network.host(TestNode.generate(null, null));
        here = new ExchangeOver(host, (protocol, handler) -> host.handle(List.of(protocol), handler), host::stop);
        here.source(0, blocks);
        here.add(there.id());
        there.handle(List.of(MessageSender.PROTOCOL), new MessageReceiver(new EventLoop("there"), asking, new ByteBudget(), asking));
        there.peerStore().add(host.id(), host.addresses(), LIMIT);
        stream = there.open(host.id(), List.of(MessageSender.PROTOCOL), LIMIT).toCompletableFuture().join();
    }

    @AfterEach
    void stop() {
        here.close();
        there.stop();
    }

    private void say(boolean isFull, Want... wants) {
        stream.write(MessageEncoder.encode(new Message(List.of(wants), isFull, List.of(), List.of()))).toCompletableFuture().join();
    }

    private static Want block(Cid cid, int priority) {
        return new Want(cid, priority, Kind.BLOCK, true);
    }

    /** All that was asked for before is answered when this is. */
    private void answersAll() {
        Cid last = blocks.put(1000 + asking.answers.size(), 10);
        say(false, block(last, Integer.MIN_VALUE));
        until("the last one is answered", () -> asking.blocks().contains(last));
    }

    @Test
    void whatIsNotHereIsSentWhenItComes() {
        say(false, block(missing, 1));
        until("it is denied", () -> asking.presences().contains(new Presence(missing, false)));
        assertThat(blocks.put(99, 10)).isEqualTo(missing);
        here.exchange().arrived(missing);
        until("it is sent", () -> asking.blocks().contains(missing));
        here.exchange().arrived(missing);
        answersAll();
        assertThat(asking.blocks()).as("once").containsOnlyOnce(missing);
    }

    @Test
    void whatIsNoLongerWantedIsNotSent() {
        Cid other = new MapBlocks().put(98, 10);
        say(false, block(missing, 1), block(other, 1));
        until("both are denied", () -> asking.presences().size() == 2);
        say(false, new Want(missing, 0, Kind.CANCEL, false));
        answersAll();
        say(true);
        answersAll();
        blocks.put(99, 10);
        blocks.put(98, 10);
        here.exchange().arrived(missing);
        here.exchange().arrived(other);
        answersAll();
        assertThat(asking.blocks()).doesNotContain(missing, other);
    }

    @Test
    void whatIsMoreUrgentIsAnsweredFirst() {
        Cid low = blocks.put(1, 2000);
        Cid high = blocks.put(2, 2000);
        Cid middle = blocks.put(3, 2000);
        say(false, block(low, 1), block(high, Integer.MAX_VALUE), block(middle, 7));
        until("all are answered", () -> asking.blocks().size() == 3);
        assertThat(asking.blocks()).containsExactly(high, middle, low);
    }

    @Test
    void whoAsksWhetherABlockIsHereGetsASmallOneAtOnce() {
        Cid small = blocks.put(1, 1024);
        Cid large = blocks.put(2, 1025);
        say(false, new Want(small, 1, Kind.PRESENCE, true), new Want(large, 1, Kind.PRESENCE, true),
                new Want(missing, 1, Kind.PRESENCE, false));
        answersAll();
        assertThat(asking.blocks()).contains(small).doesNotContain(large);
        assertThat(asking.presences()).containsExactly(new Presence(large, true));
    }

    @Test
    void whatIsAskedForTwiceIsSentOnce() {
        Cid cid = blocks.put(1, 2000);
        say(false, block(cid, 1), block(cid, 2), new Want(cid, 1, Kind.PRESENCE, true), block(cid, 1));
        answersAll();
        assertThat(asking.blocks()).containsOnlyOnce(cid);
    }

    @Test
    void aStreamThatHasEndedIsOpenedAgain() {
        answersAll();
        stream.connection().streams().stream().filter(s -> s.direction() == Direction.INBOUND).forEach(s -> s.reset(Stream.NO_ERROR));
        answersAll();
        answersAll();
    }

    @Test
    void nothingIsSaidWhileTheDaemonIsAway() {
        here.source(1, cid -> CompletableFuture.failedFuture(new ClusterException.NotReady("IPFS is away", LIMIT)));
        say(false, block(missing, 1));
        answersAll();
        assertThat(asking.presences()).isEmpty();
    }

    @Test
    void whoSendsNonsenseIsCutOff() {
        stream.write(ByteBuffer.wrap(new byte[] {2, 0x0a, 0x7f})).toCompletableFuture().join();
        assertThat(stream.read(1)).failsWithin(Duration.ofMinutes(1));
        stream = there.open(here.host().id(), List.of(MessageSender.PROTOCOL), LIMIT).toCompletableFuture().join();
        answersAll();
    }

    @Test
    void aRemovedMemberDoesNotGetTheBlockThatItWaitedFor() {
        say(false, block(missing, 1));
        until("it is denied", () -> asking.presences().contains(new Presence(missing, false)));
        here.consensus.rmPeer(there.id());
        blocks.put(99, 10);
        here.exchange().arrived(missing);
        stream.write(MessageEncoder.encode(Message.ofWants(List.of(block(missing, 1)))));
        until("its stream is reset", () -> stream.closed().toCompletableFuture().isDone());

        here.add(there.id());
        stream = there.open(here.host().id(), List.of(MessageSender.PROTOCOL), LIMIT).toCompletableFuture().join();
        answersAll();
        assertThat(asking.blocks()).doesNotContain(missing);
    }
}
