package io.holdfast.http.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.api.Api;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.host.Stream;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unix sockets, streams of the cluster's network, and Apis that serve a path of a listener. */
class OtherWaysInTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final byte[] REQUEST = "GET /x HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final TestParts parts = new TestParts();
    private final FakeNetwork network = new FakeNetwork();
    private final FakeHost server = network.host(TestNode.generate(null, null));
    private final FakeHost client = network.host(TestNode.generate(null, null));
    private Path socket;
    private HttpFront front;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        socket = folder.resolve("rest.sock");
        // what a process leaves that was killed
        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket)).close();
        parts.part(Api.class, "rest").set((request, response) -> {
            try {
                response.getOutputStream().print("here is " + request.getRequestURI());
                return CompletableFuture.completedFuture(null);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
        FrontSettings settings =
                new FrontSettings(List.of(Address.parse("rest", "test", "/unix" + socket)), Duration.ZERO, LIMIT, LIMIT, 4096);
        front = TestFront.open(parts, settings, why -> {});
        front.start();
        for (long end = System.nanoTime() + LIMIT.toNanos(); front.listeners().isEmpty(); Thread.onSpinWait()) {
            assertThat(System.nanoTime()).isLessThan(end);
        }
    }

    @AfterEach
    void stop() {
        client.stop();
        server.stop();
        front.stop();
    }

    @Test
    void aUnixSocketIsAListenerLikeOthers() throws Exception {
        assertThat(front.listeners()).extracting(l -> l.address()).containsExactly("unix:" + socket);
        try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            client.write(ByteBuffer.wrap(REQUEST));
            String answer = new String(Channels.newInputStream(client).readAllBytes(), StandardCharsets.UTF_8);
            assertThat(answer).startsWith("HTTP/1.1 200").endsWith("here is /x");
        }
    }

    /** A stream of another peer to the REST API. */
    private Stream stream() throws Exception {
        return stream(front::accept);
    }

    private Stream stream(ProtocolHandler handler) throws Exception {
        server.handle(List.of("/libp2p-http"), handler);
        client.connect(server.id(), server.addresses(), LIMIT).toCompletableFuture().get();
        return client.open(server.id(), List.of("/libp2p-http"), LIMIT).toCompletableFuture().get();
    }

    @Test
    void aStreamOfAnotherPeerIsAConnection() throws Exception {
        Stream stream = stream();
        stream.write(ByteBuffer.wrap(REQUEST)).toCompletableFuture().get();
        StringBuilder answer = new StringBuilder();
        for (ByteBuffer part = read(stream); part.hasRemaining(); part = read(stream)) {
            answer.append(StandardCharsets.UTF_8.decode(part));
        }
        assertThat(answer.toString()).startsWith("HTTP/1.1 200").endsWith("here is /x");
    }

    @Test
    void aStreamIsNotCutWhenItsLastAnswerIsGiven() throws Exception {
        parts.part(Api.class, "rest").set((request, response) -> {
            try {
                response.getOutputStream().write(request.getInputStream().readAllBytes());
                return CompletableFuture.completedFuture(null);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        });
        CompletableFuture<CompletionStage<Void>> connection = new CompletableFuture<>();
        Stream stream = stream(s -> {
            CompletionStage<Void> ended = front.accept(s);
            connection.complete(ended);
            return ended;
        });
        String request = "POST /x HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 4\r\n\r\nbody";
        stream.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII))).toCompletableFuture().get();
        assertThat(connection.get().toCompletableFuture()).succeedsWithin(LIMIT);
    }

    @Test
    void aStreamHasAsLongForItsHeadAsASocket() throws Exception {
        front.change(TestFront.openPlan(new FrontSettings(List.of(Address.parse("rest", "test", "/unix" + socket)), Duration.ZERO,
                Duration.ofMillis(100), LIMIT, 4096)));
        Stream stream = stream();
        stream.write(ByteBuffer.wrap(REQUEST, 0, 10)).toCompletableFuture().get();
        assertThat(read(stream).hasRemaining()).isFalse();
    }

    @Test
    void aStreamThatIsNotReadHoldsUpTheAnswer() throws Exception {
        Endless answer = new Endless();
        parts.part(Api.class, "rest").set(answer);
        stream().write(ByteBuffer.wrap(REQUEST)).toCompletableFuture().get();
        assertThat(answer.heldUp.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isLessThan(Endless.MOST);
    }

    /** Writes until it is held up. */
    private static final class Endless implements Api, WriteListener {
        static final int MOST = 64 << 20;
        final CompletableFuture<Integer> heldUp = new CompletableFuture<>();
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private ServletOutputStream out;
        private int written;

        @Override
        public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
            try {
                out = response.getOutputStream();
                out.setWriteListener(this);
                return done;
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public void onWritePossible() throws IOException {
            while (out.isReady() && written < MOST) {
                out.write(new byte[10_000]);
                written += 10_000;
            }
            heldUp.complete(written);
        }

        @Override
        public void onError(Throwable error) {
            done.completeExceptionally(error);
        }
    }

    private static ByteBuffer read(Stream stream) throws Exception {
        return stream.read(1000).toCompletableFuture().get();
    }

    @Test
    void theLongestPathThatFitsAnswers() {
        ApiPaths paths = new ApiPaths(parts);
        paths.add("rest", "");
        paths.add("rest", "/ui");
        paths.add("rest", "/ui/plug-in");
        assertThat(paths.of("rest", "/ui/plug-in/a")).isSameAs(parts.part(Api.class, "rest/ui/plug-in"));
        assertThat(paths.of("rest", "/ui")).isSameAs(parts.part(Api.class, "rest/ui"));
        assertThat(paths.of("rest", "/uix")).isSameAs(parts.part(Api.class, "rest"));
        assertThat(paths.of("proxy", "/ui")).isSameAs(parts.part(Api.class, "proxy"));
        paths.remove("rest", "/ui");
        assertThat(paths.of("rest", "/ui")).isSameAs(parts.part(Api.class, "rest"));
    }
}
