package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * ipfs-cluster-ctl 1.1.6 asks a packed node over libp2p: on the REST API's own host without a secret, and on the cluster's host with it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestApiOverLibp2pIT {
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final String SECRET = "0123456789abcdef".repeat(4);
    private static final Pattern KEY = Pattern.compile("\"id\": \"([^\"]+)\",\\s*\"private_key\": \"([^\"]+)\"");
    private static final Pattern ADDRESS = Pattern.compile("^\\{\"id\":\"[^\"]+\",\"addresses\":\\[\"([^\"]+)\"");

    private Path folder;
    private RunningNode node;
    private String keys;
    private String ownHost;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        Peers.Output init = Peers.run(Map.of("IPFS_CLUSTER_PATH", folder.resolve("key").toString()), "ipfs-cluster-service", "init");
        assertThat(init.status()).as(init.text()).isZero();
        Matcher key = KEY.matcher(Files.readString(folder.resolve("key/identity.json")));
        assertThat(key.find()).isTrue();
        String address = "/ip4/127.0.0.1/tcp/" + Ports.free();
        keys = "\"libp2p_listen_multiaddress\":\"" + address + "\",\"id\":\"" + key.group(1) + "\",\"private_key\":\"" + key.group(2)
                + "\"";
        ownHost = address + "/p2p/" + key.group(1);
        Files.createDirectories(folder.resolve("data"));
        configure("");
        node = Distribution.get().start(folder.resolve("data"), Map.of());
    }

    @AfterAll
    void stop() {
        assertThat(node.stop()).isZero();
        assertThat(node.log()).noneMatch(l -> l.contains("\tat "));
    }

    private void configure(String more) throws Exception {
        Files.writeString(folder.resolve("data/service.json"),
                "{\"cluster\":{\"secret\":\"" + SECRET + "\"},\"consensus\":{\"raft\":{}},\"api\":{\"restapi\":{" + keys + more + "}}}");
    }

    private static Peers.Output ctl(String host, String... words) throws Exception {
        List<String> all = new ArrayList<>(List.of("--host", host));
        all.addAll(List.of(words));
        return Peers.run(Map.of(), "ipfs-cluster-ctl", all.toArray(new String[0]));
    }

    private static String text(Peers.Output output) {
        assertThat(output.status()).as(output.text()).isZero();
        return output.text();
    }

    @Test
    void theOwnHostNeedsNoSecret() throws Exception {
        eventually("it answers", BOUND, () -> ctl(ownHost, "version").text().strip(), v -> v.equals("1.1.6"));
        Path file = Files.write(folder.resolve("big"), new byte[5_000_000]);
        String root = text(ctl(ownHost, "add", "-Q", file.toString())).strip();
        assertThat(text(ctl(ownHost, "pin", "ls"))).contains(root);
        assertThat(ctl(ownHost, "pin", "ls", "QmYwAPJzv5CZsnA625s3Xf2nemtYgPpHdWEz79ojWnPbdG").text()).contains("Code: 404");
    }

    @Test
    void theClustersHostNeedsTheSecret() throws Exception {
        String address = eventually("it listens", BOUND, () -> ADDRESS.matcher(node.get("/id").body()), Matcher::find).group(1);
        assertThat(text(ctl(address, "--secret", SECRET, "id"))).startsWith(address.substring(address.lastIndexOf('/') + 1));
        assertThat(ctl(address, "--timeout", "5", "id").status()).isNotZero();
    }

    @Test
    void passwordsHoldThereToo() throws Exception {
        configure(",\"basic_auth_credentials\":{\"me\":\"mine\"}");
        eventually("a password is asked for", BOUND, () -> ctl(ownHost, "id").text(), t -> t.contains("Code: 401"));
        assertThat(text(ctl(ownHost, "--basic-auth", "me:mine", "version")).strip()).isEqualTo("1.1.6");
        assertThat(ctl(ownHost, "--basic-auth", "me:yours", "version").text()).contains("Code: 401");
        configure("");
        eventually("no password is asked for", BOUND, () -> ctl(ownHost, "id").status(), s -> s == 0);
    }

    @Test
    void noRequestFailsWhileTheApiIsSwapped() throws Exception {
        eventually("it answers", BOUND, () -> ctl(ownHost, "version").status(), s -> s == 0);
        AtomicBoolean isOver = new AtomicBoolean();
        AtomicInteger answers = new AtomicInteger();
        ExecutorService client = Executors.newSingleThreadExecutor();
        try (Shell shell = new Shell(node.data())) {
            Matcher api = Pattern.compile("(\\d+)\\|[^\\n]*\\|\\s*io\\.holdfast\\.api-rest ").matcher(shell.run("felix:lb -s"));
            assertThat(api.find()).isTrue();
            Future<?> asking = client.submit(() -> {
                while (!isOver.get()) {
                    text(ctl(ownHost, "pin", "ls"));
                    answers.incrementAndGet();
                }
                return null;
            });
            for (int swaps = 0; swaps < 3; swaps++) {
                int before = answers.get();
                shell.run("felix:stop " + api.group(1));
                shell.run("felix:start " + api.group(1));
                eventually("answers go on", BOUND, () -> asking.isDone() || answers.get() > before + 1);
            }
            isOver.set(true);
            asking.get();
        } finally {
            isOver.set(true);
            client.shutdown();
        }
    }
}
