package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.PinOptions;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.state.TestPins;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimRoutesTest {
    private static final Cid CID = Cid.parse(RestFixture.V0);
    private static final String PIN = "/pins/" + CID;

    private RestFixture rest;

    @BeforeEach
    void start() throws IOException {
        rest = new RestFixture();
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    @Test
    void aPatchChangesWhatItNamesAndAnEmptyValueClears() throws IOException {
        rest.post(PIN + "?name=photos&replication=2&expire-in=1h&meta-a=1&meta-b=2");
        PinOptions before = rest.cluster.pins.get(CID).options();
        assertThat(rest.ask("PATCH", PIN + "?meta-a=&meta-c=3").status()).isEqualTo(200);
        assertThat(rest.cluster.pins.get(CID).options()).isEqualTo(before.withMetadata(Map.of("b", "2", "c", "3")));
        rest.ask("PATCH", PIN + "?name=&expire-at=&replication-max=3");
        assertThat(rest.cluster.pins.get(CID).options())
                .extracting(PinOptions::name, PinOptions::expireAt, PinOptions::replicationMin, PinOptions::replicationMax)
                .containsExactly("", Times.ZERO, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({"'', found no parameter", "?nmae=a, found the parameter", "?mode=deep, expected recursive or direct",
            "?replication=0, expected -1 or a factor", "?replication=, found nothing", "?user-allocations=nobody, expected peer IDs"})
    void aWrongPatchIsRefused(String query, String message) throws IOException {
        rest.post(PIN);
        RawHttp.Answer answer = rest.ask("PATCH", PIN + query);
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body()).contains(message);
    }

    @Test
    void theTrashIsListedAndRestoredSinceATime() throws IOException {
        assertThat(rest.get("/trash").status()).isEqualTo(204);
        rest.cluster.trash.removed.add(new RemovedPin(TestPins.pin(1), FakeCluster.NOW, CID));
        rest.cluster.trash.removed.add(new RemovedPin(TestPins.pin(2), FakeCluster.NOW.minusSeconds(7200), null));
        assertThat(rest.get("/trash").body().lines()).hasSize(2);
        assertThat(rest.get("/trash?since=" + FakeCluster.NOW).body().lines()).singleElement().asString()
                .contains("\"replaced_by\":\"" + CID + "\"", "\"name\":\"pin 1\"");
        assertThat(rest.post("/trash/restore").status()).isEqualTo(400);
        assertThat(rest.post("/trash/restore?since=-1h").status()).isEqualTo(400);
        assertThat(rest.post("/trash/restore?since=1h").body())
                .isEqualTo("{\"cid\":\"" + TestPins.cid(1) + "\",\"outcome\":\"restored\",\"error\":\"\"}\n");
        assertThat(rest.post("/trash/" + TestPins.cid(1) + "/restore").status()).isEqualTo(404);
    }
}
