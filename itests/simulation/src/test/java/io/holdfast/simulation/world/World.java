package io.holdfast.simulation.world;

import io.holdfast.allocator.balanced.internal.BalancedAllocator;
import io.holdfast.allocator.spread.internal.SpreadAllocator;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.simulation.Rule;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.placement.Allocator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The machines of one history, and all that connects them. */
public final class World {
    private final EventLoop loop;
    private final Set<Rule> rules;
    private final Path folder;
    private final Blocks blocks = new Blocks();
    private final Network network;
    private final Map<PeerId, Machine> machines = new LinkedHashMap<>();
    private final ReplicatedLog log;
    private final Map<String, Object> settings = new HashMap<>();
    private final Allocator allocator;
    private final Duration retention;
    private Observer observer;
    private Predicate<Cid> outside = block -> false;

    /** @param folder for the few real files of the peers */
    public World(EventLoop loop, Set<Rule> rules, Path folder) {
        this.loop = loop;
        this.rules = rules;
        this.folder = folder;
        this.network = new Network(loop);
        int founders = loop.between(3, 5);
        IntStream.range(0, founders).forEach(i -> addMachine());
        this.log = new ReplicatedLog(this, machines());
        int factor = loop.pick(List.of(-1, 1, 1, 2));
        // short times, so that a history of a few minutes sees pins move and sweeps run
        settings.putAll(Map.of("replication__factor__min", factor, "replication__factor__max", factor, "repin__delay", "45s",
                "retry__delay", "2s", "retry__max__delay", "20s", "max__attempts", 1_000, "sweep__interval", "3m"));
        this.allocator = loop.chance(0.7) ? new BalancedAllocator(List.of("tag:region", "freespace")) : new SpreadAllocator();
        this.retention = Duration.ofSeconds(loop.chance(0.15) ? 30 : 0);
        loop.trace().note(founders + " peers, default factor " + factor + ", retention " + retention.toSeconds() + " s");
    }

    /** Starts the founding members. */
    public void start(Observer watching) {
        observer = watching;
        machines().forEach(Machine::start);
    }

    /** A new machine that is not running, and no member. */
    public Machine addMachine() {
        Machine machine = new Machine(this, machines.size() + 1);
        machines.put(machine.id(), machine);
        return machine;
    }

    /** All machines that are not scrapped. */
    public List<Machine> machines() {
        return machines.values().stream().filter(machine -> !machine.isRetired()).toList();
    }

    public Machine machine(PeerId id) {
        return machines.get(id);
    }

    public List<Peer> running() {
        return machines.values().stream().map(Machine::peer).filter(Objects::nonNull).toList();
    }

    /** Sets the blocks that daemons find on the IPFS network. */
    public void offerOutside(Predicate<Cid> offered) {
        outside = offered;
    }

    boolean isOutside(Cid block) {
        return outside.test(block) && blocks.bytes(block) != null;
    }

    String region(PeerId peer) {
        return List.copyOf(machines.keySet()).indexOf(peer) % 2 == 0 ? "eu" : "us";
    }

    /** The options and allocations of a pin, for the trace. */
    public String describe(Pin pin) {
        PinOptions options = pin.options();
        String move = options.metadata() == null ? null : options.metadata().get(Reallocation.MARK);
        return (pin.type() == PinType.DATA ? "" : pin.type().text() + " ") + "x" + options.replicationMin()
                + (options.replicationMax() == options.replicationMin() ? "" : ".." + options.replicationMax())
                + (pin.allocations() == null || pin.allocations().isEmpty() ? ""
                        : " on " + pin.allocations().stream().map(this::machine).toList())
                + (move == null ? "" : " leaving " + machine(PeerId.parse(move)))
                + (pin.type() == PinType.DATA && pin.maxDepth() == 0 ? " direct" : "")
                + (Times.isUnset(options.expireAt()) ? "" : " until " + Duration.between(EventLoop.START, options.expireAt()).toSeconds());
    }

    public EventLoop loop() {
        return loop;
    }

    public Blocks blocks() {
        return blocks;
    }

    public ReplicatedLog log() {
        return log;
    }

    Network network() {
        return network;
    }

    Observer observer() {
        return observer;
    }

    boolean follows(Rule rule) {
        return rules.contains(rule);
    }

    Path folder() {
        return folder;
    }

    Map<String, Object> settings() {
        return settings;
    }

    Duration retention() {
        return retention;
    }

    Allocator allocator() {
        return allocator;
    }
}
