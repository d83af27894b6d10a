package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Member;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Files that some of the peers are to hold: whatever happens to the peers, each is on as many as it needs in the end, and can be read
 * there. Two of three peers, or three of five with {@code -Dholdfast.placement.peers=5}.
 */
class PlacementIT {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Pattern ALLOCATIONS = Pattern.compile("\"allocations\":\\[([^]]*)]");
    private static final Pattern CID = Pattern.compile("\"cid\":\"([^\"]+)\"");
    private static final int PEERS = Integer.getInteger("holdfast.placement.peers", 3);
    private static final int COPIES = PEERS / 2 + 1;
    private static final String FACTORS = "replication-min=" + COPIES + "&replication-max=" + COPIES;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Member> all = new ArrayList<>();
    private final List<String> cids = new ArrayList<>();
    @TempDir
    private Path folder;

    /** Makes all peers and starts them together. */
    private void start(String... variables) throws IOException {
        for (int i = 0; i < PEERS; i++) {
            all.add(new Member(folder.resolve("peer" + i)));
        }
        for (Member m : all) {
            m.found(all.stream().filter(o -> o != m).toList());
            m.set("CLUSTER_PEERNAME", m.data.getFileName().toString());
            m.set("CLUSTER_DISABLEREPINNING", "false");
            m.set("CLUSTER_MONITORPINGINTERVAL", "1s");
            m.set("HOLDFAST_PLACEMENT_REPINDELAY", "1s");
            for (int i = 0; i < variables.length; i += 2) {
                m.set(variables[i], variables[i + 1]);
            }
        }
    }

    private void serve() {
        all.forEach(Member::launch);
        all.forEach(Member::serving);
    }

    @AfterEach
    void stop() {
        all.forEach(Member::close);
        all.forEach(m -> assertThat(m.node().log()).as("traces in the log").noneMatch(l -> l.contains("\tat ")));
    }

    private static String text(int number) {
        return ("file " + number + "\n").repeat(50_000);
    }

    /** The answer to an upload of the file of this number. */
    private static HttpResponse<String> upload(Member to, int number, String query) throws IOException, InterruptedException {
        return to.node().upload(query, text(number).getBytes(StandardCharsets.UTF_8));
    }

    private static String add(Member to, int number, String query) throws IOException, InterruptedException {
        HttpResponse<String> added = upload(to, number, query);
        assertThat(added.statusCode()).as(added.body()).isEqualTo(200);
        Matcher cid = CID.matcher(added.body());
        assertThat(cid.find()).as(added.body()).isTrue();
        return cid.group(1);
    }

    private static TreeSet<String> holders(Member asked, String cid) throws IOException, InterruptedException {
        Matcher found = ALLOCATIONS.matcher(asked.node().get("/allocations/" + cid).body());
        TreeSet<String> peers = new TreeSet<>();
        if (found.find() && !found.group(1).isEmpty()) {
            Stream.of(found.group(1).split(",")).forEach(p -> peers.add(p.replace("\"", "")));
        }
        return peers;
    }

    private List<Member> without(Member... gone) {
        return all.stream().filter(m -> !List.of(gone).contains(m)).toList();
    }

    /** Each file is on enough of these, pinned, and can be read there. */
    private void eachIsOn(List<Member> members) throws Exception {
        for (int i = 0; i < cids.size(); i++) {
            String cid = cids.get(i);
            List<Member> on = eventually(cid + " is pinned on " + COPIES + " of " + members.stream().map(m -> m.id).toList(), BOUND,
                    () -> pinnedOn(cid, members), there -> there.size() == COPIES);
            for (Member m : on) {
                URI there = URI.create(m.node().gateway() + "/ipfs/" + cid);
                assertThat(http.send(HttpRequest.newBuilder(there).build(),
                        HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8)).body()).isEqualTo(text(i));
            }
        }
    }

    /** Those that are to hold it, and do; nobody while somebody else is to hold it, too. */
    private static List<Member> pinnedOn(String cid, List<Member> members) throws IOException, InterruptedException {
        TreeSet<String> wanted = holders(members.get(0), cid);
        List<Member> on = new ArrayList<>();
        for (Member m : members) {
            if (wanted.remove(m.id) && m.node().get("/pins/" + cid + "?local=true").body().contains("\"status\":\"pinned\"")) {
                on.add(m);
            }
        }
        return wanted.isEmpty() ? on : List.of();
    }

    @Test
    void eachFileIsOnEnoughPeersWhateverHappensToThem() throws Exception {
        start();
        serve();
        Member a = all.get(0);
        Member b = all.get(1);
        Member c = all.get(2);
        for (int i = 0; i < 2 * PEERS; i++) {
            cids.add(add(all.get(i % PEERS), i, FACTORS));
        }
        eachIsOn(all);

        String one = add(a, 99, "replication-min=1&replication-max=1&user-allocations=" + c.id);
        assertThat(holders(a, one)).containsExactly(c.id);
        HttpResponse<String> refused = a.node().post("/pins/" + cids.get(0) + "?replication-min=9&replication-max=9");
        assertThat(refused.body()).contains("not enough peers to allocate CID. Needed at least: " + (9 - COPIES),
                "There are no more members");

        assertThat(a.node().exec("holdfast:drain peer2")).contains("hands its pins over");
        eventually("nothing is left there", BOUND, () -> holders(a, one), peers -> !peers.contains(c.id));
        eachIsOn(without(c));
        assertThat(a.node().exec("holdfast:explain " + one)).contains("it is being drained");
        a.node().exec("holdfast:drain --stop " + c.id);
        eventually("it takes pins again", BOUND, () -> a.node().exec("holdfast:placement"), text -> !text.contains("it is being drained"));

        b.node().kill9();
        eachIsOn(without(b));
        b.start();
        b.sees(all.toArray(Member[]::new));

        HttpResponse<String> removed = c.node().delete("/peers/" + c.id);
        assertThat(removed.statusCode()).as(removed.body()).isEqualTo(204);
        eachIsOn(without(c));
        eventually("no pin is short", BOUND, () -> a.node().get("/pins?short=true").body(), String::isEmpty);
        assertThat(c.node().exec("holdfast:join " + a.address())).startsWith(PEERS + " members:");
        assertThat(a.node().post("/pins/" + one + "?replication-min=1&replication-max=1&user-allocations=" + c.id).statusCode())
                .isEqualTo(200);
        eventually("it takes pins again", BOUND, () -> a.node().exec("holdfast:placement"), text -> !text.contains("it is being drained"));
        assertThat(a.node().get("/monitor/metrics").body()).contains("\"ping\"", "\"freespace\"", "\"tag:group\"");
    }

    /** As in an upgrade: one after the other stops and starts. One has little room, so that the others get what comes later. */
    @Test
    @EnabledIfSystemProperty(named = "holdfast.placement.peers", matches = "[0-9]+", disabledReason = "takes two minutes")
    void allRestartOneAfterTheOtherWhileFilesComeIn() throws Exception {
        start("HOLDFAST_PLACEMENT_REPINDELAY", "10m");
        Member full = all.get(PEERS - 1);
        full.set("HOLDFAST_IPFSEMBEDDED_STORAGEMAX", "4MB");
        serve();
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> uploads = CompletableFuture.runAsync(() -> {
            for (int i = 0; !isOver.get() || i < 10 * PEERS; i++) {
                int number = i;
                // whoever is asked may just be stopping: then the client asks the next one
                cids.add(eventually("file " + i + " is added", BOUND, () -> {
                    for (Member m : all) {
                        try {
                            HttpResponse<String> added = upload(m, number, FACTORS);
                            Matcher cid = CID.matcher(added.body());
                            if (added.statusCode() == 200 && cid.find()) {
                                return cid.group(1);
                            }
                        } catch (IOException e) {
                            // the next one
                        }
                    }
                    return "";
                }, cid -> !cid.isEmpty()));
            }
        });
        for (Member m : all) {
            m.node().exec("holdfast:use allocator spread");
            m.node().stop();
            m.start();
            m.sees(all.toArray(Member[]::new));
        }
        isOver.set(true);
        uploads.join();
        eachIsOn(all);
        for (Member m : all) {
            assertThat(m.node().get("/pins?filter=error&local=true").body()).isEmpty();
        }
        assertThat(all.get(0).node().exec("holdfast:placement")).containsPattern(full.data.getFileName() + " .*its IPFS daemon is full");
    }
}
