package io.holdfast.keeper.internal;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.keeper.internal.rpc.ConfirmRequest;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinInfoShort;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.rpc.Rpc;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.rpc.RpcException;
import io.holdfast.spi.rpc.RpcMethod;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.memory.MemoryState;
import io.holdfast.testkit.tracker.MapStores;
import io.holdfast.testkit.tracker.TestTime;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Three keepers with fake daemons. A test writes their pinsets and plays their trackers; calls between them are encoded. */
final class TestCluster implements AutoCloseable {

    final TestTime time = new TestTime();
    private final ScheduledThreadPoolExecutor thread = (ScheduledThreadPoolExecutor) time.timer();
    final TestPeer a = new TestPeer("12D3KooWGQmdpzHXCqLno4mMxWXKNFQHASBeF99gTm2JR8Vu5Bdc");
    final TestPeer b = new TestPeer("12D3KooWKZDboo4URWpYGtvdbrdm5hAHB7sZ3aYgYsWvkQKrvVvr");
    final TestPeer c = new TestPeer("QmUZ13osndQ5uL4tPWHXe3iBgBgq9gfewcBMSCAuMBsDJ6");
    final List<TestPeer> all = List.of(a, b, c);
    /** Answers to verifying questions wait for this. */
    volatile CompletableFuture<Void> proofsArrive = completedFuture(null);
    volatile KeeperConfig config = new KeeperConfig(Duration.ZERO, 0, Duration.ZERO);
    private long position;

    TestCluster() {
        all.forEach(TestPeer::start);
        pass(Duration.ofSeconds(1));
    }

    /** A pin of the block with this text. */
    static Pin pin(String text, TestPeer... holders) {
        int factor = holders.length == 0 ? -1 : holders.length;
        return Pin.of(cid(text), PinOptions.DEFAULT.withReplication(factor, factor))
                .withAllocations(Stream.of(holders).map(holder -> holder.id).toList());
    }

    static Cid cid(String text) {
        try {
            return Cid.ofRaw(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Applies the change on all peers. */
    void commit(PinChange change) {
        commit((writer, at) -> writer.add(change, at), all);
    }

    void commit(BiConsumer<PinsetWriter, Long> change, List<TestPeer> on) {
        position++;
        for (TestPeer peer : on) {
            try (PinsetWriter writer = new PinsetWriter(peer.state, changes -> {})) {
                change.accept(writer, position);
                writer.end(position, true);
            }
        }
    }

    long position() {
        return position;
    }

    /** Moves the time, and lets the keepers finish what they can. */
    void pass(Duration duration) {
        for (long second = 0; second <= duration.toSeconds(); second++) {
            time.advance(second == 0 ? Duration.ZERO : Duration.ofSeconds(1));
            while (!CompletableFuture.supplyAsync(() -> thread.getQueue().isEmpty(), thread).join()) {
                Thread.onSpinWait();
            }
        }
    }

    @Override
    public void close() {
        all.forEach(TestPeer::stop);
        thread.shutdown();
    }

    final class TestPeer {
        final PeerId id;
        final MemoryState state = new MemoryState();
        final FakeIpfsConnector daemon = new FakeIpfsConnector();
        final List<Event> events = new CopyOnWriteArrayList<>();
        final List<Cid> recovered = new CopyOnWriteArrayList<>();
        final TestParts parts = new TestParts();
        final IpfsConnector guarded = new GuardedConnector(daemon, parts.part(CopyKeeper.class));
        MapStores stores = new MapStores();
        volatile CompletableFuture<Void> sync = completedFuture(null);
        volatile String reasonToKeep;
        volatile TrackerStatus statusWithoutCopy = TrackerStatus.PINNING;
        volatile boolean isOld;
        volatile boolean isDown;
        volatile Keeper keeper;

        TestPeer(String id) {
            this.id = PeerId.parse(id);
            parts.with(State.class, state).with(IpfsConnector.class, guarded).with(Consensus.class, consensus()).with(PinTracker.class,
                    tracker());
        }

        void start() {
            keeper = new Keeper(new Keeper.Setup(id, parts, stores, this::network, events::add, () -> config, thread, time, () -> true));
            keeper.start();
            parts.with(CopyKeeper.class, keeper);
        }

        void stop() {
            CompletableFuture.runAsync(keeper::close, thread).join();
        }

        void restart() {
            stores = stores.asWritten();
            stop();
            start();
        }

        /** Stores the block with this text, and pins it. */
        void hold(String text) {
            put(text);
            daemon.pinStored(pin(text), blocks -> {}).join();
        }

        void put(String text) {
            daemon.putBlock(cid(text), ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8))).join();
        }

        boolean holds(String text) {
            return daemon.pinned().containsKey(cid(text));
        }

        /** What a tracker does with a pin that is not for this peer. */
        void unpin(String text) {
            guarded.unpin(cid(text)).join();
        }

        CopyRecord record(String text) {
            return keeper.records(id, List.of(cid(text))).toCompletableFuture().join().get(0);
        }

        private CompletionStage<PinInfo> status(Cid cid) {
            Pin pin = state.get(cid).orElseThrow();
            return guarded.pinStatus(cid, PinMode.RECURSIVE).thenApply(status -> PinInfo.of(pin, id,
                    PinInfoShort.of(status.isPinned(-1) ? TrackerStatus.PINNED : statusWithoutCopy, time.instant(), "")));
        }

        private Consensus consensus() {
            return fake(Consensus.class, (method, arguments) -> switch (method) {
                case "peers" -> all.stream().map(peer -> peer.id).toList();
                case "waitForSync" -> sync;
                case "reasonToKeep" -> Optional.ofNullable(reasonToKeep);
                default -> throw new AssertionError(method);
            });
        }

        private PinTracker tracker() {
            return fake(PinTracker.class, (method, arguments) -> {
                if (method.equals("recover")) {
                    recovered.add((Cid) arguments[0]);
                }
                return status((Cid) arguments[0]);
            });
        }

        private Rpc network() {
            return fake(Rpc.class, (method, arguments) -> all.stream().filter(peer -> peer.id.equals(arguments[0])).findFirst()
                    .orElseThrow().answer(id, (RpcMethod<?, ?>) arguments[1], arguments[2]).toCompletableFuture());
        }

        @SuppressWarnings("unchecked")
        private <A, R> CompletionStage<?> answer(PeerId caller, RpcMethod<A, R> method, Object argument) {
            if (isDown) {
                return failedFuture(new RpcException(RpcException.Reason.UNREACHABLE, "it is down"));
            }
            if (method.equals(RpcMethods.TRACKER_STATUS)) {
                return status((Cid) argument);
            }
            if (isOld) {
                return failedFuture(new RpcException(RpcException.Reason.NOT_SUPPORTED, "no such method"));
            }
            var handler = (RpcEndpoint.UnaryHandler<A, R>) keeper.handlers().stream().filter(h -> h.method().equals(method)).findFirst()
                    .orElseThrow();
            CompletableFuture<Void> delay = argument instanceof ConfirmRequest question && question.verifies() ? proofsArrive
                    : completedFuture(null);
            return handler.answer().apply(caller, method.argument().decode(method.argument().encode((A) argument)))
                    .thenCombine(delay, (reply, arrived) -> method.reply().decode(method.reply().encode(reply)));
        }
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> answer.apply(method.getName(), arguments)));
    }
}
