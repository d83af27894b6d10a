package io.holdfast.itest;

import static io.holdfast.itest.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One packed node with raft, on loopback, that is started and ended as a test likes. */
public final class Member implements AutoCloseable {
    private static final Duration BOUND = Duration.ofMinutes(1);
    /** Several may start at the same time, beside a load. */
    private static final Duration START = Duration.ofMinutes(2);
    private static final String SECRET = "0123456789abcdef".repeat(4);
    private static final Pattern ID = Pattern.compile("\"id\":\\s*\"([^\"]+)\"");
    private static final Pattern LINE_ID = Pattern.compile("^\\{\"id\":\"([^\"]+)\".*", Pattern.MULTILINE);

    public final Path data;
    public final String id;
    private final int port;
    private final Map<String, String> env = new HashMap<>();
    private Distribution distribution = Distribution.get();
    private RunningNode node;

    /** Has an identity, and raft without anybody to found with. */
    public Member(Path data) throws IOException {
        this.data = data;
        Distribution.Result made = Distribution.get().run(data, Map.of(), "init");
        if (made.status() != 0) {
            throw new AssertionError(made.output());
        }
        Matcher m = ID.matcher(Files.readString(data.resolve("identity.json")));
        if (!m.find()) {
            throw new AssertionError("no id in identity.json");
        }
        id = m.group(1);
        port = Ports.free();
        env.put("CLUSTER_SECRET", SECRET);
        env.put("CLUSTER_LISTENMULTIADDRESS", "/ip4/127.0.0.1/tcp/" + port);
        found(List.of());
    }

    /** Founds with these, at the first start. */
    public void found(List<Member> others) throws IOException {
        String ids = others.stream().map(o -> '"' + o.id + '"').collect(Collectors.joining(","));
        Files.writeString(data.resolve("service.json"), """
                {"cluster":{},"api":{"restapi":{}},"consensus":{"raft":{"init_peerset":[%s]}}}
                """.formatted(ids));
        env.put("CLUSTER_PEERADDRESSES", others.stream().map(Member::address).collect(Collectors.joining(",")));
    }

    /** Begins alone, with a consensus that knows nobody else. */
    public void local() throws IOException {
        Files.writeString(data.resolve("service.json"), """
                {"cluster":{},"api":{"restapi":{}}}
                """);
    }

    /** From the next start on it is a node of this distribution. */
    public void use(Distribution other) {
        distribution = other;
    }

    public Distribution distribution() {
        return distribution;
    }

    public void set(String variable, String value) {
        env.put(variable, value);
    }

    public String address() {
        return "/ip4/127.0.0.1/tcp/" + port + "/p2p/" + id;
    }

    public void start(String... args) {
        launch(args);
        serving();
    }

    /** As {@link #start}, without waiting. */
    public void launch(String... args) {
        node = distribution.launch(data, env, args);
    }

    public void serving() {
        node.awaitServing(START);
    }

    public RunningNode node() {
        return node;
    }

    /** Pins, whatever the cluster goes through. */
    public void pin(String cid) {
        eventually(cid + " is pinned", BOUND, () -> node.post("/pins/" + cid).statusCode(), status -> status == 200);
    }

    /** The peers that it lists; none with an error. */
    public List<String> peers() throws IOException, InterruptedException {
        String body = node.get("/peers").body();
        return LINE_ID.matcher(body).results().filter(r -> r.group().contains("\"error\":\"\"")).map(r -> r.group(1)).sorted().toList();
    }

    public void sees(Member... members) {
        List<String> ids = List.of(members).stream().map(m -> m.id).sorted().toList();
        eventually(data.getFileName() + " sees " + ids, BOUND, this::peers, ids::equals);
    }

    public void has(String... cids) {
        for (String cid : cids) {
            eventually(data.getFileName() + " has " + cid, BOUND, () -> node.get("/allocations/" + cid).statusCode(),
                    status -> status == 200);
        }
    }

    @Override
    public void close() {
        if (node != null) {
            node.close();
        }
    }
}
