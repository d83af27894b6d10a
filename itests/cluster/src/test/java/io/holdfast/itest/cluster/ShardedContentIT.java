package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Member;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that three peers hold together, of which each has a part. */
class ShardedContentIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Pattern SHARD = Pattern.compile("\"cid\":\"([^\"]+)\",\"type\":\"shard-pin\",\"allocations\":\\[\"([^\"]+)\"]");
    private static final Pattern ROOT = Pattern.compile("\"name\":\"f\",\"cid\":\"([^\"]+)\"");

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Member> all = new ArrayList<>();
    private final byte[] content = new byte[8 << 20];
    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        new Random(1).nextBytes(content);
        for (int i = 0; i < 3; i++) {
            all.add(new Member(folder.resolve("peer" + i)));
        }
        for (Member m : all) {
            m.found(all.stream().filter(o -> o != m).toList());
            m.launch();
        }
        all.forEach(Member::serving);
        all.forEach(m -> m.sees(all.toArray(Member[]::new)));
    }

    @AfterEach
    void stop() {
        all.forEach(Member::close);
        all.forEach(m -> assertThat(m.node().log()).as("traces in the log").noneMatch(l -> l.contains("\tat ")));
    }

    private String add(RunningNode to) throws Exception {
        HttpResponse<String> added = to.upload("shard=true&shard-size=1000000&replication-min=1&replication-max=1&name=big", content);
        assertThat(added.statusCode()).as(added.body()).isEqualTo(200);
        return ROOT.matcher(added.body()).results().map(r -> r.group(1)).findFirst().orElseThrow(() -> new AssertionError(added.body()));
    }

    private List<MatchResult> shards(RunningNode asked) throws Exception {
        return SHARD.matcher(asked.get("/allocations").body()).results().toList();
    }

    private HttpResponse<byte[]> read(RunningNode from, String cid, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(from.gateway() + "/ipfs/" + cid));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    @Test
    void canBeReadOnEachPeerAndIsUnpinnedWhole() throws Exception {
        RunningNode first = all.get(0).node();
        String root = add(first);
        List<MatchResult> shards = shards(first);
        assertThat(shards).hasSize(11);
        Set<String> holders = shards.stream().map(s -> s.group(2)).collect(Collectors.toSet());
        assertThat(holders).as("all peers hold a part").hasSize(3);
        for (Member m : all) {
            RunningNode node = m.node();
            eventually("it is sharded on all", BOUND, () -> node.get("/pins/" + root).body(),
                    status -> status.split("\"status\":\"sharded\"", -1).length == 4);
            for (MatchResult shard : shards) {
                eventually("its holder has pinned " + shard.group(1), BOUND, () -> node.get("/pins/" + shard.group(1)).body(),
                        status -> status.split("\"status\":\"pinned\"", -1).length == 2);
            }
            assertThat(read(node, root).body()).isEqualTo(content);
        }
        assertThat(first.delete("/pins/" + shards.get(0).group(1)).body()).contains("cannot unpin a shard directly");
        assertThat(first.delete("/pins/" + root).statusCode()).isEqualTo(200);
        for (Member m : all) {
            eventually("nothing is left in the pinset", BOUND, () -> m.node().get("/allocations").body(), String::isBlank);
            eventually("nothing is left to do", BOUND, () -> m.node().get("/pins").body(), String::isBlank);
        }
    }
}
