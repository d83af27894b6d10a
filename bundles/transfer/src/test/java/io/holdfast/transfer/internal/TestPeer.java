package io.holdfast.transfer.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.ConnectorGuard;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.exchange.BlockSource;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.TransferListener;
import io.holdfast.testkit.exchange.FakeExchange;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.DagPb.Block;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.state.memory.MemoryState;
import io.holdfast.transfer.internal.copy.TransferPeer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The parts around a transfer. It records what the tracker, the keeper and a listener are told. */
public final class TestPeer implements TransferListener {
    public final TestNode node;
    public final MemoryState state = new MemoryState();
    public final MemoryDaemon daemon = new MemoryDaemon();
    /** The blocks that other members have. */
    public final MemoryDaemon members = new MemoryDaemon();
    public final TestParts parts = new TestParts();
    public final Set<Cid> recovered = ConcurrentHashMap.newKeySet();
    public final Set<Cid> verified = ConcurrentHashMap.newKeySet();
    public final Set<Cid> doubted = ConcurrentHashMap.newKeySet();
    public final NavigableSet<Cid> kept = new ConcurrentSkipListSet<>();
    public final Map<Cid, String> failures = new ConcurrentHashMap<>();
    public final List<String> damage = new CopyOnWriteArrayList<>();
    public volatile Transfer progress;

    public TestPeer(Path data) throws IOException {
        node = TestNode.in(Files.createDirectories(data));
        ConnectorGuard guard = fake(ConnectorGuard.class, Map.of("unpin", args -> {
            kept.add((Cid) args[1]);
            return CompletableFuture.completedFuture(null);
        }));
        Consensus consensus = fake(Consensus.class, Map.of("waitForSync", args -> CompletableFuture.completedFuture(null),
                "reasonToKeep", args -> Optional.of("the pinset may be wrong").filter(reason -> doubted.contains(args[0]))));
        parts.with(State.class, state).with(Consensus.class, consensus)
                .with(CopyKeeper.class,
                        fake(CopyKeeper.class, Map.of("guard", args -> guard, "verify", this::verify, "kept", args -> CompletableFuture
                                .completedFuture(
                                        (args[1] == null ? kept : kept.tailSet((Cid) args[1], false)).stream().map(CopyRecord::unknown)
                                                .toList()))))
                .with(PinTracker.class, fake(PinTracker.class, Map.of("recover", args -> {
                    recovered.add((Cid) args[0]);
                    return CompletableFuture.completedFuture(null);
                })));
        serve(daemon, Optional::empty);
    }

    private Object verify(Object[] args) {
        verified.add((Cid) args[1]);
        return CompletableFuture.completedFuture(CopyRecord.unknown((Cid) args[1]));
    }

    private static <T> T fake(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, args) -> methods.get(method.getName()).apply(args)));
    }

    public void serve(IpfsConnector connector, Supplier<Optional<BlockSource>> oldStores) {
        parts.with(IpfsConnector.class, new GuardedConnector(connector, parts.part(CopyKeeper.class), oldStores));
    }

    public TransferPeer transferPeer(boolean isOffline) {
        FakeExchange exchange = new FakeExchange(cid -> members.getBlock(cid)
                .exceptionallyCompose(e -> CompletableFuture.failedFuture(new ClusterException.NotFound("no member has it"))));
        return new TransferPeer(node, parts, isOffline, () -> isOffline ? null : exchange);
    }

    /** A root, followed by its leaves. */
    public static List<Block> file(String name, int leaves) {
        return withRoot(name, IntStream.range(0, leaves).mapToObj(i -> DagPb.leaf("leaf " + i + " of " + name)).toList());
    }

    public static List<Block> withRoot(String name, List<Block> children) {
        List<Block> blocks = new ArrayList<>(children);
        blocks.add(0, DagPb.node(name, children.stream().map(child -> new DagPb.Link("", child.cid())).toList()));
        return blocks;
    }

    /** A pin that every peer holds. */
    public static Pin pinOf(List<Block> content) {
        return Pin.of(content.get(0).cid(), PinOptions.DEFAULT.withReplication(-1, -1));
    }

    public Pin commit(Pin pin) {
        state.apply(List.of(PinChange.put(pin)), state.position() + 1, false);
        return pin;
    }

    /** Stores the content on this daemon, pins it there, and puts the pin into the pinset. */
    public Pin add(MemoryDaemon to, List<Block> content, Pin pin) {
        to.store(content);
        to.pins.put(pin.cid(), pin.maxDepth());
        return commit(pin);
    }

    public Pin add(List<Block> content) {
        return add(daemon, content, pinOf(content));
    }

    public static void eventually(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(end - System.nanoTime()).as(what).isPositive();
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void progress(Transfer transfer) {
        progress = transfer;
    }

    @Override
    public void failed(Pin pin, String reason) {
        failures.put(pin.cid(), reason);
    }

    @Override
    public void damaged(String problem) {
        damage.add(problem);
    }
}
