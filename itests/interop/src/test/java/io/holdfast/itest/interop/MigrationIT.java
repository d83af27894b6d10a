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
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A raft cluster of ipfs-cluster-service 1.1.6 moves over: its first peer with the pinset, the next one by joining that. */
class MigrationIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final String PINNED = "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmmq";
    private static final String ALSO = "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmma";
    private static final String REMOVED = "QmP63DkAFEnDYNjDYBpyNDfttu1fvUw99x1brscPzpqmmb";

    private final Distribution distribution = Distribution.get();
    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = Ports.free();
    /** Where no daemon is: that of this machine gets no pins. */
    private final String ipfs = "/ip4/127.0.0.1/tcp/" + Ports.free();

    @TempDir
    private Path folder;

    private Path old(String name) throws Exception {
        Path data = folder.resolve(name);
        Peers.Output init = Peers.run(Map.of("IPFS_CLUSTER_PATH", data.toString()), "ipfs-cluster-service", "init", "--consensus", "raft");
        assertThat(init.status()).as(init.text()).isZero();
        return data;
    }

    private Process daemon(Path data) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Peers.program("ipfs-cluster-service"), "daemon").redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of("IPFS_CLUSTER_PATH", data.toString(), "CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/" + port,
                        "CLUSTER_LISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/0", "CLUSTER_IPFSPROXY_LISTENMULTIADDRESS",
                        "/ip4/127.0.0.1/tcp/0",
                        "CLUSTER_PINSVCAPI_HTTPLISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/0", "CLUSTER_MDNSINTERVAL", "0",
                        "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", ipfs));
        return builder.start();
    }

    private int ask(String method, String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString()).statusCode();
    }

    private static Set<String> pins(RunningNode node) throws Exception {
        Set<String> found = new TreeSet<>();
        Matcher cids = Pattern.compile("\"cid\":\"([^\"]+)\"").matcher(node.get("/allocations").body());
        while (cids.find()) {
            found.add(cids.group(1));
        }
        return found;
    }

    @Test
    void aClusterMovesOver() throws Exception {
        Path first = old("old-1");
        Process peer = daemon(first);
        try {
            eventually("it takes pins", BOUND, () -> ask("POST", "/pins/" + PINNED + "?name=first") == 200);
            assertThat(ask("POST", "/pins/" + REMOVED)).isEqualTo(200);
            assertThat(ask("POST", "/pins/" + ALSO)).isEqualTo(200);
            assertThat(ask("DELETE", "/pins/" + REMOVED)).isEqualTo(200);
            assertThat(distribution.run(folder.resolve("new-1"), Map.of(), "migrate", first.toString()).output())
                    .contains("found a peer at work there");
        } finally {
            peer.destroyForcibly().waitFor(20, TimeUnit.SECONDS);
        }
        Distribution.Result moved = distribution.run(folder.resolve("new-1"), Map.of(), "migrate", first.toString());
        assertThat(moved.status()).as(moved.output()).isZero();
        assertThat(moved.output()).contains("2 pins, up to term ", "checked: 2 pins");
        try (RunningNode one = distribution.start(folder.resolve("new-1"), Map.of("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", ipfs))) {
            eventually("it takes pins", BOUND, () -> one.get("/health/ready").statusCode() == 200);
            assertThat(pins(one)).containsExactlyInAnyOrder(PINNED, ALSO);
            String id = eventually("it listens", BOUND, () -> one.get("/id").body(), body -> body.contains("/p2p/"));
            String address = id.replaceAll("(?s).*?\"(/ip4/127[^\"]+/p2p/[^\"]+)\".*", "$1");
            Distribution.Result joined =
                    distribution.run(folder.resolve("new-2"), Map.of(), "migrate", "--join", address, old("old-2").toString());
            assertThat(joined.status()).as(joined.output()).isZero();
            try (RunningNode two = distribution.start(folder.resolve("new-2"),
                    Map.of("CLUSTER_SECRET", secret(one), "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", ipfs))) {
                eventually("it has joined", BOUND, () -> pins(two).equals(Set.of(PINNED, ALSO)));
                assertThat(one.post("/pins/" + REMOVED).statusCode()).isEqualTo(200);
                eventually("it hears of new pins", BOUND, () -> pins(two).contains(REMOVED));
            }
        }
    }

    @Test
    void thePinsOfAnImportAndOfABackupAreNotLeftBehind() throws Exception {
        Path old = old("old");
        Path pins = Files.writeString(folder.resolve("pins.json"), """
                {"cid":"%s","type":"pin","max_depth":-1,"replication_factor_min":-1,"replication_factor_max":-1}
                """.formatted(PINNED));
        Map<String, String> env = Map.of("IPFS_CLUSTER_PATH", old.toString());
        Peers.Output imported = Peers.run(env, "ipfs-cluster-service", "state", "import", "--force", pins.toString());
        assertThat(imported.status()).as(imported.text()).isZero();
        // the same cleanup as when a peer leaves
        assertThat(Peers.run(env, "ipfs-cluster-service", "state", "cleanup", "--force").status()).isZero();
        Path data = folder.resolve("new");
        Distribution.Result refused = distribution.run(data, Map.of(), "migrate", old.toString());
        assertThat(refused.status()).as(refused.output()).isNotZero();
        assertThat(refused.output()).contains(old.resolve("raft.old.0").toString());
        Files.move(old.resolve("raft.old.0"), old.resolve("raft"));
        assertThat(distribution.run(data, Map.of(), "migrate", old.toString()).output()).contains("checked: 1 pins");
    }

    /** That of the first peer: a cluster's peers have the same. */
    private static String secret(RunningNode node) throws Exception {
        Matcher secret =
                Pattern.compile("\"secret\": \"([^\"]*)\"").matcher(Files.readString(node.data().resolve("service.json")));
        return secret.find() ? secret.group(1) : "";
    }
}
