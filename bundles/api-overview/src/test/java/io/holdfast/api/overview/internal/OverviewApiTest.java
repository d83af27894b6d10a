package io.holdfast.api.overview.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.api.engine.ApiSettings;
import io.holdfast.events.internal.EventBoard;
import io.holdfast.http.internal.FrontApiContract;
import io.holdfast.http.internal.TestFront;
import io.holdfast.http.internal.access.AccessSettings;
import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinOptions;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.part.PartView;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.OpenApiContract;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.placement.FakePlacement;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both contracts, on a peer with one failed pin whose only other member cannot be reached. */
class OverviewApiTest {
    private static final Pin PIN = Pin.of(TestPins.cid(1), PinOptions.DEFAULT.withReplication(-1, -1));

    private final EventBoard board = new EventBoard();
    private final TestParts parts = new TestParts();
    private Overview overview;

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @BeforeEach
    void start() {
        FakeCluster cluster = new FakeCluster();
        cluster.pins.put(PIN.cid(), PIN);
        cluster.errors.put(PIN.cid(), "not found");
        cluster.census.with(PIN, Safety.UNREACHABLE, new MemberCopy(TestNode.PEER, CopyStatus.FAILED, "not found"),
                new MemberCopy(FakePlacement.SECOND, CopyStatus.AWAY, ""));
        Map<String, Object> tracker = Map.of("freeSpace", 7L,
                "counts", CompletableFuture.completedFuture(Map.of(TrackerStatus.PIN_ERROR, 1L)),
                "nextAttempt", CompletableFuture.completedFuture(Optional.of(Duration.ofSeconds(5))),
                "status", CompletableFuture.completedFuture(
                        PinInfo.of(PIN, TestNode.PEER, PinInfoShort.of(TrackerStatus.PIN_ERROR, FakeCluster.NOW, "not found"))));
        parts.with(State.class, new MemoryState()).with(Monitor.class, new FakeMonitor()).with(IpfsConnector.class, new FakeIpfsConnector())
                .with(Consensus.class, new FakeConsensus(TestNode.PEER, FakePlacement.SECOND))
                .with(PinTracker.class, stub(PinTracker.class, (self, method, args) -> tracker.get(method.getName())));
        parts.with(CopyKeeper.class,
                new FakeCopyKeeper().with(TestNode.PEER,
                        new CopyRecord(PIN.cid(), 5, FakeCluster.NOW, "altered", "no proof", FakeCluster.NOW)));
        PartView view =
                new PartView("tracker", "PinTracker", List.of(new PartView.Variant("map", 1, "b", true, false)), "map", 0, "serving");
        Map<String, Object> swaps = Map.of("view", List.of(view), "use", CompletableFuture.completedFuture(null));
        Parts swappable = stub(Parts.class,
                (self, method, args) -> swaps.containsKey(method.getName()) ? swaps.get(method.getName()) : method.invoke(parts, args));
        overview = new Overview(TestNode.in(Path.of("data")), swappable, cluster, "1", Clock.systemUTC());
        overview.events = board;
        board.happened(Event.status(FakeCluster.NOW, PIN.cid(), TrackerStatus.PIN_ERROR, "not found"));
    }

    @AfterEach
    void stop() {
        overview.stop();
        board.stop();
    }

    private OverviewApi newApi() throws IOException {
        return new OverviewApi(ApiSettings.DEFAULT, overview, parts, Path.of("data"));
    }

    @Nested
    class Document extends OpenApiContract {
        private final ListenerAccess access = new ListenerAccess(Clock.systemUTC());
        private OverviewApi api;
        private TestFront front;

        @BeforeEach
        void open() throws IOException {
            api = newApi();
            parts.part(Api.class, "rest").set(api);
            front = new TestFront(parts, "rest", access, 0);
        }

        @AfterEach
        void close() {
            front.close();
            api.stop();
        }

        @Override
        protected String address() {
            return front.address();
        }

        @Override
        protected String documentPath() {
            return "/overview/openapi.json";
        }

        @Override
        protected List<String> routes() {
            return api.router.table();
        }

        @Override
        protected void lock() {
            access.set("rest",
                    new AccessSettings(Map.of("ann", "secret"), List.of(), List.of(), List.of(), List.of(), false, Duration.ZERO));
        }

        @Override
        protected void askAll() throws IOException {
            assertThat(ask("GET", "/overview").body()).contains("\"state\":\"away\"", "\"state\":\"up\"", "\"free\":7",
                    "\"short\":1,\"unavailable\":1,\"lost\":0,\"never_arrived\":0,\"unreachable\":1");
            assertThat(ask("GET", "/overview/pins?status=unreachable").body()).contains("\"size\":1000");
            assertThat(ask("GET", "/overview/pins?status=lost").body()).contains("\"pins\":[]");
            assertThat(ask("GET", "/overview/pins?status=failed").body()).contains("\"reason\":\"failed\"", "\"reason\":\"away\"");
            assertThat(ask("GET", "/overview/pins/" + PIN.cid()).body()).contains("\"next_attempt_ms\":5000", "no network",
                    "\"damage\":\"altered\"");
            assertThat(ask("GET", "/overview/copies").body()).contains("\"damaged\":1,\"kept\":1", "\"kept_for\":\"no proof\"",
                    "no network");
            assertThat(ask("GET", "/overview/events?cid=" + PIN.cid()).body()).contains("not found", "no network");
            ask("GET", "/overview/history");
            ask("GET", "/overview/parts");
            ask("POST", "/overview/parts?part=tracker&variant=map");
            ask("GET", documentPath());
        }

        @ParameterizedTest
        @ValueSource(strings = {"pins?limit=1001", "pins?peer=x", "pins?status=x", "pins/x", "events?cid=x", "copies?limit=51"})
        void refusesBadInput(String path) throws IOException {
            assertThat(RawHttp.ask(address(), "GET", "/overview/" + path).status()).isEqualTo(400);
        }
    }

    @Nested
    class Swaps extends FrontApiContract {
        @Override
        protected Api open() throws IOException {
            return newApi();
        }

        @Override
        protected void close(Api api) {
            ((OverviewApi) api).stop();
        }

        @Override
        protected String good() {
            return "/overview";
        }

        @Override
        protected String large() {
            return "/overview/openapi.json";
        }
    }
}
