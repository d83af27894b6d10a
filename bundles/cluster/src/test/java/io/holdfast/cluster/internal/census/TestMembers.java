package io.holdfast.cluster.internal.census;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.members.MemberCounts;
import io.holdfast.model.Cid;
import io.holdfast.model.Id;
import io.holdfast.model.IpfsId;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinOptions;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.census.CopyCount;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.ReportPage;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.KeeperStatus;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.consensus.FakeConsensus;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.AllocatorContract;
import io.holdfast.testkit.state.TestPins;
import io.holdfast.testkit.state.memory.MemoryState;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A real census on peer A. A test sets what the trackers, keepers and daemons of A, B and C say. */
final class TestMembers implements AutoCloseable {
    static final PeerId A = AllocatorContract.peer(1);
    static final PeerId B = AllocatorContract.peer(2);
    static final PeerId C = AllocatorContract.peer(3);

    final MemoryState state = new MemoryState();
    final FakeIpfsConnector daemon = new FakeIpfsConnector();
    final TestParts parts = new TestParts();
    final CensusService census = new CensusService(A, parts, Clock.systemUTC());
    final Map<PeerId, Peer> peers = Map.of(A, new Peer(A), B, new Peer(B), C, new Peer(C));
    private int pins;

    /** What one peer says. */
    static final class Peer {
        final PeerId id;
        final NavigableMap<Cid, TrackerStatus> statuses = new ConcurrentSkipListMap<>();
        final NavigableMap<Cid, CopyRecord> records = new ConcurrentSkipListMap<>();
        /** How many statuses it has listed. */
        final AtomicInteger listed = new AtomicInteger();
        volatile CensusMember.Health health = CensusMember.Health.UP;
        /** It then knows only IPFS Cluster's methods, and lists in no order. */
        volatile boolean isGo;
        volatile boolean breaksLists;

        Peer(PeerId id) {
            this.id = id;
        }

        PinInfo status(Cid cid) {
            TrackerStatus status = statuses.getOrDefault(cid, TrackerStatus.UNPINNED);
            return PinInfo.of(Pin.of(cid), id, PinInfoShort.of(status, Instant.EPOCH, status.isError() ? "not found" : ""));
        }

        Feed<PinInfo> list(StatusQuery query) {
            List<PinInfo> all =
                    (isGo ? statuses.descendingKeySet() : statuses.keySet()).stream().map(this::status).filter(query::matches).toList();
            listed.addAndGet(all.size());
            return breaksLists ? Feeds.failed(new RpcException(RpcException.Reason.BROKEN, "reset")) : Feeds.of(all);
        }

        Map<TrackerStatus, Long> counts() {
            return statuses.values().stream().collect(Collectors.groupingBy(status -> status, Collectors.counting()));
        }

        List<CopyRecord> page(Cid after, int max, Function<CopyRecord, String> mark) {
            return (after == null ? records : records.tailMap(after, false)).values().stream().filter(copy -> !mark.apply(copy).isEmpty())
                    .limit(max).toList();
        }
    }

    TestMembers() {
        parts.with(State.class, state).with(IpfsConnector.class, daemon).with(PinTracker.class, stub(PinTracker.class, this::tracker))
                .with(CopyKeeper.class, stub(CopyKeeper.class, (method, args) -> CompletableFuture.completedFuture(keeper(method, args))));
        members(A, B, C);
        census.addRpc(stub(Rpc.class, this::rpc));
    }

    void members(PeerId... members) {
        parts.with(Consensus.class, new FakeConsensus(members));
    }

    Peer peer(PeerId id) {
        return peers.get(id);
    }

    /** Adds a pin with its statuses on A, B and C. Null where the peer has not heard of it. */
    Cid pin(int copies, List<PeerId> allocations, TrackerStatus... statuses) {
        PinOptions options = PinOptions.DEFAULT.withReplication(copies, copies).withName("pin " + pins);
        return put(Pin.of(TestPins.cid(pins++), options).withAllocations(allocations), statuses);
    }

    Cid put(Pin pin, TrackerStatus... statuses) {
        state.apply(List.of(PinChange.put(pin)), state.position() + 1, false);
        for (int i = 0; i < statuses.length; i++) {
            if (statuses[i] != null) {
                peer(List.of(A, B, C).get(i)).statuses.put(pin.cid(), statuses[i]);
            }
        }
        return pin.cid();
    }

    void record(PeerId peer, Cid cid, String damage, String keptFor) {
        peer(peer).records.put(cid, new CopyRecord(cid, -1, null, damage, keptFor, Instant.EPOCH));
    }

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (self, method, args) -> answer.apply(method.getName(), args)));
    }

    private Object tracker(String method, Object[] args) {
        return switch (method) {
            case "statusAll" -> peer(A).list((StatusQuery) args[0]);
            case "status", "sync" -> CompletableFuture.completedFuture(peer(A).status((Cid) args[0]));
            case "counts" -> CompletableFuture.completedFuture(peer(A).counts());
            case "freeSpace" -> 1L;
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private Object keeper(String method, Object[] args) {
        Peer peer = peer((PeerId) args[0]);
        return switch (method) {
            case "records" -> ((List<?>) args[1]).stream()
                    .map(cid -> peer.records.getOrDefault(cid, CopyRecord.unknown((Cid) cid))).toList();
            case "damaged" -> peer.page((Cid) args[1], (int) args[2], CopyRecord::damage);
            case "kept" -> peer.page((Cid) args[1], (int) args[2], CopyRecord::keptFor);
            case "status" -> new KeeperStatus(peer.page(null, Integer.MAX_VALUE, CopyRecord::damage).size(),
                    peer.page(null, Integer.MAX_VALUE, CopyRecord::keptFor).size(), "",
                    new KeeperStatus.Scrub(null, null, false, 0, 0, 0, 0));
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private Object rpc(String kind, Object[] args) {
        Peer peer = peer((PeerId) args[0]);
        String method = ((RpcMethod<?, ?>) args[1]).name();
        boolean isKnown = !peer.isGo || Set.of("ID", "Status", "StatusAll").contains(method);
        RpcException failure = peer.health == CensusMember.Health.AWAY ? new RpcException(RpcException.Reason.UNREACHABLE, "dial")
                : isKnown ? null : new RpcException(RpcException.Reason.NOT_SUPPORTED, method);
        if (kind.equals("stream")) {
            Object argument = Feeds.toList((Feed<?>) args[2]).toCompletableFuture().join().get(0);
            return failure != null ? Feeds.failed(failure)
                    : peer.list(argument instanceof StatusFilter filter ? StatusQuery.of(filter) : (StatusQuery) argument);
        }
        return failure != null ? CompletableFuture.failedFuture(failure) : CompletableFuture.completedFuture(reply(peer, method, args[2]));
    }

    private static Object reply(Peer peer, String method, Object argument) {
        return switch (method) {
            case "Health" -> peer.health.name();
            case "ID" -> new Id(peer.id, List.of(), List.of(), List.of(), "1.1.6", "", "", "",
                    IpfsId.failed(peer.health == CensusMember.Health.DAEMON_DOWN ? "connection refused" : ""), "go");
            case "Status", "Sync" -> peer.status((Cid) argument);
            case "StatusCounts" -> MemberCounts.byName(peer.counts());
            case "Sizes" -> ((List<?>) argument).stream().collect(Collectors.toMap(cid -> cid, cid -> 77L));
            default -> throw new UnsupportedOperationException(method);
        };
    }

    static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
    }

    PinReport report(Cid cid) {
        return get(census.report(cid)).orElseThrow();
    }

    /** The pins that are not safe, after checking that every way to ask gives the same answer. */
    Map<Cid, Safety> unsafe() {
        Map<Cid, Safety> listed = new TreeMap<>();
        get(Feeds.toList(census.list(CopyQuery.of(Safety.UNSAFE))))
                .forEach(each -> listed.put(each.copies().pin().cid(), each.copies().safety()));
        assertThat(get(Feeds.toList(census.shortPins()))).extracting(Pin::cid).containsExactlyElementsOf(listed.keySet());
        assertThat(search(CopyQuery.of(Safety.UNSAFE), 300)).containsExactlyElementsOf(listed.keySet());
        CopyCount count = get(census.count()).orElseThrow();
        for (Safety safety : Safety.UNSAFE) {
            assertThat(count.pins(Set.of(safety))).as(safety.text()).isEqualTo(Collections.frequency(listed.values(), safety));
        }
        assertThat(metrics()).containsEntry("holdfast_pins_short[]", (double) listed.size())
                .containsEntry("holdfast_pins_without_copy[safety, lost]", (double) Collections.frequency(listed.values(), Safety.LOST));
        for (Cid cid : search(CopyQuery.of(EnumSet.allOf(Safety.class)), 300)) {
            assertThat(report(cid).copies().safety()).as("%s", cid).isEqualTo(listed.getOrDefault(cid, Safety.SAFE));
        }
        return listed;
    }

    List<Cid> search(CopyQuery query, int limit) {
        List<Cid> found = new ArrayList<>();
        Cid after = null;
        do {
            ReportPage page = get(census.search(new CopyQuery(query.pins(), query.safety(), query.reason(), query.peer(), after), limit));
            assertThat(page.pins()).hasSizeLessThanOrEqualTo(limit).allSatisfy(each -> found.add(each.copies().pin().cid()));
            after = page.next();
        } while (after != null);
        return found;
    }

    List<String> reasons() {
        unsafe();
        return get(census.count()).orElseThrow().shortages().stream().map(each -> each.pins() + " " + each.reason().text()).toList();
    }

    private Map<String, Object> metrics() {
        Map<String, Object> gauges = new HashMap<>();
        census.collect(stub(MetricSink.class, (method, args) -> gauges.put(args[0] + Arrays.toString((String[]) args[3]), args[2])));
        return gauges;
    }

    @Override
    public void close() {
        census.stop();
    }
}
