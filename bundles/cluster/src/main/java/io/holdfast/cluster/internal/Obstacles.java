package io.holdfast.cluster.internal;

import io.holdfast.cluster.internal.members.Bootstrap;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Lease;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import io.holdfast.spi.tracker.PinTracker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lists why this peer is not ready: it cannot accept pins, or its pinset looks wrong. An unreachable IPFS daemon is not a reason, because
 * pins are queued for it.
 */
final class Obstacles {
    private static final String WAITING = "waiting";

    private final Parts parts;
    private final Bootstrap bootstrap;
    private final Part<Consensus> consensus;
    private final Part<State> state;
    private final Part<PinTracker> tracker;
    private final Part<IpfsConnector> ipfs;

    Obstacles(Parts parts, Bootstrap bootstrap) {
        this.bootstrap = bootstrap;
        this.parts = parts;
        this.consensus = parts.part(Consensus.class);
        this.state = parts.part(State.class);
        this.tracker = parts.part(PinTracker.class);
        this.ipfs = parts.part(IpfsConnector.class);
    }

    /** All of them, now; empty = none. */
    List<String> now() {
        List<String> found = new ArrayList<>();
        try (Lease<Consensus> held = held(consensus)) {
            if (held == null) {
                found.add("no consensus serves" + why("consensus"));
            } else if (!held.service().isReady()) {
                found.add("the consensus is not ready: " + held.service().obstacle().map(why -> why + "; ").orElse("")
                        + held.service().leader().map(l -> l + " leads").orElse("nobody leads") + ", members " + held.service().peers());
            } else if (held.service().peers().size() == 1) {
                bootstrap.failure().ifPresent(why -> found.add("this peer is to join a cluster, but is alone: " + why));
            }
        }
        missing(state, "state", "state", found);
        missing(tracker, "pin tracker", "tracker", found);
        missing(ipfs, "IPFS connector", "ipfs", found);
        missing(parts.part(CopyKeeper.class), "keeper", "keeper", found);
        try (Lease<PinTracker> held = held(tracker)) {
            if (held != null && !held.service().heldUnpins().isEmpty()) {
                found.add(held.service().heldUnpins().toString());
            }
        }
        formerPins().forEach(pins -> found.add(pins.toString()));
        return found;
    }

    List<FormerPins> formerPins() {
        try (Lease<Consensus> held = held(consensus)) {
            return held == null ? List.of() : held.service().formerPins();
        }
    }

    Optional<PinsetComparison> pinsetComparison() {
        try (Lease<Consensus> held = held(consensus)) {
            return held == null ? Optional.empty() : held.service().pinsetComparison();
        }
    }

    /** The answer to a read of the pinset while that is known to be wrong; empty if it may be read. */
    Optional<ClusterException> wrongPinset() {
        return pinsetComparison().filter(last -> last.result() == PinsetComparison.Result.DIFFERS)
                .map(last -> new ClusterException.NotReady("this peer's pinset is wrong: " + last.detail(), Duration.ofSeconds(1)));
    }

    private void missing(Part<?> part, String name, String slot, List<String> found) {
        try (Lease<?> held = held(part)) {
            if (held == null) {
                found.add("no " + name + " serves" + why(slot));
            }
        }
    }

    /** What the part says behind "waiting". */
    private String why(String slot) {
        return parts.view().stream().filter(v -> v.name().equals(slot) && v.state().startsWith(WAITING)).findFirst()
                .map(v -> v.state().substring(WAITING.length())).orElse("");
    }

    /** Null = nothing serves now: who asks whether something does must not wait until it does. */
    private static <T> Lease<T> held(Part<T> part) {
        CompletableFuture<Lease<T>> lease = part.lease().toCompletableFuture();
        if (lease.isDone() && !lease.isCompletedExceptionally()) {
            return lease.join();
        }
        lease.thenAccept(Lease::close);
        return null;
    }
}
