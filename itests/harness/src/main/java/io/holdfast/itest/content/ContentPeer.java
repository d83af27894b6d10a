package io.holdfast.itest.content;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.Member;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A raft member with its IPFS daemon and all APIs, on ports that survive a restart. Garbage collection spares no unpinned block. */
public final class ContentPeer implements AutoCloseable {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String LOOPBACK = "/ip4/127.0.0.1/tcp/";
    /** A variable counts only if the file has its section. */
    private static final String SECTIONS = """
            "api":{"restapi":{},"ipfsproxy":{},"pinsvcapi":{}},"ipfs_connector":{"ipfshttp":{}},"informer":{"disk":{},"tags":{}},
            "monitor":{"pubsubmon":{}},"allocator":{"balanced":{}}""";
    /** Short intervals, so that a test need not wait long for metrics and retries. */
    private static final Map<String, String> SETTINGS = Map.of("CLUSTER_MDNSINTERVAL", "0s", "CLUSTER_DISABLEREPINNING", "false",
            "CLUSTER_MONITORPINGINTERVAL", "3s", "CLUSTER_PUBSUBMON_CHECKINTERVAL", "1s", "CLUSTER_IPFSHTTP_CONNECTSWARMSDELAY", "1s",
            "HOLDFAST_IPFSEMBEDDED_GCGRACE", "0s", "HOLDFAST_TRACKERDURABLE_RETRYDELAY", "1s",
            "HOLDFAST_TRACKERDURABLE_RETRYMAXDELAY", "4s", "HOLDFAST_TRACKERDURABLE_MAXATTEMPTS", "1000");

    public final String name;
    public final int restPort = Ports.free();
    public final int gatewayPort = Ports.free();
    public final int proxyPort = Ports.free();
    public final int pinningPort = Ports.free();
    private final Member member;
    /** Null with the embedded node. */
    private final KuboDaemon kubo;
    private final Path log;
    /** The last process whose lines are in the log file. */
    private RunningNode logged;

    /** The kinds of IPFS daemons. */
    public enum Daemon {
        EMBEDDED, KUBO
    }

    /**
     * Prepares a peer that would found a cluster alone.
     *
     * @param folder gets the data of the node and the daemon
     * @param logs   gets their logs
     */
    public ContentPeer(String name, Daemon daemon, Path folder, Path logs) throws IOException {
        this.name = name;
        log = Files.createDirectories(logs).resolve(name + ".log");
        member = new Member(Files.createDirectories(folder).resolve("node"));
        kubo = daemon == Daemon.KUBO ? new KuboDaemon(folder.resolve("kubo"), logs.resolve(name + "-kubo.log")) : null;
        SETTINGS.forEach(this::set);
        // a busy machine must not cause elections
        List.of("HEARTBEAT", "ELECTION", "LEADERLEASE").forEach(timeout -> set("CLUSTER_RAFT_" + timeout + "TIMEOUT", "2s"));
        set("CLUSTER_PEERNAME", name);
        set("CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS", LOOPBACK + restPort);
        set("HOLDFAST_HTTP_GATEWAYLISTENMULTIADDRESS", LOOPBACK + gatewayPort);
        set("CLUSTER_IPFSPROXY_LISTENMULTIADDRESS", LOOPBACK + proxyPort);
        set("CLUSTER_PINSVCAPI_HTTPLISTENMULTIADDRESS", LOOPBACK + pinningPort);
        // the default address could belong to a kubo of whoever runs the test
        String api = kubo == null ? "/unix" + folder.resolve("no-kubo") : LOOPBACK + kubo.apiPort;
        set("CLUSTER_IPFSPROXY_NODEMULTIADDRESS", api);
        set("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", api);
        set("HOLDFAST_USE_IPFS", kubo == null ? "embedded" : "http");
        found(List.of());
    }

    /** Founds a cluster with these peers at the first start. The list may include this peer. */
    public void found(List<ContentPeer> peers) throws IOException {
        member.found(peers.stream().filter(p -> p != this).map(p -> p.member).toList());
        Path file = data().resolve("service.json");
        Files.writeString(file, Files.readString(file).replace("\"api\":{\"restapi\":{}}", SECTIONS));
    }

    /** Sets an environment variable for the next start. */
    public void set(String variable, String value) {
        member.set(variable, value);
    }

    /** Starts the daemon and the node, unless they run. Does not wait for the node. */
    public void launch(String... args) throws IOException {
        if (kubo != null) {
            kubo.start();
        }
        if (!isRunning()) {
            saveLog();
            member.launch(args);
        }
    }

    /** Waits until the node accepts pins. */
    public void awaitReady() {
        eventually(name + " is ready", BOUND, () -> {
            if (!isRunning()) {
                throw new AssertionError(name + " has ended:\n" + String.join("\n", node().log()));
            }
            return rest("GET", "/health/ready");
        }, HttpCall.Answer::isOk);
    }

    public boolean isRunning() {
        return node() != null && node().isAlive();
    }

    public String id() {
        return member.id;
    }

    public String address() {
        return member.address();
    }

    /** The ports on which other peers and other kubos connect. */
    public List<Integer> peerPorts() {
        int port = Integer.parseInt(address().split("/")[4]);
        return kubo == null ? List.of(port) : List.of(port, kubo.swarmPort);
    }

    public Path data() {
        return member.data;
    }

    public RunningNode node() {
        return member.node();
    }

    public boolean hasKubo() {
        return kubo != null;
    }

    public KuboDaemon kubo() {
        return kubo;
    }

    public BlockFiles files() {
        return kubo == null ? new SegmentFiles(data().resolve("blocks/segments")) : kubo.files();
    }

    public HttpCall.Answer rest(String method, String target) throws IOException {
        return HttpCall.send(restPort, method, target);
    }

    /** Adds the file through the REST API, with these further parameters. */
    public HttpCall.Answer add(Sample sample, String query) throws IOException {
        String target = "/add?stream-channels=false&" + sample.layout() + "&" + query;
        return HttpCall.send(restPort, "POST", target, HttpCall.multipart(sample.bytes()), HttpCall.MULTIPART);
    }

    /** Reads a file through the gateway, which may fetch from other members. */
    public HttpCall.Answer read(String cid) throws IOException {
        return HttpCall.send(gatewayPort, "GET", "/ipfs/" + cid);
    }

    /** Reads a block through the gateway, which answers 412 if this peer's daemon lacks it. */
    public HttpCall.Answer readLocalBlock(String cid) throws IOException {
        return HttpCall.send(gatewayPort, "GET", "/ipfs/" + cid + "?format=raw", new byte[0], "Cache-Control: only-if-cached");
    }

    /** Collects the garbage of this peer's daemon. */
    public HttpCall.Answer collect() throws IOException {
        return rest("POST", "/ipfs/gc?local=true");
    }

    /** Returns those of these blocks that the daemon holds, unaltered. After a garbage collection, these are the pinned ones. */
    public Set<Block> held(Collection<Block> blocks) throws IOException {
        Set<Block> held = new HashSet<>();
        for (Block block : files().intact(blocks)) {
            if (kubo != null || isIndexed(block)) {
                held.add(block);
            }
        }
        return held;
    }

    /** The embedded node's files keep a removed block until they are compacted. */
    private boolean isIndexed(Block block) throws IOException {
        HttpCall.Answer answer = readLocalBlock(block.cid());
        if (!answer.isOk() && answer.status() != 412) {
            throw new IOException("the gateway of " + name + " answers " + answer + ", expected 200 or 412");
        }
        return answer.isOk();
    }

    private void saveLog() throws IOException {
        if (node() != null && node() != logged) {
            logged = node();
            Files.write(log, logged.log(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** Kills the node and the daemon, and completes the log file. The peer can be launched again. */
    @Override
    public void close() throws IOException {
        member.close();
        if (kubo != null) {
            kubo.kill();
        }
        saveLog();
    }

    @Override
    public String toString() {
        return name;
    }
}
