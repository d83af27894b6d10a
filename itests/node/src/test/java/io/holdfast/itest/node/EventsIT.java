package io.holdfast.itest.node;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.RunningNode;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code GET /events} of a node whose parts are swapped, whose daemon goes and comes, and that is killed. */
class EventsIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final DagPb.Block BLOCK = DagPb.leaf("film");
    private static final String CID = BLOCK.cid().toString();

    /** What the stream asks for: "retry: 500". */
    private static final long RETRY_NANOS = Duration.ofMillis(500).toNanos();

    /** A client as a browser is one: comes back with the last id when its answer ends. */
    private static final class Client implements AutoCloseable {
        final List<String> data = new CopyOnWriteArrayList<>();
        private final HttpClient http = HttpClient.newHttpClient();
        private final URI uri;
        private volatile String last;
        private volatile boolean closed;
        private volatile InputStream open;
        private final Thread thread = new Thread(this::run, "events-client");

        Client(String address, String last) {
            this.uri = URI.create(address + "/events");
            this.last = last;
            thread.start();
        }

        private void run() {
            while (!closed) {
                try {
                    HttpRequest.Builder request = HttpRequest.newBuilder(uri);
                    if (last != null) {
                        request.header("Last-Event-ID", last);
                    }
                    HttpResponse<InputStream> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
                    open = answer.body();
                    read(new BufferedReader(new InputStreamReader(open, StandardCharsets.UTF_8)));
                } catch (IOException e) {
                    // the node is away, or has cut it off: it comes back
                    continue;
                } catch (InterruptedException e) {
                    return;
                } finally {
                    LockSupport.parkNanos(RETRY_NANOS);
                }
            }
        }

        private void read(BufferedReader lines) throws IOException {
            String id = null;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith("id: ")) {
                    id = line.substring(4);
                } else if (line.startsWith("data: ")) {
                    data.add(line.substring(6));
                } else if (line.isEmpty() && id != null) {
                    last = id;
                }
            }
        }

        void await(String what, Predicate<String> wanted) {
            eventually(what, BOUND, () -> data.stream().anyMatch(wanted));
        }

        void awaitAll(String what, String... parts) {
            await(what, line -> List.of(parts).stream().allMatch(line::contains));
        }

        @Override
        public void close() throws IOException {
            closed = true;
            thread.interrupt();
            InputStream now = open;
            if (now != null) {
                now.close();
            }
        }
    }

    @Test
    void tellsOfPinsAndPartsAndTheDaemon(@TempDir Path folder) throws Exception {
        FakeIpfsDaemon kubo = FakeIpfsDaemon.start();
        kubo.repo().put(BLOCK);
        String address = kubo.multiaddress();
        try (RunningNode node = Distribution.get().start(folder.resolve("node"), Map.of("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", address,
                "HOLDFAST_USE_IPFS", "http")); Client client = new Client(node.rest(), "0")) {
            eventually("it is ready", BOUND, () -> node.get("/health/ready").statusCode() == 200);
            assertThat(node.get("/health/ready").body()).isEqualTo("{\"ready\":true}\n");
            assertThat(node.post("/pins/" + CID + "?name=film").statusCode()).isEqualTo(200);
            client.awaitAll("the pin", "\"kind\":\"pin_added\"", CID, "\"name\":\"film\"");
            client.awaitAll("its status", "\"kind\":\"status\"", CID, "\"status\":\"pinned\"");
            client.awaitAll("a part", "\"kind\":\"part\"", "\"part\":\"tracker\"", "\"variant\":\"durable\"");
            for (String swap : List.of("use tracker map", "use state mvstore", "use ipfs embedded", "use ipfs http")) {
                node.exec(swap);
            }
            client.awaitAll("another tracker", "\"part\":\"tracker\"", "\"variant\":\"map\"", "\"before\":\"durable\"");
            client.awaitAll("another state", "\"part\":\"state\"", "\"variant\":\"mvstore\"");
            client.awaitAll("the connector back", "\"part\":\"ipfs\"", "\"variant\":\"http\"", "\"before\":\"embedded\"");
            String api = id(node, "io.holdfast.api-rest");
            node.exec("felix:stop " + api);
            node.exec("felix:start " + api);
            client.awaitAll("the API after itself", "\"part\":\"api/rest\"", "\"before\":\"rest\"");
            assertThat(node.delete("/pins/" + CID).statusCode()).isEqualTo(200);
            client.awaitAll("the unpin", "\"kind\":\"pin_removed\"", CID);
            kubo.close();
            client.awaitAll("the daemon away", "\"kind\":\"ipfs_down\"", address);
            assertThat(client.data).noneMatch(line -> line.contains("\"kind\":\"gap\"") || line.contains("\"kind\":\"lost\""));
            assertThat(node.exec("events -n 1000 --kind pin_added,pin_removed")).contains("pin_added  " + CID + "  name=film", "pin_removed  " + CID);
        }
    }

    private static String id(RunningNode node, String bundle) {
        String bundles = node.exec("felix:lb -s");
        Matcher m = Pattern.compile("(\\d+)\\|[^\\n]*\\|\\s*" + Pattern.quote(bundle) + " ").matcher(bundles);
        assertThat(m.find()).as(bundles).isTrue();
        return m.group(1);
    }

    @Test
    void afterAKillThereIsAGap(@TempDir Path folder) throws Exception {
        String seen;
        try (RunningNode node = Distribution.get().start(folder, Map.of()); Client client = new Client(node.rest(), "0")) {
            client.awaitAll("a part", "\"kind\":\"part\"");
            seen = eventually("its id", BOUND, () -> client.last, last -> !last.equals("0"));
            node.kill9();
        }
        try (RunningNode node = Distribution.get().start(folder, Map.of()); Client client = new Client(node.rest(), seen)) {
            client.awaitAll("the gap", "\"kind\":\"gap\"", "\"reason\":\"restart\"", seen);
            client.awaitAll("what came after it", "\"kind\":\"part\"", "\"part\":\"state\"");
            assertThat(client.data.get(0)).contains("\"kind\":\"gap\"");
            assertThat(node.stop()).isZero();
            assertThat(node.log()).as("the streams do not hold up the stop").noneMatch(l -> l.contains("requests that were still running"));
            assertThat(node.log()).as("traces in the log").noneMatch(l -> l.contains("\tat "));
        }
    }
}
