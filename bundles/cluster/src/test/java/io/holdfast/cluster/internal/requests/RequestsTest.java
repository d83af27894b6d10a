package io.holdfast.cluster.internal.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.internal.ClusterCore;
import io.holdfast.cluster.internal.StateConsensus;
import io.holdfast.cluster.internal.census.CensusService;
import io.holdfast.cluster.internal.pinning.ClusterConfig;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.request.CreationRange;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequestService;
import io.holdfast.spi.request.RequestInfo;
import io.holdfast.spi.request.RequestPage;
import io.holdfast.spi.request.RequestQuery;
import io.holdfast.spi.request.RequestStatus;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests of clients from the core's side. */
class RequestsTest {
    private static final Map<TrackerStatus, RequestStatus> STATUSES = Map.of(TrackerStatus.PINNED, RequestStatus.PINNED,
            TrackerStatus.PIN_QUEUED, RequestStatus.QUEUED, TrackerStatus.PINNING, RequestStatus.PINNING, TrackerStatus.PIN_ERROR,
            RequestStatus.FAILED,
            TrackerStatus.UNEXPECTEDLY_UNPINNED, RequestStatus.QUEUED);

    private final MemoryState state = new MemoryState();
    private final StatusTracker tracker = new StatusTracker();
    private final TestParts parts = new TestParts();
    private ClusterCore core;
    private PinRequestService requests;

    @BeforeEach
    void start() {
        core = new ClusterCore(TestNode.in(Path.of("/none")), parts,
                new ClusterConfig(-1, -1, Duration.ofHours(1), Duration.ofHours(1), false, Trust.ANY), Clock.systemUTC());
        parts.with(State.class, state).with(PinTracker.class, tracker).with(IpfsConnector.class, new FakeIpfsConnector())
                .with(Consensus.class, new StateConsensus(state, core));
        core.start();
        requests = core.requests().orElseThrow();
    }

    @AfterEach
    void stop() throws Exception {
        core.stop();
    }

    private static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw ClusterException.of(e);
        }
    }

    private static PinRequest request(int number, String name) {
        return PinRequest.create(TestPins.cid(number), name, List.of(Multiaddr.parse("/ip4/1.2.3.4/tcp/4001")), Map.of("owner", "ann"),
                Instant.now());
    }

    private static RequestQuery all(int limit) {
        return new RequestQuery(Set.of(), null, Map.of(), EnumSet.allOf(RequestStatus.class), CreationRange.ALL, limit);
    }

    @Test
    void aRequestIsPinnedAndToldOfUntilItGoes() {
        RequestInfo added = get(requests.add(request(1, "a")));
        assertThat(added.status()).isEqualTo(RequestStatus.QUEUED);
        assertThat(state.get(TestPins.cid(1)).orElseThrow().options().origins()).hasSize(1);
        tracker.statuses.put(TestPins.cid(1), TrackerStatus.PIN_ERROR);
        RequestInfo failed = get(requests.get(added.request().id()));
        assertThat(failed.status()).isEqualTo(RequestStatus.FAILED);
        assertThat(failed.details()).endsWith(": no such block");
        get(requests.remove(added.request().id()));
        assertThat(state.count()).isZero();
        assertThatThrownBy(() -> get(requests.get(added.request().id()))).isInstanceOf(ClusterException.NotFound.class)
                .hasMessageContaining(added.request().id());
        assertThatThrownBy(() -> get(requests.remove(added.request().id()))).isInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void aRequestThatNoPeerReportsOnIsQueued() {
        String id = get(requests.add(request(1, "a"))).request().id();
        for (TrackerStatus status : List.of(TrackerStatus.UNPINNED, TrackerStatus.REMOTE)) {
            tracker.statuses.put(TestPins.cid(1), status);
            assertThat(get(requests.get(id)).status()).as("%s", status).isEqualTo(RequestStatus.QUEUED);
        }
    }

    @Test
    void aRequestForShardedContentFailsWithAShard() {
        CensusService census = new CensusService(TestNode.PEER, parts, Clock.systemUTC());
        core.addCensus(census);
        Cid shard = TestPins.cid(2);
        PinOptions options = PinOptions.DEFAULT.withReplication(-1, -1);
        state.apply(List.of(PinChange.put(new Pin(shard, options, PinType.SHARD, List.of(), 1, null, Times.ZERO)),
                PinChange.put(new Pin(TestPins.cid(1), options, PinType.META, List.of(), 0, shard, Times.ZERO))), state.position(), false);
        tracker.statuses.putAll(Map.of(TestPins.cid(1), TrackerStatus.SHARDED, shard, TrackerStatus.PINNED));
        assertThat(get(requests.add(request(1, "a"))).status()).isEqualTo(RequestStatus.PINNED);
        tracker.statuses.put(shard, TrackerStatus.PIN_ERROR);
        for (RequestStatus status : RequestStatus.values()) {
            RequestPage page = get(requests.list(new RequestQuery(Set.of(), null, Map.of(), Set.of(status), CreationRange.ALL, 10)));
            assertThat(page.requests()).as("%s", status).hasSize(status == RequestStatus.FAILED ? 1 : 0).hasSize((int) page.count());
        }
        census.stop();
    }

    @Test
    void replacingTakesOverWhatBothHave() {
        String old = get(requests.add(request(1, "a"))).request().id();
        RequestInfo next = get(requests.replace(old, request(2, "b")));
        assertThat(state.get(TestPins.cid(2)).orElseThrow().options().pinUpdate()).isEqualTo(TestPins.cid(1));
        assertThat(state.get(TestPins.cid(1))).isEmpty();
        assertThat(get(requests.list(all(10))).requests()).extracting(RequestInfo::request).containsExactly(next.request());
        assertThatThrownBy(() -> get(requests.replace(old, request(3, "c")))).isInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void listsAndCountsWhatALookAtEachRequestFinds() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        List<PinRequest> newestFirst = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            newestFirst.add(0, get(requests.add(request(random.nextInt(120), "name " + random.nextInt(3)))).request());
        }
        List<TrackerStatus> possible = List.copyOf(STATUSES.keySet());
        tracker.statuses
                .replaceAll((cid, s) -> random.nextInt(3) > 0 ? TrackerStatus.PINNED : possible.get(random.nextInt(possible.size())));
        // one that remembers all unfinished requests, and one that cannot
        Requests forgetful = new Requests(parts.part(State.class), null, core, 3);
        for (int i = 0; i < 60; i++) {
            RequestQuery query = any(random, newestFirst);
            List<PinRequest> expected =
                    newestFirst.stream().filter(query::matches).filter(r -> query.statuses().contains(status(r.cid()))).toList();
            for (PinRequestService service : List.of(requests, forgetful)) {
                RequestPage page = get(service.list(query));
                assertThat(page.count()).as("seed %d, %s", seed, query).isEqualTo(expected.size());
                assertThat(page.requests()).as("seed %d, %s", seed, query).extracting(RequestInfo::request)
                        .isEqualTo(expected.subList(0, Math.min(expected.size(), query.limit())));
                assertThat(page.requests()).allMatch(info -> info.status() == status(info.request().cid()));
            }
        }
        forgetful.stop();
    }

    private RequestStatus status(Cid cid) {
        return STATUSES.get(tracker.statuses.get(cid));
    }

    private static RequestQuery any(Random random, List<PinRequest> requests) {
        Set<Cid> cids = random.nextInt(4) > 0 ? Set.of() : Set.of(TestPins.cid(random.nextInt(120)), TestPins.cid(500));
        Predicate<String> name = random.nextInt(3) > 0 ? null : "name 1"::equals;
        List<RequestStatus> statuses = new ArrayList<>(List.of(RequestStatus.values()));
        Collections.shuffle(statuses, random);
        Instant after = random.nextBoolean() ? null : requests.get(random.nextInt(requests.size())).created();
        Instant before = random.nextBoolean() ? null : requests.get(random.nextInt(requests.size())).created();
        return new RequestQuery(cids, name, random.nextInt(4) > 0 ? Map.of() : Map.of("owner", "ann"),
                Set.copyOf(statuses.subList(0, 1 + random.nextInt(4))), CreationRange.between(after, before), 1 + random.nextInt(20));
    }

    @Test
    void pagesByTimeGiveEachRequestOnce() {
        List<String> added = new ArrayList<>();
        for (int i = 0; i < 55; i++) {
            added.add(0, get(requests.add(request(i % 9, "n"))).request().id());
        }
        List<String> seen = new ArrayList<>();
        Instant before = null;
        while (true) {
            RequestQuery next = new RequestQuery(Set.of(), null, Map.of(), Set.of(RequestStatus.QUEUED, RequestStatus.PINNED),
                    CreationRange.between(null, before), 10);
            List<RequestInfo> page = get(requests.list(next)).requests();
            if (page.isEmpty()) {
                break;
            }
            page.forEach(info -> seen.add(info.request().id()));
            before = page.get(page.size() - 1).request().created();
        }
        assertThat(seen).isEqualTo(added);
    }
}
