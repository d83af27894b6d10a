package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.json.Json;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.api.RawHttp.Answer;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.tracker.PinTrackerFixture;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code POST /pins} and {@code DELETE /pins} with lines in the body. */
class BulkTest {
    private RestFixture rest;

    @BeforeEach
    void open() throws Exception {
        rest = new RestFixture();
    }

    @AfterEach
    void close() {
        rest.close();
    }

    private Answer send(String method, String query, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        try (RawHttp http = RawHttp.to(rest.address())) {
            http.send(method + " /pins" + query + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + bytes.length + "\r\n\r\n");
            http.send(bytes);
            return http.answer();
        }
    }

    private static Cid cid(int i) {
        return Cid.ofRaw(("bulk " + i).getBytes(StandardCharsets.UTF_8));
    }

    private static String line(int i) {
        return Json.toText(Pin.of(cid(i), PinOptions.DEFAULT.withName("n" + i))) + "\n";
    }

    @Test
    void a_pin_with_too_many_metadata_keys_is_refused() throws Exception {
        String keys = IntStream.range(0, BulkLine.MAX_METADATA_KEYS).mapToObj(i -> "\"" + i + "\":\"\"").collect(Collectors.joining(","));
        String open = "{\"cid\":\"" + cid(1) + "\",\"metadata\":{" + keys;
        assertThat(send("POST", "?quiet=true", open + "}}\n" + open + ",\"more\":\"\"}}\n").body())
                .contains("found 10001 keys, expected at most 10000").endsWith("{\"done\":1,\"failed\":1}\n");
    }

    @Test
    void each_line_is_answered_and_a_broken_one_stops_no_other() throws Exception {
        Answer a = send("POST", "", "{\"cid\":\"" + RestFixture.V0 + "\",\"name\":\"a\"}\n\n  \r\n{\"cid\":7}\n{\"cid\":\"" + RestFixture.V1
                + "\",\"type\":\"pin\",\"mode\":\"direct\"}\r\nnonsense\n{}\n{\"cid\":\"" + cid(1) + "\"} x");
        assertThat(a.status()).isEqualTo(200);
        assertThat(a.complete()).isTrue();
        assertThat(a.header("Transfer-Encoding")).isEqualTo("chunked");
        List<String> lines = a.body().lines().toList();
        assertThat(lines).hasSize(7);
        assertThat(lines.get(0)).isEqualTo("{\"line\":1,\"cid\":\"" + RestFixture.V0 + "\",\"ok\":true}");
        assertThat(lines.get(1)).startsWith("{\"line\":4,\"ok\":false,\"code\":400,\"message\":\"cid: found the number");
        assertThat(lines.get(2)).isEqualTo("{\"line\":5,\"cid\":\"" + RestFixture.V1 + "\",\"ok\":true}");
        assertThat(lines.get(3)).startsWith("{\"line\":6,\"ok\":false,\"code\":400,\"message\":\"invalid cid");
        assertThat(lines.get(4)).isEqualTo("{\"line\":7,\"ok\":false,\"code\":400,\"message\":\"cid: found nothing, expected a cid\"}");
        assertThat(lines.get(5)).isEqualTo("{\"line\":8,\"cid\":\"" + cid(1) + "\",\"ok\":true}");
        assertThat(lines.get(6)).startsWith("{\"line\":8,\"ok\":false,\"code\":400");
        assertThat(rest.cluster.pins).hasSize(3);
        Pin first = rest.cluster.pins.get(Cid.parse(RestFixture.V0));
        assertThat(first.type()).isEqualTo(PinType.DATA);
        assertThat(first.maxDepth()).isEqualTo(-1);
        assertThat(rest.cluster.pins.get(Cid.parse(RestFixture.V1)).maxDepth()).isZero();
    }

    @Test
    void a_listing_can_be_fed_back_in() throws Exception {
        IntStream.range(0, 5000).forEach(i -> rest.cluster.pin(Pin.of(cid(i), PinOptions.DEFAULT.withName("n" + i)
                .withMetadata(Map.of("k", "v" + i)))));
        Map<Cid, Pin> before = Map.copyOf(rest.cluster.pins);
        String listing = rest.get("/allocations").body();
        rest.cluster.pins.clear();
        Answer a = send("POST", "", listing);
        assertThat(a.body().lines()).hasSize(5000).allMatch(l -> l.endsWith("\"ok\":true}"));
        assertThat(rest.cluster.pins).isEqualTo(before);
        assertThat(send("DELETE", "", listing).body().lines()).hasSize(5000).allMatch(l -> l.endsWith("\"ok\":true}"));
        assertThat(rest.cluster.pins).isEmpty();
    }

    @Test
    void cids_are_unpinned_in_any_form() throws Exception {
        IntStream.range(0, 3).forEach(i -> rest.cluster.pin(Pin.of(cid(i))));
        Answer a = send("DELETE", "", cid(0) + "\n\"" + cid(1) + "\"\n{\"cid\":\"" + cid(2) + "\"}\n" + cid(3) + "\nx");
        assertThat(a.body().lines().map(l -> l.replaceAll("\"cid\":\"[^\"]*\",", "")).toList()).containsExactly("{\"line\":1,\"ok\":true}",
                "{\"line\":2,\"ok\":true}", "{\"line\":3,\"ok\":true}",
                "{\"line\":4,\"ok\":false,\"code\":404,\"message\":\"pin is not part of the pinset\"}",
                "{\"line\":5,\"ok\":false,\"code\":400,\"message\":\"invalid cid: 'x': too short\"}");
        assertThat(rest.cluster.pins).isEmpty();
    }

    @Test
    void quiet_tells_what_failed_and_how_many_there_were() throws Exception {
        String body = IntStream.range(0, 3000).mapToObj(BulkTest::line).collect(Collectors.joining()) + "{\n";
        assertThat(send("POST", "?quiet=true", body).body().lines().toList()).satisfiesExactly(
                l -> assertThat(l).startsWith("{\"line\":3001,\"ok\":false,\"code\":400"),
                l -> assertThat(l).isEqualTo("{\"done\":3000,\"failed\":1}"));
        assertThat(send("POST", "?quiet=perhaps", body).status()).isEqualTo(400);
        assertThat(send("POST", "?quiet=true", "").body()).isEqualTo("{\"done\":0,\"failed\":0}\n");
        assertThat(send("POST", "", "").status()).isEqualTo(200);
    }

    @Test
    void what_is_not_ready_is_told_line_by_line() throws Exception {
        rest.cluster.failure = new ClusterException.NotReady("not now", Duration.ofSeconds(1));
        Answer a = send("POST", "", line(1) + line(2));
        assertThat(a.status()).isEqualTo(200);
        assertThat(a.body().lines()).hasSize(2).allMatch(l -> l.endsWith("\"ok\":false,\"code\":503,\"message\":\"not now\"}"));
    }

    @Test
    void a_line_that_is_too_long_is_reported() throws Exception {
        String body = line(1) + "{\"cid\":\"" + "x".repeat(BulkLine.MOST_BYTES) + "\"}\n" + line(2);
        assertThat(send("POST", "", body).body().lines().map(l -> l.replaceAll("\"cid\":\"[^\"]*\",", "")).toList()).containsExactly(
                "{\"line\":1,\"ok\":true}", "{\"line\":2,\"ok\":false,\"code\":400,\"message\":\"the line is longer than 1048576 bytes\"}",
                "{\"line\":3,\"ok\":true}");
    }

    @Test
    void answers_come_while_the_body_is_still_being_sent() throws Exception {
        try (RawHttp http = RawHttp.to(rest.address())) {
            http.send("POST /pins HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            ByteArrayOutputStream seen = new ByteArrayOutputStream();
            for (int i = 0; i < 3; i++) {
                String line = line(i);
                http.send(Integer.toHexString(line.length()) + "\r\n" + line + "\r\n");
                while (!seen.toString(StandardCharsets.UTF_8).contains("\"cid\":\"" + cid(i) + "\",\"ok\":true}\n")) {
                    seen.write(http.read());
                }
            }
            http.send("0\r\n\r\n");
        }
    }

    @Test
    void a_request_goes_on_in_the_next_api_wherever_it_is_cut() throws Exception {
        String body = IntStream.range(0, 40).mapToObj(BulkTest::line).collect(Collectors.joining());
        List<RestApi> before = new ArrayList<>();
        try (RawHttp http = RawHttp.to(rest.address())) {
            http.send("POST /pins HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            int piece = body.length() / 7;
            for (int at = 0; at < body.length(); at += piece) {
                String part = body.substring(at, Math.min(body.length(), at + piece));
                long lines = body.substring(0, at + part.length()).chars().filter(c -> c == '\n').count();
                http.send(Integer.toHexString(part.length()) + "\r\n" + part + "\r\n");
                PinTrackerFixture.until("the lines are pinned", () -> rest.cluster.pins.size() == lines);
                before.add(rest.swap(RestFixture.settings(null, Map.of(), Duration.ofSeconds(60)), null));
            }
            http.send("0\r\n\r\n");
            Answer a = http.answer();
            assertThat(a.complete()).isTrue();
            assertThat(a.body().lines().toList()).isEqualTo(IntStream.range(0, 40)
                    .mapToObj(i -> "{\"line\":" + (i + 1) + ",\"cid\":\"" + cid(i) + "\",\"ok\":true}").toList());
        } finally {
            before.forEach(RestApi::stop);
        }
    }

    @Test
    @Tag("slow")
    void a_client_that_does_not_read_is_not_read_any_more() throws Exception {
        try (RawHttp http = RawHttp.to(rest.address()).patience(Duration.ofSeconds(20))) {
            http.send("POST /pins HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            byte[] chunk = IntStream.range(0, 500).mapToObj(BulkTest::line).collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8);
            CompletableFuture<Integer> sent = CompletableFuture.supplyAsync(() -> {
                int chunks = 0;
                try {
                    for (; chunks < 500; chunks++) {
                        http.send(Integer.toHexString(chunk.length) + "\r\n");
                        http.send(chunk);
                        http.send("\r\n");
                    }
                    http.send("0\r\n\r\n");
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
                return chunks;
            });
            // 80 MB do not fit into the buffers of two sockets: it must stand still
            assertThat(waitFor(sent, 2)).isNull();
            Answer a = http.answer();
            assertThat(sent.get(60, TimeUnit.SECONDS)).isEqualTo(500);
            assertThat(a.complete()).isTrue();
            assertThat(a.body().lines().count()).isEqualTo(250_000);
        }
    }

    private static <T> T waitFor(CompletableFuture<T> future, int seconds) throws Exception {
        try {
            return future.get(seconds, TimeUnit.SECONDS);
        } catch (java.util.concurrent.TimeoutException e) {
            return null;
        }
    }

    @Test
    void so_many_at_a_time() throws Exception {
        List<RawHttp> open = new ArrayList<>();
        try {
            for (int i = 0; i < OpenBulks.MOST; i++) {
                RawHttp http = RawHttp.to(rest.address());
                open.add(http);
                http.send("POST /pins HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 1000\r\n\r\n" + line(i));
                assertThat(http.read()).isEqualTo('H');
            }
            Answer a = send("POST", "", line(99));
            assertThat(a.status()).isEqualTo(503);
            assertThat(a.header("Retry-After")).isEqualTo("5");
            assertThat(rest.cluster.pins).hasSize(OpenBulks.MOST);
            open.remove(0).close();
            PinTrackerFixture.until("one more is taken", () -> accepted(line(99)));
        } finally {
            for (RawHttp http : open) {
                http.close();
            }
        }
    }

    private boolean accepted(String body) {
        try {
            return send("POST", "", body).status() == 200;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void a_body_that_is_cut_off_loses_only_its_last_line() throws Exception {
        try (RawHttp http = RawHttp.to(rest.address())) {
            http.send("POST /pins HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n" + line(1) + line(2).strip());
            StringBuilder seen = new StringBuilder();
            while (seen.indexOf("true}\n") < 0) {
                seen.append((char) http.read());
            }
            http.end();
            http.patience(Duration.ofSeconds(10));
            int c = http.read();
            while (c >= 0) {
                c = http.read();
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the connection was left open", e);
        }
        assertThat(rest.cluster.pins.keySet()).containsExactly(cid(1));
    }

    @Test
    void a_pin_with_too_many_origins_is_refused() throws Exception {
        List<Multiaddr> origins = Collections.nCopies(4000, Multiaddr.tcp("127.0.0.1", 1).withPeer(TestNode.PEER));
        String listed = origins.stream().map(origin -> "\"" + origin + "\"").collect(Collectors.joining(","));

        assertThat(send("POST", "", "{\"cid\":\"" + cid(1) + "\",\"origins\":[" + listed + "]}\n").body())
                .contains("found 12000 protocols, expected at most 10000");
    }
}
