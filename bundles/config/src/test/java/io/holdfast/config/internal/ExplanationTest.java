package io.holdfast.config.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.config.CheckCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplanationTest {
    @TempDir
    private Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private int check(String json, Map<String, String> env) throws IOException {
        Files.writeString(folder.resolve("service.json"), json.replace('\'', '"'));
        PrintStream to = new PrintStream(out, true, StandardCharsets.UTF_8);
        return CheckCommand.run(folder, env, List.of(), to, to);
    }

    @Test
    void tellsWhereEachValueComesFrom() throws IOException {
        assertThat(check("{'cluster':{'Peername':'a','secret':'%s'},'api':{'restapi':{'http_listen_multiaddress':'/ip4/0.0.0.0/tcp/9094'}}}"
                .formatted("ab".repeat(32)), Map.of("CLUSTER_FOLLOWERMODE", "true", "CLUSTER_LISTENMULTIADDRESS", "/ip4/0.0.0.0/tcp/9096")))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8).lines()).contains(
                "cluster.peername = \"a\"  (service.json)",
                "cluster.secret = a text of 64 characters  (service.json)",
                "cluster.follower_mode = true  (CLUSTER_FOLLOWERMODE)",
                "cluster.dial_peer_timeout = \"3s\"  (default)",
                "open: /ip4/0.0.0.0/tcp/9094 to everyone who can reach this machine, without a password (REST API, which changes pins)",
                "open: /ip4/127.0.0.1/tcp/8081 to programs on this machine, without a password (gateway, which reads content)",
                "open: /ip4/0.0.0.0/tcp/9096 to everyone who can reach this machine, with the secret (other peers)");
    }

    @Test
    void tellsWhoReachesTheRestApiOverLibp2p() throws IOException {
        Identity own = Identity.generate();
        assertThat(check("{'api':{'restapi':{'libp2p_listen_multiaddress':'/ip4/0.0.0.0/tcp/9100','id':'%s','private_key':'%s'}}}"
                .formatted(own.id(), own.privateKey()), Map.of())).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain(own.privateKey())
                .contains("open: /ip4/0.0.0.0/tcp/9100 to everyone "
                        + "who can reach this machine, without a password (REST API, which changes pins, by libp2p)");
    }

    @Test
    void tellsWhatIsIgnored() throws IOException {
        assertThat(check("{'cluster':{'peers':['x']},'consensus':{'crdt':{}}}", Map.of())).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains(
                "WARNING: service.json: ignored, since no such key exists: cluster.peers (now",
                "WARNING: THIS PEER IS ALONE", "read by nothing yet: consensus.crdt");
    }

    @Test
    void tellsWhatIsWrong() throws IOException {
        assertThat(check("{'cluster':{'replication_factor_min':-2}}", Map.of())).isEqualTo(1);
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("service.json: cluster.replication_factor_min: found -2");
    }

    private String checkCluster(String keys, Map<String, String> env) throws IOException {
        out.reset();
        assertThat(check("{'cluster':{" + keys + "}}", env)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void warnsOfAPeerPortBeyondLoopbackWithoutASecret() throws IOException {
        for (String host : List.of("/ip4/0.0.0.0", "/ip4/192.0.2.1", "/ip6/::", "/dns4/peer.example")) {
            String keys = "'listen_multiaddress':['/ip4/127.0.0.1/tcp/1','" + host + "/tcp/2']";
            assertThat(checkCluster(keys, Map.of())).contains("WARNING: cluster.secret is empty", "on " + host + "/tcp/2.");
            assertThat(checkCluster(keys, Map.of("CLUSTER_SECRET", "ab".repeat(32)))).doesNotContain("WARNING");
        }
    }

    @Test
    void loopbackNeedsNoSecret() throws IOException {
        assertThat(checkCluster("", Map.of())).doesNotContain("WARNING").contains("open: /ip4/127.0.0.1/tcp/9096 to programs");
        assertThat(checkCluster("'listen_multiaddress':['/ip6/0:0:0:0:0:0:0:1/tcp/1','/ip4/0.0.0.0/udp/1/quic']", Map.of()))
                .doesNotContain("WARNING");
    }

    @Test
    void listsTheProxyAndThePinningServiceIfTheyListen() throws IOException {
        assertThat(checkCluster("", Map.of())).doesNotContain("IPFS proxy", "pinning service");
        assertThat(check("{'api':{'ipfsproxy':{},'pinsvcapi':{'basic_auth_credentials':{'ann':'secret'}}}}", Map.of())).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8).lines()).contains(
                "open: /ip4/127.0.0.1/tcp/9095 to programs on this machine, without a password (IPFS proxy, which changes pins)",
                "open: /ip4/127.0.0.1/tcp/9097 to programs on this machine, with a password (pinning service, which changes pins)");
    }
}
