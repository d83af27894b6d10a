package io.holdfast.http.internal;

import static io.holdfast.http.internal.ListenerSections.HTTP;
import static io.holdfast.http.internal.ListenerSections.PINSVC;
import static io.holdfast.http.internal.ListenerSections.PROXY;
import static io.holdfast.http.internal.ListenerSections.REST;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.spi.api.Access;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Listeners.Listener;
import io.holdfast.spi.host.ProtocolHandler;
import io.holdfast.spi.host.Stream;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.host.FakeHost;
import io.holdfast.testkit.host.FakeNetwork;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which requests pass while the listeners and their rules change. */
@Timeout(60)
class LiveAccessTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String PORT = "/ip4/127.0.0.1/tcp/";
    private static final String ANN = "{'ann':'secret'}";
    private static final String LOGIN = "Authorization: Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(US_ASCII));
    private static final String ANONYMOUS = "GET /pins HTTP/1.1\r\nHost: localhost\r\n\r\n";

    private final ListenerAccess rules = new ListenerAccess();
    private final Map<String, Map<String, Object>> sections = new HashMap<>();
    private final Semaphore missedAccess = new Semaphore(0);
    private final Semaphore streams = new Semaphore(0);
    private final CompletableFuture<Void> endOfStreams = new CompletableFuture<>();
    private final FakeNetwork network = new FakeNetwork();
    private final FakeHost server = network.host(TestNode.generate(null, null));
    private final FakeHost client = network.host(TestNode.generate(null, null));
    private volatile Access access = rules;
    @TempDir
    private Path folder;
    private HttpFront front;

    @BeforeEach
    void start() {
        TestParts parts = new TestParts();
        ListenerPlan.SLOTS.forEach(slot -> parts.part(Api.class, slot).set((request, response) -> {
            if (!request.getRequestURI().equals("/stream")) {
                return CompletableFuture.completedFuture(null);
            }
            streams.release();
            return endOfStreams;
        }));
        front = new HttpFront(parts, folder, ListenerPlan.NONE, rules, this::selectAccess, why -> {});
        front.start();
        sections.put(HTTP, Map.of("gateway_listen_multiaddress", PORT + 0));
        listen(REST, PORT + 0, ANN);
        listen(PINSVC, PORT + 0, ANN);
        apply();
    }

    @AfterEach
    void stop() {
        endOfStreams.complete(null);
        client.stop();
        server.stop();
        front.stop();
    }

    @Test
    void aSlotWithoutRulesDenies() throws Exception {
        assertThat(status("gateway")).isEqualTo(200);
        rules.set("gateway", null);
        assertThat(status("gateway")).isEqualTo(503);
    }

    @Test
    void plainOptionsReachesAnApiOnlyWithAPassword() throws Exception {
        assertThat(RawHttp.ask(address("rest"), "OPTIONS", "/pins").status()).isEqualTo(405);
        assertThat(RawHttp.ask(address("rest"), "OPTIONS", "/pins", LOGIN).status()).isEqualTo(200);
    }

    @Test
    void aClosingListenerDoesNotGetTheOpenRulesOfItsSuccessor() throws Exception {
        access = (slot, request, isOpen) -> {
            listen(REST, "/unix" + folder.resolve("rest.sock"), "");
            apply();
            return rules.judge(slot, request, isOpen);
        };
        assertThat(status("rest")).isEqualTo(503);
    }

    @Test
    void aPortThatChangesItsSlotChangesItsRules() throws Exception {
        String port = PORT + URI.create(address("pinsvc")).getPort();
        sections.remove(PINSVC);
        apply();
        sections.put(PROXY, Map.of("listen_multiaddress", port));
        apply();
        assertThat(status("proxy")).isEqualTo(200);
        sections.remove(PROXY);
        listen(PINSVC, port, ANN);
        apply();
        assertThat(status("pinsvc")).isEqualTo(401);
    }

    @Test
    void aBusyPortLeavesListenersAndPasswordsUnchanged() throws Exception {
        List<Listener> before = front.listeners();
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listen(REST, "/unix" + folder.resolve("rest.sock"), "");
            listen(PINSVC, PORT + busy.getLocalPort(), "");
            assertThatThrownBy(() -> front.check(sections)).hasMessageContaining("cannot listen on " + PORT + busy.getLocalPort());
            apply();
        }
        assertThat(front.listeners()).isEqualTo(before);
        assertThat(folder).isEmptyDirectory();
        assertThat(List.of(status("rest"), status("pinsvc"))).containsOnly(401);
    }

    @Test
    void aPortThatWasBusyAtTheStartBlocksNoChange() throws Exception {
        front.stop();
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listen(PINSVC, PORT + busy.getLocalPort(), ANN);
            front = new HttpFront(new TestParts(), folder, plan(), rules, () -> Optional.of(rules), why -> {});
            front.start();
            sections.put(PROXY, Map.of("listen_multiaddress", PORT + 0));
            front.check(sections);
            apply();
            assertThat(front.listeners()).extracting(Listener::slot).containsExactly("rest", "gateway", "proxy");
        }
    }

    @Test
    void twoListenersCannotShareAPort() {
        listen(REST, PORT + 9094, ANN);
        listen(PINSVC, "/ip4/0.0.0.0/tcp/9094", ANN);
        assertThatThrownBy(() -> front.check(sections)).hasMessageContaining("expected addresses that do not overlap");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {ANN + ",{'ann':'changed'}", ANN + ",{'bob':'secret'}", "null,{'bob':'secret'}"})
    void aLongAnswerEndsWithItsCredentials(String before, String after) throws Exception {
        listen(REST, PORT + 0, before);
        apply();
        try (RawHttp revoked = stream("rest"); RawHttp kept = stream("pinsvc")) {
            listen(REST, PORT + 0, after);
            apply();
            assertThat(revoked.read()).isEqualTo(-1);
            endOfStreams.complete(null);
            assertThat(kept.answer().status()).isEqualTo(200);
        }
    }

    @Test
    void aNewAccessServiceJudgesTheRunningRequests() throws Exception {
        try (RawHttp running = stream("rest")) {
            access = (slot, request, isOpen) -> new Access.Verdict(401, "", List.of());
            assertThat(running.read()).isEqualTo(-1);
        }
    }

    @Test
    void aLibp2pStreamDoesNotOpenWhenTheRestSectionGoes() throws Exception {
        Stream stream = tunnel(front::accept);
        assertThat(ask(stream)).startsWith("HTTP/1.1 401");
        listen(REST, "", "");
        apply();
        assertThat(ask(stream)).startsWith("HTTP/1.1 503");
    }

    @Test
    void theOwnHostDoesNotOutliveItsPassword() throws Exception {
        sections.get(REST).put("libp2p_listen_multiaddress", PORT + 0);
        apply();
        Stream stream = tunnel(front::acceptFromOwnHost);
        assertThat(ask(stream)).startsWith("HTTP/1.1 401");
        listen(REST, PORT + 0, "");
        apply();
        assertThat(ask(stream)).isEmpty();
        assertThat(front.acceptFromOwnHost(stream)).isCompletedExceptionally();
    }

    @Test
    void aRunningRequestOutlivesASwapOfTheAccessService() throws Exception {
        try (RawHttp running = stream("rest")) {
            access = null;
            missedAccess.acquire();
            access = rules::judge;
            // waits for the end of the sweep that found no service
            apply();
            endOfStreams.complete(null);
            assertThat(running.answer().status()).isEqualTo(200);
        }
    }

    private Optional<Access> selectAccess() {
        Optional<Access> selected = Optional.ofNullable(access);
        if (selected.isEmpty()) {
            missedAccess.release();
        }
        return selected;
    }

    private void listen(String pid, String address, String users) {
        sections.put(pid, new HashMap<>(Map.of("http_listen_multiaddress", address, "basic_auth_credentials", users.replace('\'', '"'))));
    }

    private ListenerPlan plan() {
        return ListenerPlan.of(new ListenerSections(sections), folder);
    }

    private void apply() {
        front.change(plan());
        // A check waits for the front's thread, and so for the change.
        front.check(Map.of(REST, Map.of("http_listen_multiaddress", ""), HTTP, Map.of("gateway_listen_multiaddress", "")));
    }

    private String address(String slot) {
        return front.listeners().stream().filter(listener -> listener.slot().equals(slot)).findFirst().orElseThrow().address();
    }

    private int status(String slot) throws IOException {
        return RawHttp.ask(address(slot), "GET", "/pins").status();
    }

    private RawHttp stream(String slot) throws Exception {
        RawHttp http = RawHttp.to(address(slot)).send("GET /stream HTTP/1.1\r\nHost: localhost\r\n" + LOGIN + "\r\n\r\n");
        streams.acquire();
        return http;
    }

    private Stream tunnel(ProtocolHandler handler) throws Exception {
        server.handle(List.of(Tunnel.PROTOCOL), handler);
        client.connect(server.id(), server.addresses(), LIMIT).toCompletableFuture().get();
        return client.open(server.id(), List.of(Tunnel.PROTOCOL), LIMIT).toCompletableFuture().get();
    }

    /** The start of the answer; empty if the stream has ended. */
    private static String ask(Stream stream) throws InterruptedException {
        try {
            stream.write(ByteBuffer.wrap(ANONYMOUS.getBytes(US_ASCII))).toCompletableFuture().get();
            return US_ASCII.decode(stream.read(1000).toCompletableFuture().get()).toString();
        } catch (ExecutionException e) {
            return "";
        }
    }
}
