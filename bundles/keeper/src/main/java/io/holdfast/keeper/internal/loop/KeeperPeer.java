package io.holdfast.keeper.internal.loop;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.copy.GuardedConnector;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The parts of this peer, as the keeper uses them. Calls that return a value block a bounded time while a part is swapped. */
@NullMarked
public record KeeperPeer(PeerId id, Part<State> state, Part<Consensus> consensus, Part<PinTracker> tracker, Part<IpfsConnector> ipfs) {

    public static KeeperPeer of(PeerId id, Parts parts) {
        return new KeeperPeer(id, parts.part(State.class), parts.part(Consensus.class), parts.part(PinTracker.class),
                parts.part(IpfsConnector.class));
    }

    /** The pin without its name, metadata and origins, which can be large; null if the CID is not in the pinset. */
    public @Nullable Pin pin(Cid cid) {
        return state.get(s -> s.get(cid).map(KeeperPeer::slim)).orElse(null);
    }

    /** Up to {@code max} pins, as {@link #pin} returns them, after this CID (null: from the first). */
    public List<Pin> pins(@Nullable Cid after, int max) {
        return state.get(s -> {
            List<Pin> page = new ArrayList<>();
            try (State.Pins pins = s.list(after)) {
                while (page.size() < max && pins.next()) {
                    page.add(slim(pins.pin()));
                }
            }
            return page;
        });
    }

    /** The pin as {@link #pin} returns it. */
    public static Pin slim(Pin pin) {
        PinOptions options = pin.options();
        return new Pin(pin.cid(), PinOptions.DEFAULT.withReplication(options.replicationMin(), options.replicationMax())
                .withMode(options.mode()), pin.type(), pin.allocations(), pin.maxDepth(), pin.reference(), pin.timestamp());
    }

    /** Whether the pin asks for a copy on this peer. */
    public boolean isAllocated(@Nullable Pin pin) {
        return pin != null && pin.type() != PinType.META && !pin.remoteFor(id);
    }

    public long position() {
        return state.get(State::position);
    }

    /**
     * Asks the consensus without waiting for one.
     *
     * @throws ClusterException.NotReady if none serves
     */
    public <R> R askConsensus(Function<Consensus, R> question) {
        CompletableFuture<Lease<Consensus>> lease = consensus.lease().toCompletableFuture();
        if (!lease.isDone() || lease.isCompletedExceptionally()) {
            var unused = lease.thenAccept(Lease::close);
            throw new ClusterException.NotReady("no consensus serves", Duration.ofSeconds(1));
        }
        try (Lease<Consensus> held = lease.join()) {
            return question.apply(held.service());
        }
    }

    /** Makes a short call to the daemon itself, past the guard. */
    public <R> CompletionStage<R> daemon(Function<IpfsConnector, ? extends CompletionStage<R>> call) {
        return ipfs.call(connector -> call.apply(GuardedConnector.unguarded(connector)));
    }

    /** As {@link #daemon}, for a call that can take hours. A swap of the connector cancels it, and it fails with {@code NotReady}. */
    public <R> CompletionStage<R> longCall(Function<IpfsConnector, CompletableFuture<R>> call) {
        return ipfs.lease().thenCompose(lease -> completedFuture(GuardedConnector.unguarded(lease.service())).thenCompose(daemon -> {
            CompletableFuture<R> running = call.apply(daemon);
            lease.onRevoke(() -> running
                    .completeExceptionally(new ClusterException.NotReady("the IPFS connector was swapped", Duration.ofSeconds(1))));
            return running;
        }).whenComplete((result, e) -> lease.close()));
    }

    /** Whether this daemon pins the CID in any mode. */
    public static CompletableFuture<Boolean> holds(IpfsConnector daemon, Cid cid) {
        return daemon.pinStatus(cid, PinMode.RECURSIVE).thenCompose(status -> status == IpfsPinStatus.RECURSIVE ? completedFuture(true)
                : daemon.pinStatus(cid, PinMode.DIRECT).thenApply(direct -> direct == IpfsPinStatus.DIRECT));
    }
}
