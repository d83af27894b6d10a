package io.holdfast.cluster.internal.claims;

import io.holdfast.cluster.internal.ClusterCore;
import io.holdfast.cluster.internal.ListTracker;
import io.holdfast.cluster.internal.pinning.ClusterConfig;
import io.holdfast.cluster.internal.placement.EmptiestFirst;
import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.PinsetWriter;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.monitor.Monitor;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.PinRequestService;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import io.holdfast.testkit.copy.FakeCopyKeeper;
import io.holdfast.testkit.ipfs.FakeIpfsConnector;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import io.holdfast.testkit.placement.FakeMonitor;
import io.holdfast.testkit.tracker.MapState;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** A core with a consensus that keeps claims and applies each change at once. It has two further members, which take no blocks. */
final class ClaimingPeer implements Consensus, AutoCloseable {
    static final PeerId SELF = TestNode.PEER;
    static final PeerId OTHER = TestNode.generate(null, null).id();
    static final PeerId THIRD = TestNode.generate(null, null).id();

    final MapState state = new MapState();
    final FakeIpfsConnector ipfs = new FakeIpfsConnector();
    /** Changes that match it fail, as if this peer had died before them. */
    volatile Predicate<ClaimChange> fails = change -> false;
    /** Runs once, before the next change. */
    volatile Runnable interloper;
    volatile CompletableFuture<Void> caughtUp = CompletableFuture.completedFuture(null);
    volatile boolean supportsClaims = true;
    volatile boolean leads = true;
    volatile ClusterCore core;
    private volatile Duration ahead = Duration.ZERO;
    private final TestParts parts = new TestParts().with(CopyKeeper.class, new FakeCopyKeeper());

    ClaimingPeer() {
        FakeMonitor monitor = new FakeMonitor();
        peers().forEach(peer -> monitor.free(peer, 1L << 30));
        parts.with(State.class, state).with(PinTracker.class, new ListTracker()).with(IpfsConnector.class, ipfs)
                .with(Consensus.class, this).with(Monitor.class, monitor).with(Allocator.class, new EmptiestFirst());
        start();
    }

    private void start() {
        core = new ClusterCore(TestNode.in(Path.of("/none")), parts,
                new ClusterConfig(-1, -1, Duration.ofMillis(20), Duration.ofHours(1), false, Trust.ANY),
                Clock.offset(Clock.systemUTC(), ahead));
        core.start();
    }

    /** Stops the core, and starts another one this much later. */
    void restartAfter(Duration pause) {
        close();
        ahead = ahead.plus(pause);
        fails = change -> false;
        start();
    }

    /** From now on the daemon has no block. */
    void replaceDaemon() {
        parts.with(IpfsConnector.class, new FakeIpfsConnector());
    }

    Instant now() {
        return Instant.now().plus(ahead);
    }

    static <T> T get(CompletionStage<T> stage) {
        return ClaimLog.await(stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS));
    }

    Pin stored(Cid cid) {
        return state.get(cid).orElseThrow();
    }

    TrashService trash() {
        return core.trash().orElseThrow();
    }

    PinRequestService requests() {
        return core.requests().orElseThrow();
    }

    String request(Cid cid) {
        return get(requests().add(PinRequest.create(cid, "requested", List.of(), Map.of(), now()))).request().id();
    }

    private synchronized CompletionStage<Void> write(ObjLongConsumer<PinsetWriter> change) {
        Runnable first = interloper;
        interloper = null;
        if (first != null) {
            first.run();
        }
        try (PinsetWriter writer = new PinsetWriter(state, core::applied)) {
            change.accept(writer, state.position() + 1);
            writer.end(state.position() + 1, true);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean supportsClaims() {
        return supportsClaims;
    }

    @Override
    public CompletionStage<Void> claim(ClaimChange change) {
        return fails.test(change) ? CompletableFuture.failedFuture(new ClusterException.Internal("killed", null))
                : write((writer, at) -> writer.add(ClaimChange.decode(ByteBuffer.wrap(change.encode())), at));
    }

    @Override
    public CompletionStage<Void> waitForSync() {
        return caughtUp;
    }

    @Override
    public CompletionStage<Void> pin(Pin pin) {
        return write((writer, at) -> writer.add(PinChange.put(pin), at));
    }

    @Override
    public CompletionStage<Void> unpin(Cid cid) {
        return write((writer, at) -> writer.add(PinChange.remove(cid), at));
    }

    @Override
    public List<PeerId> peers() {
        return List.of(SELF, OTHER, THIRD);
    }

    @Override
    public Optional<PeerId> leader() {
        return Optional.of(leads ? SELF : OTHER);
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void close() {
        try {
            core.stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
