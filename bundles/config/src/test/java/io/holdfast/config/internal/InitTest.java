package io.holdfast.config.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.config.ConfigCheck;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitTest {
    @TempDir
    Path temp;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int init(Path folder, Map<String, String> env, String... args) {
        return new Init(folder, env, new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(List.of(args));
    }

    @Test
    void writesWhatIsThenAccepted() throws IOException {
        Path folder = temp.resolve("new");
        assertThat(init(folder, Map.of())).isZero();
        assertThat(ConfigCheck.validate(folder, Map.of())).isEmpty();
        Settings settings = ConfigFiles.settings(folder, Map.of());
        assertThat(settings.text("cluster", "secret")).hasSize(64);
        assertThat(settings.text("holdfast.use", "ipfs")).isEqualTo("embedded");
        assertThat(settings.runs(Schema.RESTAPI)).isTrue();
        assertThat(Sections.unused(settings)).isEmpty();
        assertThat(mode(folder)).isEqualTo("rwx------");
        assertThat(mode(folder.resolve("service.json"))).isEqualTo("rw-------");
        assertThat(mode(folder.resolve("identity.json"))).isEqualTo("rw-------");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("configuration written to ").contains("identity written to ");
    }

    @Test
    void writesEveryKeyWithItsDefault() throws IOException {
        Path folder = temp.resolve("new");
        init(folder, Map.of());
        ConfigFiles.settings(folder, Map.of()).values().forEach((path, values) -> values.forEach((name, value) -> {
            Key key = Schema.section(path).key(name).orElseThrow();
            if (name.equals("disable_repinning")) {
                assertThat(value).isEqualTo(false);
            } else if (name.equals("allowed_hosts")) {
                assertThat(value).isEqualTo(List.of("localhost"));
            } else if (key.standard() != null && !path.equals(Schema.USE)) {
                assertThat(value).as(path + "." + name).isEqualTo(key.standard());
            }
        }));
    }

    @Test
    void doesNotReplaceUnlessTold() throws IOException {
        init(temp, Map.of());
        String before = Files.readString(temp.resolve("service.json"));
        String identity = Files.readString(temp.resolve("identity.json"));
        assertThat(init(temp, Map.of())).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo(temp.resolve("service.json") + ": found one, expected none: --force replaces it\n");
        assertThat(Files.readString(temp.resolve("service.json"))).isEqualTo(before);
        assertThat(init(temp, Map.of(), "--force")).isZero();
        assertThat(Files.readString(temp.resolve("service.json"))).as("the secret stays").isEqualTo(before);
        assertThat(Files.readString(temp.resolve("identity.json"))).isEqualTo(identity);
    }

    @Test
    void writesAClusterOfSeveralPeers() throws IOException {
        String b = "12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa";
        String c = "12D3KooWCKq9ZvccjmCqhBbPsrgpAKBHWQpgB61ruM19CyAvH1Cp";
        String addresses = "/ip4/10.0.0.2/tcp/9096/p2p/" + b + ",/dns4/c/tcp/9096/p2p/" + c;
        assertThat(init(temp, Map.of(), "--consensus", "raft", "--peers", addresses)).isZero();
        assertThat(ConfigCheck.validate(temp, Map.of())).isEmpty();
        Settings settings = ConfigFiles.settings(temp, Map.of());
        assertThat(settings.section(Schema.RAFT)).containsEntry("init_peerset", List.of(b, c)).containsEntry("commit_retries", 1L);
        assertThat(Sections.properties(settings).get(Schema.section(Schema.USE).pid())).containsEntry("consensus", "raft");
        assertThat(Files.readString(temp.resolve("peerstore"))).isEqualTo(addresses.replace(",", "\n") + "\n");
    }

    @Test
    void writesThePeerstoreWhereItIsLookedFor() throws IOException {
        String address = "/ip4/10.0.0.2/tcp/9096/p2p/12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa";
        assertThat(init(temp, Map.of("CLUSTER_PEERSTOREFILE", "others"), "--consensus", "raft", "--peers", address)).isZero();
        assertThat(Files.readString(temp.resolve("others"))).isEqualTo(address + "\n");
    }

    @Test
    void refusesPeersThatMakeNoCluster() {
        assertThat(init(temp, Map.of(), "--consensus", "paxos")).isEqualTo(2);
        assertThat(init(temp, Map.of(), "--peers", "/ip4/10.0.0.2/tcp/9096/p2p/12D3KooWCd3eX8r5ihRvzK7P1yPq5aakaBJhG5GNj18YTztPhoCa")).isEqualTo(2);
        assertThat(init(temp, Map.of(), "--consensus", "raft", "--peers", "/ip4/10.0.0.2/tcp/9096")).isEqualTo(2);
        assertThat(init(temp, Map.of(), "--consensus", "raft", "--peers", "10.0.0.2")).isEqualTo(2);
        assertThat(init(temp, Map.of(), "--consensus", "raft", "--from", "x")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--consensus: found paxos, expected raft, crdt, local", "expected both",
                "--peers: found /ip4/10.0.0.2/tcp/9096, expected /p2p/<peer ID> at its end\n", "expected --from alone");
        assertThat(temp.resolve("service.json")).doesNotExist();
    }

    @Test
    void writesWhatTheEnvironmentSays() throws IOException {
        init(temp, Map.of("CLUSTER_PEERNAME", "bob", "CLUSTER_PUBSUB_DFACTOR", "9", "CLUSTER_FOLLOWERMODE", "true"), "--ipfs", "/ip4/10.1.1.1/tcp/5001");
        Settings settings = ConfigFiles.settings(temp, Map.of());
        assertThat(settings.text("cluster", "peername")).isEqualTo("bob");
        assertThat(settings.section("cluster")).containsEntry("follower_mode", true);
        assertThat((Map<?, ?>) settings.section("cluster").get("pubsub")).containsEntry(k("d_factor"), v(9L)).hasSize(6);
        assertThat(settings.text(Schema.IPFSHTTP, "node_multiaddress")).isEqualTo("/ip4/10.1.1.1/tcp/5001");
        assertThat(settings.text("holdfast.use", "ipfs")).isEqualTo("http");
    }

    @Test
    void theVariableOfADaemonMakesItServe() throws IOException {
        init(temp, Map.of("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", "/dns4/ipfs0/tcp/5001"));
        Settings settings = ConfigFiles.settings(temp, Map.of());
        assertThat(settings.text(Schema.IPFSHTTP, "node_multiaddress")).isEqualTo("/dns4/ipfs0/tcp/5001");
        assertThat(settings.text("holdfast.use", "ipfs")).isEqualTo("http");
    }

    @Test
    void theOptionForADaemonWinsOverAVariableForTheEmbeddedNode() throws IOException {
        init(temp, Map.of("HOLDFAST_USE_IPFS", "embedded"), "--ipfs", "/ip4/10.1.1.1/tcp/5001");
        assertThat(ConfigFiles.settings(temp, Map.of()).text("holdfast.use", "ipfs")).isEqualTo("http");
    }

    @Test
    void takesSecretNameAndListeners() throws IOException {
        String secret = "ab".repeat(32);
        assertThat(init(temp, Map.of("CLUSTER_PEERNAME", "other"), "--secret", secret, "--name=ams-1", "--listen", "/ip4/10.0.0.1/tcp/9196",
                "--rest", "/ip4/0.0.0.0/tcp/9094", "--gateway=/ip4/0.0.0.0/tcp/8081")).isZero();
        Settings settings = ConfigFiles.settings(temp, Map.of());
        assertThat(settings.section("cluster")).containsEntry("secret", secret).containsEntry("peername", "ams-1")
                .containsEntry("listen_multiaddress", List.of("/ip4/10.0.0.1/tcp/9196"));
        assertThat(settings.section(Schema.RESTAPI)).containsEntry("http_listen_multiaddress", List.of("/ip4/0.0.0.0/tcp/9094"));
        assertThat(settings.section("holdfast.http")).containsEntry("gateway_listen_multiaddress", List.of("/ip4/0.0.0.0/tcp/8081"));
        assertThat(init(temp, Map.of(), "--force", "--secret", "short")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("init: --secret: found a text of 5 characters, expected 64 hexadecimal digits or nothing\n");
    }

    @Test
    void writesTheFilesOfAWholeCluster() throws IOException {
        assertThat(init(temp, Map.of(), "--hosts", "ams-1,10.0.0.2,::1", "--rest", "/ip4/0.0.0.0/tcp/9094")).isZero();
        Map<String, Settings> peers = new LinkedHashMap<>();
        for (String host : List.of("ams-1", "10.0.0.2", "::1")) {
            assertThat(ConfigCheck.validate(temp.resolve(host), Map.of())).isEmpty();
            peers.put(host, ConfigFiles.settings(temp.resolve(host), Map.of()));
        }
        assertThat(peers.values()).extracting(s -> s.text("cluster", "secret")).allMatch(s -> s.length() == 64).containsOnly(peers.get("ams-1").text("cluster", "secret"));
        assertThat(peers).allSatisfy((host, settings) -> assertThat(settings.text("cluster", "peername")).isEqualTo(host));
        String first = Identity.read(temp.resolve("ams-1"), peers.get("ams-1"), Map.of()).orElseThrow().id().toString();
        String second = Identity.read(temp.resolve("10.0.0.2"), peers.get("10.0.0.2"), Map.of()).orElseThrow().id().toString();
        assertThat(Files.readAllLines(temp.resolve("::1/peerstore")))
                .containsExactly("/dns4/ams-1/tcp/9096/p2p/" + first, "/ip4/10.0.0.2/tcp/9096/p2p/" + second);
        assertThat(peers.get("::1").section(Schema.RAFT)).containsEntry("init_peerset", List.of(first, second));
        String before = Files.readString(temp.resolve("ams-1/service.json"));
        assertThat(init(temp, Map.of(), "--hosts", "ams-1,c")).isEqualTo(1);
        assertThat(temp.resolve("c")).doesNotExist();
        assertThat(init(temp, Map.of(), "--hosts", "10.0.0.2,::1,ams-1", "--force", "--rest", "/ip4/0.0.0.0/tcp/9094")).isZero();
        assertThat(ConfigFiles.settings(temp.resolve("ams-1"), Map.of()).text("cluster", "secret")).isEqualTo(peers.get("ams-1").text("cluster", "secret"));
        assertThat(before).contains(second);
    }

    @Test
    void refusesHostsThatAreNone() {
        assertThat(init(temp, Map.of(), "--hosts", "a,../b")).isEqualTo(2);
        assertThat(init(temp, Map.of(), "--hosts", "a:9096,b")).isEqualTo(2);
        assertThat(init(temp, Map.of(), "--hosts", "a,a")).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("""
                init: --hosts: found "../b", expected a host name or an IP address, without a port
                init: --hosts: found "a:9096", expected a host name or an IP address, without a port
                init: --hosts: found a host twice, expected each once
                """);
    }

    // assertj wants the wildcard's own type
    @SuppressWarnings("unchecked")
    private static <T> T k(Object key) {
        return (T) key;
    }

    @SuppressWarnings("unchecked")
    private static <T> T v(Object value) {
        return (T) value;
    }

    @Test
    void takesAnotherFoldersFiles() throws IOException {
        Path from = RealFilesTest.folder("raft");
        assertThat(init(temp.resolve("new"), Map.of(), "--from", from.toString())).isZero();
        for (String file : new String[] {"service.json", "identity.json"}) {
            assertThat(temp.resolve("new").resolve(file)).hasSameTextualContentAs(from.resolve(file));
        }
        assertThat(init(temp.resolve("other"), Map.of(), "--from", temp.resolve("none").toString())).isEqualTo(1);
        assertThat(temp.resolve("other")).doesNotExist();
    }

    @Test
    void writesNothingWhenSomethingIsWrong() {
        Path folder = temp.resolve("new");
        assertThat(init(folder, Map.of("CLUSTER_REPLICATIONFACTORMIN", "-2"))).isEqualTo(1);
        assertThat(init(folder, Map.of(), "--ipfs", "localhost")).isEqualTo(1);
        assertThat(init(folder, Map.of(), "--ipfs")).isEqualTo(2);
        assertThat(init(folder, Map.of(), "--what")).isEqualTo(2);
        assertThat(folder).doesNotExist();
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("""
                CLUSTER_REPLICATIONFACTORMIN: found -2, expected -1 or a number from 1
                init: --ipfs: found "localhost", expected a multiaddress with /tcp/<port>, or /unix/<path>
                init: found nothing behind --ipfs, expected a value
                init: found --what, expected an option that init --help names
                """);
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
