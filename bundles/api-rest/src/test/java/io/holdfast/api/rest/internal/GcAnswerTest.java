package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.engine.JsonLine;
import io.holdfast.model.PeerId;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.RepoGc;
import io.holdfast.model.json.Json;
import io.holdfast.testkit.state.TestPins;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GcAnswerTest {
    @Test
    void thePartsMakeTheDocumentOfTheModel() {
        PeerId one = PeerId.parse("QmXZrtE5jQwXNqCJMfHUTQkvhQ4ZAnqMnmzFMJfLewuabc");
        PeerId other = PeerId.parse("QmUZ13osndQ5uL4tPWHXe3iBgBgq9gfewcBMSCAuMBsDJ6");
        List<RepoGc> keys = List.of(new RepoGc(TestPins.cid(1), ""), new RepoGc(null, "locked"));
        Map<PeerId, PeerRepoGc> all = Map.of(one, new PeerRepoGc(one, "<ü>", keys, "a & b"), other, new PeerRepoGc(other, "", null, ""));
        byte[] streamed = Json.toBytes(to -> {
            for (Json.Writer part : GcAnswer.parts(all)) {
                part.write(to);
            }
        });
        assertThat(streamed).isEqualTo(JsonLine.bytes(Json::writeRepoGc, all));
    }
}
