package io.holdfast.itest.interop;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Distribution;
import io.holdfast.itest.Member;
import io.holdfast.itest.RunningNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Content reaches a real kubo from a backup, and leaves it after a switch of connectors. */
class ContentTransferIT {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String KUBO = "CLUSTER_IPFSHTTP_NODEMULTIADDRESS";
    private static final String USE = "HOLDFAST_USE_IPFS";
    /** A new kubo pins this by itself. */
    private static final String EMPTY_FOLDER = "QmUNLLsPACCz1vLxQVkXqqLX5R1X345qqfHbsf67hvA3Nn";
    private static final Pattern CID = Pattern.compile("\"cid\":\"([^\"]+)\"");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    Path folder;
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private final Map<String, byte[]> content = new HashMap<>();

    @AfterEach
    void stopAll() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    private <T extends AutoCloseable> T closedLater(T started) {
        running.push(started);
        return started;
    }

    private Kubo kubo(String name) throws Exception {
        return closedLater(Kubo.online(Files.createDirectory(folder.resolve(name))));
    }

    private String add(RunningNode node, String query, int size) throws Exception {
        byte[] bytes = new byte[size];
        new Random(content.size()).nextBytes(bytes);
        String answer = eventually("the add", BOUND, () -> node.upload(query, bytes), r -> r.statusCode() == 200).body();
        String cid = CID.matcher(answer).results().reduce((first, last) -> last).orElseThrow().group(1);
        content.put(cid, bytes);
        return cid;
    }

    private void servesAllContent(RunningNode node) throws Exception {
        for (Map.Entry<String, byte[]> file : content.entrySet()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(node.gateway() + "/ipfs/" + file.getKey())).build();
            assertThat(HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray()).body()).as(file.getKey()).isEqualTo(file.getValue());
        }
    }

    private void holdfast(Path data, Map<String, String> env, String... args) {
        Distribution.Result result = Distribution.get().run(data, env, args);
        assertThat(result.status()).as(result.output()).isZero();
    }

    private static List<String> pinsOf(Kubo kubo) throws Exception {
        return Stream.of(kubo.ipfs("pin", "ls", "-q", "--type=recursive"), kubo.ipfs("pin", "ls", "-q", "--type=direct"))
                .flatMap(listed -> listed.text().lines()).filter(cid -> !cid.equals(EMPTY_FOLDER)).toList();
    }

    private static List<String> pinsetOf(RunningNode node, String filter) throws Exception {
        return CID.matcher(node.get("/allocations?filter=" + filter).body()).results().map(found -> found.group(1)).toList();
    }

    private static void awaitTransfer(RunningNode node, String name) {
        eventually("the transfer", BOUND, () -> node.get("/transfers").body(),
                all -> all.contains("{\"name\":\"" + name + "\",\"phase\":\"done\""));
    }

    @Test
    void contentGoesFromTheEmbeddedNodeThroughABackupIntoKuboAndBack() throws Exception {
        String backups = folder.resolve("backups").toString();
        RunningNode first = closedLater(Distribution.get().start(folder.resolve("first")));
        add(first, "name=large", 34 << 20);
        add(first, "name=sharded&shard=true&shard-size=600000", 1 << 20);
        List<String> held = pinsetOf(first, "pin,clusterdag-pin,shard-pin");
        holdfast(first.data(), Map.of(), "backup", "--content", backups);
        first.close();
        Kubo kubo = kubo("kubo");
        Path data = folder.resolve("second");

        holdfast(data, Map.of(KUBO, kubo.multiaddress(), USE, "http"), "restore", backups);

        assertThat(pinsOf(kubo)).hasSize(4).containsExactlyInAnyOrderElementsOf(held);
        assertThat(kubo.ipfs("repo", "gc").status()).isZero();
        try (Stream<Path> files = Files.list(Path.of(backups, "blocks"))) {
            Peers.Output imported = kubo.ipfs("dag", "import", files.map(Path::toString).filter(f -> f.endsWith(".car")).findFirst().get());
            assertThat(imported.status()).as(imported.text()).isZero();
        }
        RunningNode second = closedLater(Distribution.get().start(data, Map.of(KUBO, kubo.multiaddress(), USE, "http")));
        servesAllContent(second);

        second.exec("use ipfs embedded");

        servesAllContent(second);
        awaitTransfer(second, "http");
        kubo.kill();
        servesAllContent(second);
        eventually("all is pinned", BOUND, () -> second.get("/pins?filter=pinned").body().lines().count(), count -> count == 4);
    }

    private Member member(String name, Kubo kubo, Member... joins) throws Exception {
        Member member = closedLater(new Member(folder.resolve(name)));
        member.set(KUBO, kubo.multiaddress());
        member.set(USE, "http");
        member.start(joins.length == 0 ? new String[0] : new String[] {"--bootstrap", joins[0].address()});
        return member;
    }

    /** The last steps of docs/operating.md, with a kubo beside each peer and a replication factor of 2. */
    @Test
    @EnabledIfSystemProperty(named = "holdfast.transfer.cluster", matches = "true")
    void aClusterThatIsLostCompletelyComesBackWithTwoCopiesOfEachPin() throws Exception {
        Member one = member("peer1", kubo("kubo1"));
        Member two = member("peer2", kubo("kubo2"), one);
        Member three = member("peer3", kubo("kubo3"), one);
        one.sees(one, two, three);
        String twice = "replication-min=2&replication-max=2&";
        add(one.node(), twice + "name=here&user-allocations=" + one.id + "," + two.id, 700_000);
        String elsewhere = add(two.node(), twice + "name=elsewhere&user-allocations=" + two.id + "," + three.id, 700_000);
        add(one.node(), twice + "name=sharded&shard=true&shard-size=600000", 1 << 20);
        one.has(elsewhere);
        List<String> placed = pinsetOf(one.node(), "pin,shard-pin");
        String backups = folder.resolve("backups").toString();
        holdfast(one.data, Map.of(), "backup", "--content", backups);
        stopAll();
        Files.move(one.data, folder.resolve("peer1.lost"));
        List<Kubo> kubos = List.of(kubo("kubo4"), kubo("kubo5"), kubo("kubo6"));

        holdfast(one.data, Map.of(KUBO, kubos.get(0).multiaddress(), USE, "http"), "restore", backups);
        one.set(KUBO, kubos.get(0).multiaddress());
        closedLater(one).start();
        awaitTransfer(one.node(), "restore");
        kubos.get(0).ipfs("repo", "gc");
        member("peer4", kubos.get(1), one);
        Member last = member("peer5", kubos.get(2), one);

        eventually("two copies of each pin", BOUND, () -> {
            List<String> copies = new ArrayList<>();
            for (Kubo kubo : kubos) {
                copies.addAll(pinsOf(kubo));
            }
            return placed.stream().map(cid -> copies.stream().filter(cid::equals).count()).toList() + one.node().get("/pins").body();
        }, found -> found.startsWith("[2, 2, 2, 2]"));
        eventually("no lost peer has a pin", BOUND, () -> last.node().get("/allocations?filter=all").body(),
                pinset -> !pinset.contains(two.id) && !pinset.contains(three.id));
        assertThat(last.node().get("/allocations/" + elsewhere).body())
                .contains("\"name\":\"elsewhere\"", "\"replication_factor_min\":2", "\"replication_factor_max\":2");
        for (Kubo kubo : kubos) {
            kubo.ipfs("repo", "gc");
            assertThat(kubo.ipfs("pin", "verify").text()).isEmpty();
        }
        last.node().exec("use ipfs embedded");
        servesAllContent(last.node());
    }
}
