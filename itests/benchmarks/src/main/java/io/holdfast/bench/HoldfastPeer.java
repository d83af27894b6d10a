package io.holdfast.bench;

import io.holdfast.itest.ClassArchives;
import io.holdfast.itest.Distribution;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import io.holdfast.itest.Shell;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A packed node with raft. */
final class HoldfastPeer implements Member {
    private static final String ON_LOOPBACK = "/ip4/127.0.0.1/tcp/";

    private final Distribution distribution;
    private final Path data;
    private final String id;
    private final URI rest;
    private final Map<String, String> env = new HashMap<>();
    private RunningNode node;

    /** Prepares a peer that pins on the daemon at this address. */
    HoldfastPeer(Path data, String ipfs) throws IOException {
        this(Distribution.get(), data, ipfs);
        env.putAll(ClassArchives.made().with(Map.of()));
    }

    /** Prepares a peer of this distribution. It uses no class archive. */
    HoldfastPeer(Distribution distribution, Path data, String ipfs) throws IOException {
        this.distribution = distribution;
        this.data = data;
        Distribution.Result made = distribution.run(data, Map.of(), "init");
        if (made.status() != 0) {
            throw new IOException("init: " + made.output());
        }
        id = Identity.of(data);
        int port = Ports.free();
        rest = URI.create("http://127.0.0.1:" + port);
        env.put("CLUSTER_SECRET", "ab".repeat(32));
        env.put("CLUSTER_MDNSINTERVAL", "0s");
        env.put("CLUSTER_LISTENMULTIADDRESS", ON_LOOPBACK + Ports.free());
        env.put("CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS", ON_LOOPBACK + port);
        env.put("HOLDFAST_USE_IPFS", "http");
        env.put("CLUSTER_IPFSHTTP_NODEMULTIADDRESS", ipfs);
        found(List.of());
    }

    /** Founds a cluster with these at the first start. */
    void found(List<HoldfastPeer> others) throws IOException {
        String ids = others.stream().map(o -> '"' + o.id + '"').collect(Collectors.joining(","));
        Files.writeString(data.resolve("service.json"), """
                {"cluster":{},"api":{"restapi":{}},"consensus":{"raft":{"init_peerset":[%s]}}}
                """.formatted(ids));
        env.put("CLUSTER_PEERADDRESSES", others.stream().map(HoldfastPeer::address).collect(Collectors.joining(",")));
    }

    private String address() {
        return env.get("CLUSTER_LISTENMULTIADDRESS") + "/p2p/" + id;
    }

    @Override
    public void launch() {
        node = distribution.launch(data, env);
    }

    /** Joins the cluster of this one. */
    void join(HoldfastPeer member) {
        node = distribution.launch(data, env, "--bootstrap", member.address());
    }

    /** The one of these that leads, as this one sees it. */
    HoldfastPeer leader(List<HoldfastPeer> all) throws IOException {
        try (Shell console = new Shell(data)) {
            String leader = console.run("holdfast:leader").trim();
            return all.stream().filter(p -> p.id.equals(leader)).findFirst().orElseThrow(() -> new IOException("who is " + leader));
        }
    }

    @Override
    public URI rest() {
        return rest;
    }

    @Override
    public Proc proc() {
        return new Proc(node.pid());
    }

    @Override
    public boolean runs() {
        return node != null && node.isAlive();
    }

    @Override
    public void kill() {
        node.kill9();
    }

    @Override
    public void stop() {
        node.stop();
    }

    @Override
    public void close() {
        if (node != null) {
            node.close();
        }
    }
}
