package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two crdt peers of ipfs-cluster-service 1.1.6 is migrated. It pins nothing for the other one, which must not count on it. */
class LoneCrdtPeerIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final String ANY_PORT = "/ip4/127.0.0.1/tcp/0";
    private static final String FIRST = "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmmq";
    private static final String SECOND = "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmma";
    private static final int METRIC_ROUNDS = 4;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int restPort = Ports.free();
    private final List<Process> daemons = new ArrayList<>();
    @TempDir
    private Path folder;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process daemon : daemons) {
            daemon.destroyForcibly().waitFor();
        }
    }

    /** {@code init} writes the variables into service.json, so the migrated peer has the same settings. */
    private Process startGoPeer(String name, Kubo kubo, String variable, String value) throws Exception {
        Map<String, String> env = new HashMap<>(Map.of("IPFS_CLUSTER_PATH", folder.resolve(name).toString(),
                "CLUSTER_SECRET", "ab".repeat(32), "CLUSTER_MDNSINTERVAL", "0s", "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress(),
                "CLUSTER_MONITORPINGINTERVAL", "1s", "CLUSTER_DISK_METRICTTL", "2s", "CLUSTER_TAGS_METRICTTL", "2s"));
        for (String listener : List.of("", "RESTAPI_HTTP", "IPFSPROXY_", "PINSVCAPI_HTTP")) {
            env.put("CLUSTER_" + listener + "LISTENMULTIADDRESS", ANY_PORT);
        }
        env.put(variable, value);
        Peers.Output init = Peers.run(env, "ipfs-cluster-service", "init", "--consensus", "crdt");
        assertThat(init.status()).as(init.text()).isZero();
        ProcessBuilder builder = new ProcessBuilder(Peers.program("ipfs-cluster-service"), "daemon").redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment().putAll(env);
        Process daemon = builder.start();
        daemons.add(daemon);
        return daemon;
    }

    private HttpResponse<String> askGo(String method, String path) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + restPort + path))
                .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> pinTwoCopies(String cid) throws Exception {
        return askGo("POST", "/pins/" + cid + "?replication-min=2&replication-max=2");
    }

    private String pings() throws Exception {
        return askGo("GET", "/monitor/metrics/ping").body();
    }

    @Test
    void theGoPeerAllocatesNothingToTheMigratedPeer() throws Exception {
        try (Kubo kubo = new Kubo(folder.resolve("kubo"))) {
            startGoPeer("staying", kubo, "CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/" + restPort);
            String address = eventually("it listens", BOUND, () -> askGo("GET", "/id").body(), body -> body.contains("/p2p/"))
                    .replaceAll("(?s).*?\"(/ip4/127[^\"]+/p2p/[^\"]+)\".*", "$1");
            Process old = startGoPeer("old", kubo, "CLUSTER_PEERADDRESSES", address);
            eventually("two Go peers take two copies", BOUND, () -> pinTwoCopies(FIRST), answer -> answer.statusCode() == 200);
            old.destroyForcibly().waitFor();
            String id = Files.readString(folder.resolve("old/identity.json")).replaceAll("(?s).*\"id\": \"(\\w+)\".*", "$1");

            Distribution.Result moved =
                    Distribution.get().run(folder.resolve("new"), Map.of(), "migrate", folder.resolve("old").toString());
            assertThat(moved.status()).as(moved.output()).isZero();
            eventually("the old peer's ping expires", BOUND, this::pings, body -> !body.contains(id));
            try (RunningNode node = Distribution.get().start(folder.resolve("new"))) {
                assertSilent(node, id);
                assertThat(pinTwoCopies(SECOND).body()).contains("not enough peers");
                eventually("it allocates to itself", BOUND,
                        () -> node.post("/pins/" + SECOND + "?replication-min=1&replication-max=1").body(),
                        body -> body.contains("\"allocations\":[\"" + id));
            }
        }
    }

    private void assertSilent(RunningNode node, String id) {
        eventually("the two peers speak pubsub", BOUND, () -> node.get("/health/bandwidth").body(), body -> body.contains("/meshsub/"));
        Set<String> ownPings = new HashSet<>();
        List<String> heard = new ArrayList<>();
        eventually("it has measured several pings", BOUND, () -> {
            ownPings.add(node.get("/monitor/metrics/ping").body());
            heard.add(pings());
            return ownPings.size() > METRIC_ROUNDS;
        });
        assertThat(heard).noneMatch(body -> body.contains(id));
    }
}
