package io.holdfast.simulation.world;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.cluster.internal.ClusterCore;
import io.holdfast.cluster.internal.moves.PlacementService;
import io.holdfast.informers.internal.DiskInformer;
import io.holdfast.informers.internal.PinCountInformer;
import io.holdfast.keeper.internal.Keeper;
import io.holdfast.keeper.internal.KeeperConfig;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.simulation.Rule;
import io.holdfast.simulation.runtime.SimulatedJdk;
import io.holdfast.simulation.runtime.SimulatedPool;
import io.holdfast.simulation.runtime.SimulatedProcess;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.PinsetListener;
import io.holdfast.spi.copy.ConnectorGuard;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.event.Event;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.event.EventListener;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.rpc.RpcEndpoint;
import io.holdfast.spi.state.State;
import io.holdfast.spi.store.OrderedStores;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.tracker.durable.internal.DurablePinTracker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * One run of Holdfast on a machine. The core, placement, the State, the durable tracker, the keeper and the informers are the product's
 * classes. The consensus, RPC, the monitor, the stores and the connector below them are simulated.
 */
public final class Peer {
    private static final Duration SCRUB_INTERVAL = Duration.ofMinutes(3);

    private final World world;
    private final Machine machine;
    private final SimulatedProcess process;
    private final TestParts parts = new TestParts();
    private final SimulatedRpc rpc;
    private final SimulatedMonitor monitor;
    private State state;
    private SimulatedConsensus consensus;
    private ClusterCore core;
    private EventListener keeper;

    Peer(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.process = new SimulatedProcess(world.loop(), machine.toString());
        this.rpc = new SimulatedRpc(world, this);
        this.monitor = new SimulatedMonitor(world, this);
    }

    void start() {
        process.onNotify(new StatusWriter(world.loop(), process)::notified);
        process.run(() -> {
            OrderedStores stores = machine.disk().mount(process);
            Node node = new TestNode(id(), null, machine.toString(), dataFolder(), null);
            openState(stores);
            startKeeper(stores);
            startTracker(node, stores);
            startCore(node);
            consensus.replicate();
            daemonAnswers();
        });
    }

    private Path dataFolder() {
        try {
            return Files.createDirectories(world.folder().resolve(machine.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void openState(OrderedStores stores) {
        state = Components.openState(stores);
        consensus = new SimulatedConsensus(world, this, state);
        parts.with(State.class, state).with(Consensus.class, consensus).with(Monitor.class, monitor).with(Allocator.class,
                world.allocator());
    }

    private void startKeeper(OrderedStores stores) {
        IpfsConnector connector = new SimulatedConnector(world, this);
        KeeperConfig config = new KeeperConfig(SCRUB_INTERVAL, 0, world.retention());
        Keeper started = new Keeper(new Keeper.Setup(id(), parts, stores, () -> rpc, event -> {}, () -> config, new SimulatedPool(1, null),
                SimulatedJdk.systemUTC(), () -> !machine.disk().isFull()));
        parts.with(CopyKeeper.class, withoutRules(started)).with(IpfsConnector.class,
                new GuardedConnector(connector, parts.part(CopyKeeper.class)));
        rpc.serve(started);
        keeper = started;
        started.start();
    }

    /** Bypasses the rules that a test has switched off. */
    private CopyKeeper withoutRules(CopyKeeper whole) {
        CopyKeeper result = whole;
        if (!world.follows(Rule.PROOF)) {
            ConnectorGuard open = Components.replacing(ConnectorGuard.class, whole.guard(), "unpin",
                    arguments -> ((IpfsConnector) arguments[0]).unpin((Cid) arguments[1]));
            result = Components.replacing(CopyKeeper.class, result, "guard", none -> open);
        }
        return world.follows(Rule.PROTECTION) ? result
                : pretending("protect", pretending("protectLocally", result));
    }

    private static CopyKeeper pretending(String method, CopyKeeper keeper) {
        return Components.replacing(CopyKeeper.class, keeper, method, arguments -> completedFuture(true));
    }

    private void startTracker(Node node, OrderedStores stores) {
        DurablePinTracker tracker = Components.create(DurablePinTracker.class, world.settings(), node, parts, stores);
        Components.call(tracker, "addListener", keeper);
        tracker.start();
        parts.with(PinTracker.class, tracker);
    }

    private void startCore(Node node) {
        PlacementService placement = Components.create(PlacementService.class, world.settings(), node, parts);
        core = Components.create(ClusterCore.class, world.settings(), node, parts);
        Components.call(core, "addPlacement", placement);
        for (Object component : List.of(core, placement)) {
            Components.call(component, "addRpc", rpc);
            Components.call(component, "start");
            rpc.serve((RpcEndpoint) component);
            if (component instanceof PinsetListener listener) {
                consensus.listen(listener);
            }
        }
        monitor.start(List.of(placement, Components.create(DiskInformer.class, world.settings(), parts),
                Components.create(PinCountInformer.class, world.settings(), parts)));
    }

    /** The connector tells the node when its daemon begins to answer. */
    void daemonAnswers() {
        process.after(world.loop().between(1, 1_000), () -> {
            if (machine.daemon().isUp()) {
                keeper.happened(Event.of(EventKind.IPFS_UP, world.loop().instant(), Map.of()));
            }
        });
    }

    /** What the APIs call. Use it only in this peer's {@link #process}. */
    public Cluster cluster() {
        return core;
    }

    public State state() {
        return state;
    }

    public SimulatedProcess process() {
        return process;
    }

    public Machine machine() {
        return machine;
    }

    PeerId id() {
        return machine.id();
    }

    boolean isOnline() {
        return process.isAlive() && !machine.isCutOff();
    }

    SimulatedRpc rpc() {
        return rpc;
    }

    SimulatedMonitor monitor() {
        return monitor;
    }

    SimulatedConsensus consensus() {
        return consensus;
    }

    @Override
    public String toString() {
        return machine.toString();
    }
}
