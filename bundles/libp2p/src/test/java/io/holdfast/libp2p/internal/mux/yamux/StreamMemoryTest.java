package io.holdfast.libp2p.internal.mux.yamux;

import static io.holdfast.libp2p.internal.mux.yamux.Streams.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.libp2p.internal.mux.LimitedMemory;
import io.holdfast.libp2p.internal.mux.MemoryBudget;
import io.holdfast.libp2p.internal.mux.MuxedStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What streams cost of the memory that a node has for them. */
@Tag("slow")
class StreamMemoryTest {
    private static final int MIB = 1 << 20;

    private final LimitedMemory memory = new LimitedMemory("the server's memory", 64 * MIB, MemoryBudget.UNLIMITED);
    private final EmbeddedPair pair = new EmbeddedPair(config(MemoryBudget.UNLIMITED), config(memory), new Random(1));

    private static YamuxConfig config(MemoryBudget memory) {
        return new YamuxConfig(3000, 3000, 16 * MIB, Duration.ofSeconds(30), Duration.ofSeconds(10), memory);
    }

    @AfterEach
    void everythingIsGivenBack() {
        pair.close();
        assertThat(memory.used()).isZero();
    }

    private MuxedStream open(int bytes) throws Exception {
        MuxedStream here = pair.client().open();
        here.write(ByteBuffer.allocate(bytes));
        pair.settle();
        return here;
    }

    private CompletableFuture<byte[]> echo(MuxedStream here, MuxedStream there) {
        there.read(100).thenCompose(there::write).thenCompose(v -> there.closeWrite());
        CompletableFuture<byte[]> answer = Streams.readAll(here, 100);
        pair.settle();
        return answer;
    }

    @Test
    void fiftyCallsOfFiftyPeersAtTheSameTime() throws Exception {
        for (int i = 0; i < 2500; i++) {
            open(1000);
        }
        assertThat(pair.acceptedByServer()).hasSize(2500);
        assertThat(memory.used()).isEqualTo(2500L * ReceiveWindow.STREAM);
    }

    @Test
    void whatWaitsIsPaidForUntilAllOfItIsRead() throws Exception {
        open(Frame.INITIAL_WINDOW);
        assertThat(memory.used()).isEqualTo(Frame.INITIAL_WINDOW);
        MuxedStream there = pair.accepted();
        for (int left = Frame.INITIAL_WINDOW; left > 0;) {
            assertThat(memory.used()).isEqualTo(left > ReceiveWindow.STREAM ? Frame.INITIAL_WINDOW : ReceiveWindow.STREAM);
            left -= pair.await(there.read(10_000)).remaining();
        }
        assertThat(memory.used()).isEqualTo(ReceiveWindow.STREAM);
    }

    @Test
    void beyondTheLimitAStreamIsResetAndSmallCallsGoOn() throws Exception {
        for (int i = 0; i < 250; i++) {
            open(Frame.INITIAL_WINDOW);
        }
        assertThat(memory.used()).isBetween(55L * MIB, 56L * MIB);
        pair.acceptedByServer().clear();
        MuxedStream last = open(1);
        MuxedStream there = pair.accepted();
        last.write(ByteBuffer.allocate(Frame.INITIAL_WINDOW - 1));
        pair.settle();
        assertThatThrownBy(() -> pair.await(last.read(1)))
                .hasMessageEndingWith(" was reset by the peer, a limit on streams or memory is reached, code 0x1002");
        assertThatThrownBy(() -> pair.await(there.read(1))).hasMessageContaining("no memory for ")
                .hasMessageContaining("the server's memory: ")
                .hasMessageEndingWith(" of 67108864 bytes are used");
        MuxedStream small = pair.client().open();
        small.write(text("question"));
        assertThat(pair.await(echo(small, pair.accepted()))).asString().isEqualTo("question");
    }

    @Test
    void aTransferUnderWayOutlivesMemoryThatRunsOut() throws Exception {
        MuxedStream here = pair.client().open();
        CompletableFuture<Void> writing = here.write(ByteBuffer.allocate(4 * MIB)).toCompletableFuture();
        MuxedStream there = pair.accepted();
        for (int i = 0; i < 250; i++) {
            open(Frame.INITIAL_WINDOW);
        }
        assertThat(memory.isShort()).isTrue();
        for (int left = 4 * MIB; left > 0;) {
            left -= pair.await(there.read(10_000)).remaining();
        }
        assertThat(writing).isCompleted();
    }

    @Test
    void windowsShrinkWhenMemoryIsShortAndGrowAgain() {
        ReceiveWindow window = new ReceiveWindow(memory, 16 * MIB, 0);
        assertThat(memory.reserve(ReceiveWindow.STREAM, MemoryBudget.Purpose.STREAM)).isTrue();
        use(window, 4);
        assertThat(window.size()).isEqualTo(4 * MIB);
        assertThat(memory.reserve(40 * MIB, MemoryBudget.Purpose.RECEIVED)).isTrue();
        use(window, 10);
        assertThat(window.size()).isEqualTo(64 << 10);
        assertThat(memory.used()).isEqualTo(40 * MIB + window.size());
        memory.release(40 * MIB);
        use(window, 6);
        assertThat(window.size()).isEqualTo(4 * MIB);
        window.close();
    }

    /** Takes what the peer may send, and tells it, so often. */
    private static void use(ReceiveWindow window, int times) {
        for (int told = 0; told < times;) {
            int most = window.size() / 2;
            assertThat(window.allows(1)).isTrue();
            window.received(window.allows(most) ? most : 1);
            if (window.isDue(0)) {
                window.grant(0, 0, 1000);
                told++;
            }
        }
    }
}
