package io.holdfast.api.rest.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventFilter;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.Events;
import io.holdfast.spi.event.Events.Told;
import io.holdfast.spi.host.Host.Bandwidth;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.PeerStanding.Condition;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.transfer.ContentTransfers;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.OpenApiContract;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.placement.FakePlacement;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestOpenApiTest extends OpenApiContract {
    private static final String CID = RestFixture.V0;
    private static final String OTHER = FakePlacement.SECOND.toString();

    private RestFixture rest;

    @BeforeEach
    void start() throws IOException {
        rest = new RestFixture();
        rest.cluster.placement = new FakePlacement();
        rest.cluster.census.with(Pin.of(Cid.parse(CID)), Safety.LOST, new MemberCopy(FakePlacement.FIRST, CopyStatus.DAMAGED, "altered"));
        rest.cluster.bandwidth = Map.of("/ipfs/bitswap/1.2.0", new Bandwidth(1, 2, 0, 0.5));
        rest.parts.with(Monitor.class, new FakeMonitor().free(FakePlacement.FIRST, 5));
        rest.events(new OneEvent());
        rest.parts.with(Consensus.class, new FakeConsensus(FakePlacement.FIRST)).with(CopyKeeper.class, new FakeCopyKeeper()
                .with(FakePlacement.FIRST, new CopyRecord(Cid.parse(CID), 5, FakeCluster.NOW, "a bad block", "no proof", FakeCluster.NOW)));
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    /** Ends after an event, unlike the events of a node. */
    private static final class OneEvent implements Events {
        private static final Told TOLD =
                new Told("a-1", Event.status(FakeCluster.NOW, Cid.parse(CID), TrackerStatus.PIN_ERROR, "no providers"));

        @Override
        public Feed<Told> follow(EventFilter filter, String after) {
            return Feeds.of(last(filter, 1));
        }

        @Override
        public List<Told> last(EventFilter filter, int max) {
            return List.of(TOLD);
        }
    }

    @Override
    protected String address() {
        return rest.address();
    }

    @Override
    protected List<String> routes() {
        return rest.routes();
    }

    @Override
    protected void lock() {
        rest.access.set(RestApi.SLOT, RestFixture.settings(Map.of("ann", "secret"), Map.of(), Duration.ofSeconds(60)).access());
    }

    @Override
    protected void askAll() throws IOException {
        askForPins();
        askForCopies();
        askForPeers();
        for (String path : List.of("/id", "/version", "/health", "/health/ready", "/health/graph", "/health/alerts", "/health/bandwidth",
                "/monitor/metrics", "/monitor/metrics/freespace", "/events", "/unpins", "/placement", "/placement/" + CID, "/lost",
                "/balance", "/health/pinset", "/openapi.json")) {
            ask("GET", path);
        }
        ask("POST", "/balance");
        ask("POST", "/unpins/confirm");
        ask("POST", "/ipfs/gc");
        askForTransfers();
        lock();
        ask("POST", "/token", "", "Authorization: Basic YW5uOnNlY3JldA==");
    }

    private void askForCopies() throws IOException {
        ask("POST", "/pins/" + CID);
        ask("POST", "/pins/" + CID + "/verify");
        for (String path : List.of("/scrub", "/copies/damaged", "/copies/kept")) {
            ask("GET", path);
        }
        for (String path : List.of("/scrub", "/copies/purge", "/copies/release?all=true")) {
            ask("POST", path);
        }
    }

    @Test
    void theDocumentHasEachNameOfTheModel() {
        assertThat(RestFixture.DESCRIPTION.names("Status")).containsExactly(names(TrackerStatus.values(), TrackerStatus::text));
        assertThat(RestFixture.DESCRIPTION.names("Pin/properties/type")).containsExactly(names(PinType.values(), PinType::text));
        assertThat(RestFixture.DESCRIPTION.names("Event/properties/kind")).containsExactly(names(EventKind.values(), EventKind::text));
        assertThat(RestFixture.DESCRIPTION.names("PeerCondition/properties/condition"))
                .containsExactly(names(Condition.values(), condition -> condition.name().toLowerCase(Locale.ROOT)));
    }

    private static <T> String[] names(T[] values, Function<T, String> name) {
        return Stream.of(values).map(name).toArray(String[]::new);
    }

    private void askForPins() throws IOException {
        String file = "--X\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\nhello\r\n--X--\r\n";
        ask("POST", "/add", file, "Content-Type: multipart/form-data; boundary=X");
        ask("POST", "/add?stream-channels=false", file, "Content-Type: multipart/form-data; boundary=X");
        ask("POST", "/pins/" + CID + "?name=a&meta-k=v&user-allocations=" + OTHER);
        ask("POST", "/pins/ipfs/" + RestFixture.V1 + "%2Fa%2Fb");
        for (String path : List.of("/pins", "/pins/count", "/pins/" + CID, "/allocations", "/allocations/" + CID)) {
            ask("GET", path);
        }
        for (String path : List.of("/pins/sync", "/pins/" + CID + "/sync", "/pins/recover", "/pins/" + CID + "/recover")) {
            rest.cluster.errors.put(Cid.parse(CID), "no providers");
            ask("POST", path);
        }
        ask("PATCH", "/pins/" + CID + "?name=b");
        rest.cluster.unpinReplaced(Cid.parse(CID), Cid.parse(RestFixture.V1));
        ask("GET", "/trash");
        ask("POST", "/trash/restore?since=1h");
        rest.cluster.unpinReplaced(Cid.parse(CID), Cid.parse(RestFixture.V1));
        ask("POST", "/trash/" + CID + "/restore");
        ask("DELETE", "/pins/" + CID);
        ask("DELETE", "/pins/ipfs/" + RestFixture.V1);
        ask("POST", "/pins", CID + "\nnonsense\n");
        ask("DELETE", "/pins?quiet=true", CID + "\n" + CID + "\n");
    }

    private void askForTransfers() throws IOException {
        List<Transfer> transfers = new ArrayList<>(List.of(new Transfer("http", Transfer.Phase.WAITING, 1, 2, 3, 4, 5, "away")));
        rest.api.addTransfers(
                (ContentTransfers) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ContentTransfers.class},
                        (proxy, method, args) -> method.getName().equals("list") ? transfers
                                : CompletableFuture.runAsync(() -> transfers.removeIf(transfer -> transfer.name().equals(args[0])))));
        assertThat(ask("GET", "/transfers").body()).contains("""
                [{"name":"http","phase":"waiting","visited":1,"total":2,"copied":3,"bytes":4,"failed":5,"problem":"away"}]""");
        ask("DELETE", "/transfers/http");
        assertThat(transfers).isEmpty();
    }

    private void askForPeers() throws IOException {
        ask("POST", "/peers", "{\"peer_id\":\"" + OTHER + "\"}");
        ask("GET", "/peers");
        ask("POST", "/peers/" + OTHER + "/drain");
        ask("DELETE", "/peers/" + OTHER + "/drain");
        ask("DELETE", "/peers/" + OTHER);
    }
}
