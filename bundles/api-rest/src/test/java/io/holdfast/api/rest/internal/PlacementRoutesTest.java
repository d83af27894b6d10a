package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.Metric;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.monitor.Alert;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.placement.FakePlacement;
import io.holdfast.testkit.state.TestPins;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlacementRoutesTest {
    private static final String FIRST = FakePlacement.FIRST.toString();
    private static final String SECOND = FakePlacement.SECOND.toString();

    private final FakePlacement placement = new FakePlacement();
    private RestFixture rest;

    @BeforeEach
    void start() throws Exception {
        rest = new RestFixture();
        rest.cluster.placement = placement;
    }

    @AfterEach
    void stop() throws Exception {
        rest.close();
    }

    @Test
    void metricsAreAsIpfsClusterWritesThem() throws Exception {
        rest.parts.with(Monitor.class, new FakeMonitor().free(FakePlacement.SECOND, 9999).free(FakePlacement.FIRST, 5));
        assertThat(rest.get("/monitor/metrics").body()).isEqualTo("[\"freespace\",\"tag:group\"]\n");
        assertThat(rest.get("/monitor/metrics/freespace").body())
                .startsWith("[{\"name\":\"freespace\",\"peer\":\"" + FIRST + "\",\"value\":\"5\",")
                .endsWith(",{\"name\":\"freespace\",\"peer\":\"" + SECOND + "\",\"value\":\"9999\",\"expire\":" + Long.MAX_VALUE
                        + ",\"valid\":true,\"weight\":9999,\"partitionable\":false,\"received_at\":1}]\n");
        assertThat(rest.get("/monitor/metrics/nothing").body()).isEqualTo("[]\n");
        assertThat(rest.get("/health/alerts").body()).isEqualTo("[]\n");
    }

    @Test
    void anAlertIsAMetricWithATime() {
        Metric ping = new Metric("ping", FakePlacement.FIRST, "", 0, false, 0, false, 0);
        byte[] alerts = PlacementJson.alerts(List.of(new Alert(ping, Instant.ofEpochSecond(1_700_000_000))));
        assertThat(new String(alerts)).isEqualTo("[{\"name\":\"ping\",\"peer\":\""
                + FIRST + "\",\"value\":\"\",\"expire\":0,\"valid\":false,\"weight\":0,\"partitionable\":false,\"received_at\":0,"
                + "\"triggered_at\":\"2023-11-14T22:13:20Z\"}]\n");
    }

    @Test
    void aPeerIsDrainedAndTakenBack() throws Exception {
        assertThat(rest.post("/peers/" + SECOND + "/drain").status()).isEqualTo(204);
        assertThat(rest.get("/placement").body()).contains("{\"peer\":\"" + SECOND
                + "\",\"peername\":\"ams-2\",\"condition\":\"draining\",\"refusal\":\"it is being drained\",\"pins\":7,\"moving\":3}");
        assertThat(rest.ask("DELETE", "/peers/" + SECOND + "/drain").status()).isEqualTo(204);
        assertThat(placement.draining).isEmpty();
        assertThat(rest.post("/peers/x/drain").status()).isEqualTo(400);
    }

    @Test
    void aPinIsExplained() throws Exception {
        assertThat(rest.get("/placement/" + RestFixture.V1).body())
                .contains("\"cid\":\"" + RestFixture.V1 + "\"", "\"place\":\"region:eu\"",
                        "\"allocated\":false,\"objection\":\"its IPFS daemon is full or away\"", "\"anew\":[\"" + FIRST + "\"]");
        assertThat(rest.get("/placement/x").status()).isEqualTo(400);
    }

    @Test
    void anAllocationIsNoCopy() throws Exception {
        rest.cluster.census.with(Pin.of(Cid.parse(RestFixture.V1)), Safety.SHORT,
                new MemberCopy(FakePlacement.FIRST, CopyStatus.PINNING, ""),
                new MemberCopy(FakePlacement.SECOND, CopyStatus.KEPT, "waits for proof"));
        assertThat(rest.get("/placement/" + RestFixture.V1).body()).contains("\"ams-1\",\"holds\":false,\"allocated\":true",
                "\"ams-2\",\"holds\":true,\"allocated\":false", "\"safety\":\"short\",\"wanted\":2,\"held\":1,\"size\":1000");
    }

    @Test
    void pinsWithoutACopyAreListedWithTheirNames() throws Exception {
        for (Safety safety : Safety.values()) {
            rest.cluster.census.with(Pin.of(TestPins.cid(safety.ordinal()), PinOptions.DEFAULT.withName("is " + safety.text())), safety);
        }
        assertThat(rest.get("/lost").body()).hasLineCount(3).contains("[\"is lost\"]", "is never_arrived", "is unreachable");
        assertThat(rest.get("/lost?safety=lost,unreachable").body()).hasLineCount(2).doesNotContain("never_arrived");
        assertThat(rest.get("/lost?limit=1").body()).hasLineCount(1);
        assertThat(rest.get("/lost?safety=safe").body()).contains("400", "safe", "lost, never_arrived or unreachable");
    }

    @Test
    void askingWhatWouldMoveMovesNothing() throws Exception {
        assertThat(rest.get("/balance").body()).startsWith("{\"bytes\":50,\"pins\":5,\"peers\":[{\"peer\":\"" + FIRST
                + "\",\"peername\":\"ams-1\",\"used\":100,\"free\":900,\"bytes\":-50,\"pins\":-5}");
        assertThat(placement.rebalanced).isZero();
        assertThat(rest.post("/balance").status()).isEqualTo(200);
        assertThat(placement.rebalanced).isEqualTo(1);
    }

    @Test
    void pinsThatAreShortOfCopiesAreListedWithTheirStatus() throws Exception {
        Pin pin = Pin.of(Cid.parse(RestFixture.V1));
        rest.cluster.pins.put(pin.cid(), pin);
        assertThat(rest.get("/pins?short=true").body()).isEmpty();
        placement.shortPins.add(pin);
        assertThat(rest.get("/pins?short=true").body()).contains("\"cid\":\"" + RestFixture.V1 + "\"");
        for (String other : List.of("limit=1", "name=a", "filter=pinned", "cids=" + RestFixture.V1)) {
            assertThat(rest.get("/pins?short=true&" + other).status()).as(other).isEqualTo(400);
        }
        rest.cluster.placement = null;
        assertThat(rest.get("/pins?short=true").status()).isEqualTo(503);
    }
}
