package io.holdfast.itest.node.access;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A packed node with a proxy, and with a password on the REST API and the pinning service. JSON is written with single quotes here. */
final class ProtectedNode implements AutoCloseable {
    static final Duration BOUND = Duration.ofMinutes(1);
    static final String CID = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";
    static final String PASSWORD = "'basic_auth_credentials':{'ann':'secret'}";
    static final String NEW_PASSWORD = "'basic_auth_credentials':{'ann':'changed'}";
    static final String LOGIN = "Authorization: Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));

    final int restPort = Ports.free();
    final int pinsvcPort = Ports.free();
    final int proxyPort = Ports.free();
    final Path socket;
    final RunningNode process;
    private final FakeIpfsDaemon kubo = FakeIpfsDaemon.start();
    private final Path data;

    /** Launches the node without waiting for it. */
    ProtectedNode(Path data) throws IOException {
        this.data = data;
        socket = data.resolve("api.sock");
        write(rest(PASSWORD), pinsvc(PASSWORD));
        Map<String, String> env = Map.of("HOLDFAST_USE_IPFS", "embedded", "CLUSTER_IPFSHTTP_NODEMULTIADDRESS", kubo.multiaddress());
        // The harness sets this variable, which would override the file.
        process = Distribution.get().launch(data, env, List.of("env", "-u", "CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS"));
    }

    static String tcp(int port) {
        return "/ip4/127.0.0.1/tcp/" + port;
    }

    static String section(String keys, String... addresses) {
        return "{'http_listen_multiaddress':['" + String.join("','", addresses) + "']," + keys + "}";
    }

    static RawHttp.Answer ask(int port, String method, String target, String... headers) throws IOException {
        return RawHttp.ask("http://127.0.0.1:" + port, method, target, headers);
    }

    String rest(String keys) {
        return section(keys, tcp(restPort), "/unix" + socket);
    }

    String pinsvc(String keys) {
        return section(keys, tcp(pinsvcPort));
    }

    /** Saves these sections, and returns the log line in which the node accepts or refuses them. */
    String save(String rest, String pinsvc) throws IOException {
        int before = changes().size();
        write(rest, pinsvc);
        return eventually("the node reads the file", BOUND, this::changes, lines -> lines.size() > before).get(before);
    }

    /** Returns to the first configuration. */
    void restore() throws IOException {
        save(rest(PASSWORD), pinsvc(PASSWORD));
        awaitLogin();
    }

    void awaitLogin() {
        eventually("the password works", BOUND,
                () -> ask(restPort, "GET", "/version", LOGIN).status() == 200 && ask(pinsvcPort, "GET", "/pins", LOGIN).status() == 200);
    }

    private List<String> changes() {
        return process.log().stream().filter(line -> line.contains("service.json has changed")).toList();
    }

    private void write(String rest, String pinsvc) throws IOException {
        String json = "{'api':{'restapi':%s,'pinsvcapi':%s,'ipfsproxy':{'listen_multiaddress':'%s','node_multiaddress':'%s'}}}"
                .formatted(rest, pinsvc, tcp(proxyPort), kubo.multiaddress());
        Path next = Files.writeString(data.resolve("next.json"), json.replace('\'', '"'));
        Files.move(next, data.resolve("service.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {
        process.close();
        kubo.close();
    }
}
