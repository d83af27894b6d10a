package io.holdfast.itest.cluster;

import static io.holdfast.itest.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Member;
import io.holdfast.itest.Ports;
import io.holdfast.itest.RunningNode;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every way to ask whether a pin is safe gives the same answer, also while a peer is dead. */
class CensusIT {
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String NOWHERE = TestPins.cid(1).toString();
    private static final Pattern CID = Pattern.compile("\"cid\":\"(\\w+)\"");

    private RunningNode node;
    private String metrics;

    private void answers(String address, String path, String... texts) {
        eventually(path + " shows " + List.of(texts), BOUND, () -> RawHttp.ask(address, "GET", path).body(),
                body -> Stream.of(texts).allMatch(body::contains));
    }

    private void shows(String path, String... texts) {
        answers(node.rest(), path, texts);
    }

    private void counts(long neverArrived, long unreachable, long lacking) throws Exception {
        answers(metrics, "/metrics", "holdfast_pins_short " + lacking + "\n", "{safety=\"never_arrived\"} " + neverArrived + "\n",
                "{safety=\"unreachable\"} " + unreachable + "\n");
        shows("/overview", "\"short\":" + lacking + ",\"unavailable\":" + (neverArrived + unreachable) + ",");
        assertThat(node.get("/pins?short=true").body()).hasLineCount((int) lacking);
        assertThat(node.get("/lost").body()).hasLineCount((int) (neverArrived + unreachable));
    }

    @Test
    void allAnswersAgree(@TempDir Path folder) throws Exception {
        try (Member one = new Member(folder.resolve("one")); Member two = new Member(folder.resolve("two"))) {
            start(one, two);
            one.pin(NOWHERE + "?name=nowhere");
            counts(1, 0, 1);
            assertThat(node.exec("explain " + NOWHERE)).startsWith("never_arrived: 0 of 2 copies");
            assertThat(node.get("/placement/" + NOWHERE).body()).contains("\"holds\":false").doesNotContain("\"holds\":true");
            assertThat(node.exec("lost")).contains(NOWHERE + " | never_arrived | nowhere");
            shows("/overview/events", "\"kind\":\"pin_failed\"");
            node.awaitLog(BOUND, line -> line.contains("the pin of " + NOWHERE + " failed"));
            assertThat(node.delete("/pins/" + NOWHERE).statusCode()).isEqualTo(200);

            String root = addInOneShard(two);
            counts(0, 0, 0);
            shows("/overview/pins/" + root, "\"safety\":\"safe\"", "\"size\":");
            answers(node.pinningService(), "/pins", "\"count\":1", "\"status\":\"pinned\"");
            drain(one);

            two.node().kill9();
            // The root and its shard have no copy. The index is on every peer, so it lacks one.
            counts(0, 2, 3);
            assertThat(node.get("/lost").body().lines()).allMatch(line -> line.contains("\"names\":[\"film\""));
            assertThat(node.get("/pins/" + root).body()).contains("cluster_error").doesNotContain("\"sharded\"");
            answers(node.pinningService(), "/pins?status=failed&cid=" + root, "\"count\":1", "the peer does not answer");
        }
    }

    private void start(Member one, Member two) throws IOException {
        one.found(List.of(two));
        two.found(List.of(one));
        Path config = one.data.resolve("service.json");
        Files.writeString(config, Files.readString(config).replace("\"restapi\":{}",
                "\"restapi\":{},\"pinsvcapi\":{\"http_listen_multiaddress\":\"/ip4/127.0.0.1/tcp/0\"}"));
        int port = Ports.free();
        metrics = "http://127.0.0.1:" + port;
        one.set("CLUSTER_METRICS_ENABLESTATS", "true");
        one.set("CLUSTER_METRICS_PROMETHEUSENDPOINT", "/ip4/127.0.0.1/tcp/" + port);
        one.set("HOLDFAST_IPFSEMBEDDED_PINTIMEOUT", "2s");
        one.launch();
        two.start();
        one.serving();
        node = one.node();
    }

    private String addInOneShard(Member holder) throws IOException {
        String query = "shard=true&name=film&replication=1&stream-channels=false&meta-holdfast/place=peer:" + holder.id;
        String added =
                eventually("it is added", BOUND, () -> node.upload(query, new byte[1000]), answer -> answer.statusCode() == 200).body();
        String root = CID.matcher(added).results().reduce((first, last) -> last).orElseThrow().group(1);
        byte[] request = ("{\"cid\":\"" + root + "\",\"name\":\"film\"}").getBytes(StandardCharsets.UTF_8);
        assertThat(RawHttp.post(node.pinningService(), "/pins", "application/json", request).status()).isEqualTo(202);
        return root;
    }

    private void drain(Member member) throws Exception {
        assertThat(node.post("/peers/" + member.id + "/drain").statusCode()).isEqualTo(204);
        shows("/overview/events", "\"phase\":\"begun\"", "\"phase\":\"done\"");
        // those events may be the other member's, and a member reports the end only of a drain that it has seen
        node.awaitLog(BOUND, line -> line.contains("the drain of " + member.id + " is done"));
        assertThat(node.delete("/peers/" + member.id + "/drain").statusCode()).isEqualTo(204);
        node.awaitLog(BOUND, line -> line.contains("the drain of " + member.id + " has stopped"));
    }
}
