package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code /metrics} of a node: off as it comes, switched on and moved while it runs, and what it tells. */
class MetricsIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final String CID = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";

    private final HttpClient http = HttpClient.newHttpClient();

    /** Empty when nobody answers there. */
    private String scrape(int port) throws InterruptedException {
        try {
            return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")).build(),
                    HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            return "";
        }
    }

    private static void configure(RunningNode node, boolean enabled, int port) throws IOException {
        Path file = node.data().resolve("service.json");
        Path next = Files.createTempFile(node.data(), "service", ".json");
        Files.writeString(next, "{\"api\":{\"restapi\":{}},\"observations\":{\"metrics\":{\"enable_stats\":" + enabled + ",\"prometheus_endpoint\":\"/ip4/127.0.0.1/tcp/"
                + port + "\",\"reporting_interval\":\"1s\"}}}");
        Files.move(next, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    }

    @Test
    void tellsWhatTheNodeDoes(@TempDir Path folder) throws Exception {
        int first = Ports.free();
        int second = Ports.free();
        try (RunningNode node = Distribution.get().start(folder.resolve("node"), Map.of())) {
            assertThat(scrape(first)).isEmpty();
            configure(node, true, first);
            eventually("the endpoint", BOUND, () -> !scrape(first).isEmpty());
            assertThat(node.post("/pins/" + CID).statusCode()).isEqualTo(200);
            eventually("the pin is in an error: the embedded node has no such block", BOUND, () -> scrape(first),
                    text -> text.contains("\nipfscluster_pins_pin_error 1\n"));
            assertThat(scrape(first)).contains("\nipfscluster_pins 1\n", "\nipfscluster_pins_pin_queued 0\n", "\nipfscluster_pins_pinning 0\n",
                    "\nipfscluster_blocks_put 0\n", "\nholdfast_ready 1\n", "\nholdfast_consensus_change_seconds_count 1\n",
                    "\nholdfast_consensus_ready 1\n", "holdfast_part_info{part=\"tracker\",variant=\"durable\"} 1\n",
                    "holdfast_http_requests_total{api=\"rest\",status=\"200\"} ", "\nholdfast_host_connections 0\n",
                    "\njvm_memory_used_bytes{area=\"heap\"} ", "\nprocess_cpu_seconds_total ", "\nprocess_open_fds ", "\nholdfast_events_total ");
            node.exec("use tracker map");
            assertThat(scrape(first)).contains("holdfast_part_info{part=\"tracker\",variant=\"map\"} 1\n").doesNotContain("variant=\"durable\"");
            configure(node, true, second);
            eventually("the endpoint elsewhere", BOUND, () -> !scrape(second).isEmpty());
            eventually("and there no more", BOUND, () -> scrape(first).isEmpty());
            configure(node, false, second);
            eventually("no endpoint at all", BOUND, () -> scrape(second).isEmpty());
            assertThat(node.get("/id").statusCode()).isEqualTo(200);
            assertThat(node.stop()).isZero();
            assertThat(node.log()).as("traces in the log").noneMatch(l -> l.contains("\tat "));
        }
    }
}
