package io.holdfast.api.pinsvc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.json.Json;
import io.holdfast.spi.request.RequestStatus;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What clients are answered, up to HTTP. */
class PinsvcAnswersTest {
    private static final String CID = TestPins.cid(1).toString();

    private final FakeCluster cluster = new FakeCluster();
    private final PinsvcAnswers answers = new PinsvcAnswers(cluster, Clock.fixed(Instant.parse("2026-01-02T03:04:05.67Z"), ZoneOffset.UTC));

    private static Answer get(CompletionStage<Answer> answer) {
        return answer.toCompletableFuture().join();
    }

    private CompletionStage<Answer> list(Map<String, List<String>> parameters) {
        return answers.list(parameters, search -> search).thenApply(results -> new Answer(200, Json.toBytes(to -> {
            for (Json.Writer part : results.parts()) {
                part.write(to);
            }
        })));
    }

    private static String text(Answer answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    private static byte[] body(String json) {
        return json.getBytes(StandardCharsets.UTF_8);
    }

    /** All values of this key, in their order. */
    private static List<String> values(Answer answer, String key) {
        List<String> values = new ArrayList<>();
        try (JsonParser from = Json.FACTORY.createParser(answer.body())) {
            while (from.nextToken() != null) {
                if (from.currentToken() == JsonToken.FIELD_NAME && from.currentName().equals(key)) {
                    from.nextToken();
                    values.add(from.getText());
                }
            }
        } catch (IOException e) {
            throw new AssertionError(text(answer), e);
        }
        return values;
    }

    private String add(String json) {
        Answer added = get(answers.add(body(json)));
        assertThat(added.status()).as(text(added)).isEqualTo(202);
        return values(added, "requestid").get(0);
    }

    @Test
    void aRequestIsAnsweredAsTheSpecificationSays() {
        cluster.requests.delegates = List.of(Multiaddr.parse("/ip4/1.2.3.4/tcp/4001"));
        String pin = "{\"cid\":\"" + CID + "\",\"name\":\"a \\\"name\\\"\",\"origins\":[\"/ip4/5.6.7.8/tcp/4001\"],\"meta\":{\"k\":\"v\"}}";
        String id = add(pin.replace("{\"cid", "{\"new\":[{}],\"cid"));
        String status = "{\"requestid\":\"" + id + "\",\"status\":\"queued\",\"created\":\"2026-01-02T03:04:05.670Z\",\"pin\":" + pin
                + ",\"delegates\":[\"/ip4/1.2.3.4/tcp/4001\"]}";
        Answer one = get(answers.get(id));
        assertThat(one.status()).isEqualTo(200);
        assertThat(text(one)).isEqualTo(status);
        cluster.requests.statuses.put(TestPins.cid(1), RequestStatus.PINNED);
        assertThat(text(get(list(Map.of())))).isEqualTo("{\"count\":1,\"results\":[" + status.replace("queued", "pinned") + "]}");
    }

    @Test
    void tooManyOriginsLoseTheirLoopbackAddressesFirst() {
        String origins = IntStream.range(0, 24).mapToObj(n -> "\"/ip4/" + (n < 4 ? "127.0.0.1" : "5.6.7.8") + "/tcp/" + (4000 + n) + "\"")
                .collect(Collectors.joining(","));
        String id = add("{\"cid\":\"" + CID + "\",\"origins\":[" + origins + "]}");
        assertThat(text(get(answers.get(id)))).contains("/tcp/4004", "/tcp/4023").doesNotContain("/tcp/4000", "/tcp/4003");
    }

    @Test
    void delegatesAreNeverEmpty() {
        String id = add("{\"cid\":\"" + CID + "\"}");
        assertThat(text(get(answers.get(id)))).contains("\"delegates\":[\"/ip4/127.0.0.1/tcp/9096/p2p/");
    }

    @Test
    void aFailedRequestTellsWhy() {
        String id = add("{\"cid\":\"" + CID + "\"}");
        cluster.requests.statuses.put(TestPins.cid(1), RequestStatus.FAILED);
        assertThat(text(get(answers.get(id)))).contains("\"status\":\"failed\"")
                .contains("\"info\":{\"status_details\":\"peer: no such block\"}");
    }

    @Test
    void replacingAndRemoving() {
        String old = add("{\"cid\":\"" + CID + "\"}");
        Answer replaced = get(answers.replace(old, body("{\"cid\":\"" + TestPins.cid(2) + "\"}")));
        assertThat(replaced.status()).isEqualTo(202);
        assertThat(answers.get(old)).failsWithin(Duration.ofSeconds(60)).withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(ClusterException.NotFound.class).withMessageContaining("no pin request has the id " + old);
        Answer removed = get(answers.remove(values(replaced, "requestid").get(0)));
        assertThat(removed.status()).isEqualTo(202);
        assertThat(removed.body()).isEmpty();
        assertThat(text(get(list(Map.of("status", List.of("queued")))))).isEqualTo("{\"count\":0,\"results\":[]}");
    }

    /** As clients page: with the time of the oldest request that they have seen. */
    @Test
    void pagesRepeatNothing() {
        List<String> added = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            added.add(0, add("{\"cid\":\"" + CID + "\"}"));
        }
        List<String> seen = new ArrayList<>();
        String before = "";
        for (int page = 0; page < 3; page++) {
            Answer answer = get(list(Map.of("status", List.of("queued"), "before", List.of(before))));
            assertThat(values(answer, "count")).containsExactly("" + (25 - seen.size()));
            seen.addAll(values(answer, "requestid"));
            List<String> times = values(answer, "created");
            before = times.get(times.size() - 1);
        }
        assertThat(seen).isEqualTo(added);
    }

    private void refuses(String json, String details) {
        assertThat(answers.add(body(json))).failsWithin(Duration.ofSeconds(60)).withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(ClusterException.Invalid.class).withMessageContaining(details);
    }

    @Test
    void aWrongPinIsRefusedWithWhatIsWrong() {
        refuses("", "the body: found nothing");
        refuses("[]", "the body: found");
        refuses("{", "invalid JSON");
        refuses("{\"name\":\"x\"}", "cid: found none");
        refuses("{\"cid\":null}", "cid: found none");
        refuses("{\"cid\":7}", "cid: found");
        refuses("{\"cid\":\"nonsense\"}", "nonsense");
        refuses("{\"cid\":\"" + CID + "\",\"name\":\"" + "é".repeat(256) + "\"}", "name: found 256 characters");
        refuses("{\"cid\":\"" + CID + "\",\"origins\":[\"here\"]}", "here");
        refuses("{\"cid\":\"" + CID + "\",\"meta\":{\"a\":{}}}", "meta.a: found");
    }
}
