package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A node with the default heap survives a flood of clients, and ordinary loads get no 503. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BudgetsIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String PART = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n";
    private static final int LARGEST_CHUNK = 2_096_896;

    private final List<RawHttp> clients = new ArrayList<>();
    private RunningNode node;
    private String metrics;
    private String large;
    private String largeChunks;
    private String small;
    private int pins;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        int port = Ports.free();
        metrics = "http://127.0.0.1:" + port;
        Files.writeString(data.resolve("service.json"), """
                {"cluster":{},"api":{"restapi":{"read_header_timeout":"2m"}},
                 "observations":{"metrics":{"enable_stats":true,"prometheus_endpoint":"/ip4/127.0.0.1/tcp/%d"}}}""".formatted(port));
        node = Distribution.get().start(data);
        large = add("", 16 << 20);
        largeChunks = add("chunker=size-" + LARGEST_CHUNK, 16 << 20);
        small = add("", 1000);
    }

    @AfterEach
    void theNodeServesAndTheBudgetsAreReleased() throws Exception {
        try {
            assertThat(node.log()).noneMatch(line -> line.contains("OutOfMemory"));
            assertThat(RawHttp.ask(node.rest(), "GET", "/health").status()).isEqualTo(204);
            assertThat(RawHttp.ask(node.rest(), "POST", "/pins/" + TestPins.cid(pins++)).status()).isEqualTo(200);
        } finally {
            for (RawHttp client : clients) {
                client.close();
            }
            clients.clear();
        }
        eventually("no transfer is left", BOUND, () -> metric("used_bytes", "transfers"), bytes -> bytes == 0);
        eventually("few connections are left", BOUND, () -> metric("used_bytes", "connections"), bytes -> bytes < 1 << 20);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void idleConnectionsAndSlowDownloads() throws Exception {
        for (int i = 0; i < 10_000; i += 200) {
            List<RawHttp> idle = open(200, node.rest(), head("GET /health").repeat(2));
            for (RawHttp client : idle) {
                assertThat(List.of(client.answer().status(), client.answer().status())).containsOnly(204);
            }
        }
        List<RawHttp> downloads = open(1000, node.gateway(), head("GET /ipfs/" + large));
        assertThat(statuses(downloads)).containsOnly(200, 503);
        assertThat(RawHttp.ask(node.gateway(), "GET", "/ipfs/" + small).status()).isEqualTo(200);
        assertThat(RawHttp.ask(node.rest(), "GET", "/allocations?limit=1").status()).isEqualTo(200);
    }

    @Test
    void ordinaryLoadsGetNo503() throws Exception {
        open(64, node.gateway(), head("GET /ipfs/" + large));
        open(200, node.gateway(), head("GET /ipfs/" + small));
        assertThat(statuses(clients)).containsOnly(200);
        String rest = "hello\r\n--x--\r\n";
        List<RawHttp> others = open(300, node.rest(), upload("", PART.length() + rest.length()) + PART);
        for (RawHttp upload : others) {
            upload.send(rest);
        }
        for (RawHttp client : open(1000, node.rest(), "")) {
            others.add(client.send(head("POST /pins/" + TestPins.cid(pins++))));
        }
        assertThat(statuses(others)).containsOnly(200);
    }

    @Test
    void severalLimitsAtTheirMaximum() throws Exception {
        String line = "{\"cid\":\"%s\",\"name\":\"large\",\"metadata\":{\"k\":\"" + "v".repeat((1 << 20) - 200) + "\"}}\n";
        String lines = IntStream.range(0, 8).mapToObj(i -> line.formatted(TestPins.cid(pins++))).collect(Collectors.joining());
        assertThat(RawHttp.post(node.rest(), "/pins?quiet=true", "application/x-ndjson", lines.getBytes(StandardCharsets.UTF_8)).body())
                .isEqualTo("{\"done\":8,\"failed\":0}\n");
        assertThat(RawHttp.ask(node.rest(), "GET", "/allocations?name=large&limit=1000").header("X-Next-After")).isNotNull();
        assertThat(RawHttp.ask(node.rest(), "GET", "/pins?name=large").body().lines().count()).isEqualTo(8);

        List<RawHttp> readers = open(100, node.gateway(), head("GET /ipfs/" + largeChunks));
        readers.addAll(open(50, node.gateway(), head("GET /ipfs/" + largeChunks + "?format=car")));
        readers.addAll(open(50, node.rest(), head("GET /pins?name=large")));
        readers.addAll(open(100, node.rest(), head("GET /events")));
        assertThat(statuses(readers)).containsOnly(200, 503);
        long closed = metric("refusals_total", "connections");
        open(100, node.rest(), upload("chunker=size-" + LARGEST_CHUNK, 1 << 30) + PART + "begun");
        open(1000, node.rest(), "GET /health HTTP/1.1\r\n" + ("a:" + "b".repeat(27) + "\r\n").repeat(256));
        eventually("half-sent heads are closed", BOUND, () -> metric("refusals_total", "connections") > closed + 300);
    }

    private String add(String query, int size) throws Exception {
        return node.upload(query, new byte[size]).body().replaceAll("(?s).*\"cid\":\"(\\w+)\".*", "$1");
    }

    private static String head(String request) {
        return request + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    private static String upload(String query, int length) {
        return "POST /add?" + query + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: multipart/form-data; boundary=x\r\nContent-Length: "
                + length + "\r\n\r\n";
    }

    private List<RawHttp> open(int count, String address, String text) throws IOException {
        List<RawHttp> opened = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            opened.add(RawHttp.to(address).send(text));
        }
        clients.addAll(opened);
        return opened;
    }

    /** Reads only the status of each answer, except that a 503 must say when to retry. */
    private static List<Integer> statuses(List<RawHttp> waiting) throws IOException {
        List<Integer> statuses = new ArrayList<>();
        for (RawHttp client : waiting) {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("HTTP/1.1 200") < 0 && head.indexOf("\r\n\r\n") < 0) {
                int next = client.read();
                assertThat(next).as("the byte after '%s'", head).isNotNegative();
                head.append((char) next);
            }
            int status = Integer.parseInt(head.substring(9, 12));
            if (status == 503) {
                assertThat(head).contains("Retry-After: ");
            }
            statuses.add(status);
        }
        return statuses;
    }

    private long metric(String name, String budget) throws IOException {
        String prefix = "holdfast_http_budget_" + name + "{budget=\"" + budget + "\"} ";
        return RawHttp.ask(metrics, "GET", "/metrics").body().lines().filter(line -> line.startsWith(prefix))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(prefix.length()))).findFirst().orElseThrow();
    }
}
