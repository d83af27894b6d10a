package io.holdfast.simulation.world;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsId;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.RepoGc;
import io.holdfast.model.RepoStat;
import io.holdfast.simulation.runtime.EventLoop;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One process's connection to its {@link IpfsDaemon}. The daemon acts some time after a call, and its answer arrives later still. */
final class SimulatedConnector implements IpfsConnector {
    private static final Duration PIN_TIMEOUT = Duration.ofSeconds(30);
    private static final int SEARCH_MILLIS = 3_000;
    private static final int ANSWER_MILLIS = 30;

    private final World world;
    private final EventLoop loop;
    private final Peer self;
    private final IpfsDaemon daemon;

    SimulatedConnector(World world, Peer self) {
        this.world = world;
        this.loop = world.loop();
        this.self = self;
        this.daemon = self.machine().daemon();
    }

    /** One request to the daemon. It fails if the daemon stops meanwhile. */
    private final class Call<T> {
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private final int run = self.process().isAlive() && daemon.isUp() ? daemon.run() : -1;
        private Runnable atEnd = () -> {};

        /** Has the daemon do the next step after this time, even if the caller has just given up. */
        CompletableFuture<T> then(long millis, Runnable step) {
            if (answer.isDone() || !self.process().isAlive()) {
                atEnd.run();
                return answer;
            }
            loop.after(millis, () -> {
                try {
                    if (run != daemon.run()) {
                        throw new ClusterException.NotReady("the daemon does not answer", Duration.ofSeconds(1));
                    }
                    step.run();
                } catch (ClusterException e) {
                    atEnd.run();
                    self.process().after(latency(), () -> answer.completeExceptionally(e));
                }
            });
            return answer;
        }

        void reply(T value) {
            atEnd.run();
            self.process().after(latency(), () -> answer.complete(value));
        }
    }

    private int latency() {
        return loop.between(1, 8);
    }

    private int blockTime() {
        return daemon.troubles().contains(IpfsDaemon.Trouble.SLOW_FETCHES) ? loop.between(500, 12_000) : loop.between(1, 40);
    }

    private <T> CompletableFuture<T> ask(long millis, Supplier<T> work) {
        Call<T> call = new Call<>();
        return call.then(millis, () -> call.reply(work.get()));
    }

    @Override
    public CompletableFuture<Void> pin(Pin pin, LongConsumer progress) {
        Call<Void> call = new Call<>();
        return call.then(latency(), () -> {
            if (daemon.isPinned(pin.cid(), pin.maxDepth())) {
                // a direct pin lowers a recursive one
                daemon.pin(pin.cid(), pin.maxDepth());
                call.reply(null);
            } else {
                collect(call, pin, daemon::has, progress);
            }
        });
    }

    @Override
    public CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        Call<Void> call = new Call<>();
        return call.then(latency(), () -> collect(call, pin, daemon::isGood, progress));
    }

    /** Fetches each block that does not pass the test, and then pins. */
    private void collect(Call<Void> call, Pin pin, Predicate<Cid> isThere, LongConsumer progress) {
        Set<Cid> needed = world.blocks().below(pin.cid(), pin.maxDepth());
        call.atEnd = daemon.spare(needed);
        fetchNext(call, pin, needed, isThere, progress);
    }

    private void fetchNext(Call<Void> call, Pin pin, Set<Cid> needed, Predicate<Cid> isThere, LongConsumer progress) {
        List<Cid> missing = needed.stream().filter(isThere.negate()).toList();
        if (missing.isEmpty()) {
            pinAtLeast(pin);
            call.reply(null);
            return;
        }
        call.then(blockTime(), () -> {
            boolean isFound = daemon.fetch(missing.get(0));
            if (isFound) {
                self.process().after(0, () -> progress.accept(needed.size() - missing.size() + 1));
            }
            call.then(isFound ? 0 : SEARCH_MILLIS, () -> call.then(0, () -> fetchNext(call, pin, needed, isThere, progress)));
        });
    }

    private void pinAtLeast(Pin pin) {
        daemon.pin(pin.cid(), daemon.isPinned(pin.cid(), pin.maxDepth()) ? daemon.pins().get(pin.cid()) : pin.maxDepth());
    }

    @Override
    public CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress) {
        return ask(latency(), () -> {
            world.blocks().below(pin.cid(), pin.maxDepth()).stream().filter(block -> !daemon.has(block)).forEach(this::read);
            pinAtLeast(pin);
            return null;
        });
    }

    @Override
    public CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        Call<Verification> call = new Call<>();
        return call.then(latency(), () -> {
            // the result is old when it arrives
            Verification found = check(pin);
            call.then(blockTime(), () -> call.reply(found));
        }).thenCompose(found -> pace.afterBlock(found.bytes()).thenApply(paced -> found));
    }

    private Verification check(Pin pin) {
        if (!daemon.isPinned(pin.cid(), pin.maxDepth())) {
            return Verification.NOT_PINNED;
        }
        Set<Cid> all = world.blocks().below(pin.cid(), pin.maxDepth());
        return all.stream().filter(block -> !daemon.isGood(block)).findFirst()
                .map(bad -> Verification.damaged(0, "block " + world.blocks().name(bad) + " is bad"))
                .orElse(Verification.intact(all.stream().mapToLong(block -> world.blocks().bytes(block).length).sum()));
    }

    @Override
    public CompletableFuture<Void> unpin(Cid cid) {
        Call<Void> call = new Call<>();
        boolean fails = daemon.troubles().contains(IpfsDaemon.Trouble.FAILING_UNPINS);
        int time = daemon.troubles().contains(IpfsDaemon.Trouble.SLOW_UNPINS) ? loop.between(1_000, 20_000) : latency();
        if (call.run == daemon.run() && (!fails || loop.chance(0.7))) {
            daemon.unpin(cid, fails && loop.chance(0.7) ? loop.between(1_000, 100_000) : time, time + ANSWER_MILLIS);
        }
        return call.then(time, () -> {
            if (fails) {
                throw new ClusterException.Indeterminate("the unpin has timed out", null);
            }
            call.reply(null);
        });
    }

    @Override
    public CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode) {
        return ask(latency(), () -> {
            IpfsPinStatus status = status(daemon.pins().get(cid));
            return (status == IpfsPinStatus.DIRECT) == (mode == PinMode.DIRECT) ? status : IpfsPinStatus.UNPINNED;
        });
    }

    private static IpfsPinStatus status(Integer depth) {
        return depth == null ? IpfsPinStatus.UNPINNED : depth == 0 ? IpfsPinStatus.DIRECT : IpfsPinStatus.RECURSIVE;
    }

    @Override
    public Feed<IpfsPin> pins(Set<PinMode> modes) {
        return Feeds.later(ask(latency(), () -> Feeds.of(daemon.pins().entrySet().stream()
                .filter(pin -> modes.contains(PinMode.ofDepth(pin.getValue())))
                .map(pin -> new IpfsPin(pin.getKey(), status(pin.getValue()))).toList())));
    }

    @Override
    public CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.duplicate().get(bytes);
        world.blocks().learn(cid, bytes);
        return ask(latency(), () -> {
            daemon.store(Blocks.block(cid), bytes);
            return null;
        });
    }

    @Override
    public CompletableFuture<ByteBuffer> getBlock(Cid cid) {
        return ask(latency(), () -> {
            Cid block = Blocks.block(cid);
            if (!daemon.isGood(block)) {
                daemon.fetch(block);
            }
            return read(block);
        });
    }

    @Override
    public CompletableFuture<ByteBuffer> getLocalBlock(Cid cid) {
        return ask(latency(), () -> read(Blocks.block(cid)));
    }

    private ByteBuffer read(Cid block) {
        if (!daemon.isGood(block)) {
            throw new ClusterException.NotFound("block " + world.blocks().name(block) + " is missing");
        }
        return ByteBuffer.wrap(world.blocks().bytes(block));
    }

    @Override
    public CompletableFuture<RepoStat> repoStat() {
        return ask(latency(), daemon::stat);
    }

    @Override
    public CompletableFuture<IpfsId> id() {
        return ask(latency(), () -> new IpfsId(self.id(), List.of(), ""));
    }

    @Override
    public CompletableFuture<String> version() {
        return ask(latency(), () -> "simulated");
    }

    @Override
    public Duration pinTimeout() {
        return PIN_TIMEOUT;
    }

    @Override
    public boolean isOrdered() {
        return true;
    }

    @Override
    public Feed<RepoGc> repoGc() {
        return Feeds.failed(notSimulated("repo/gc"));
    }

    @Override
    public CompletableFuture<List<PeerId>> swarmPeers() {
        return failedFuture(notSimulated("swarm/peers"));
    }

    @Override
    public CompletableFuture<Void> swarmConnect(Multiaddr address) {
        return failedFuture(notSimulated("swarm/connect"));
    }

    @Override
    public CompletableFuture<Cid> resolve(String path) {
        return failedFuture(notSimulated("resolve"));
    }

    private static ClusterException notSimulated(String command) {
        return new ClusterException.Refused("a simulated daemon has no " + command);
    }
}
