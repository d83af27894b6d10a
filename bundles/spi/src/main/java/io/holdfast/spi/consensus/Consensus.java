package io.holdfast.spi.consensus;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.request.RequestChange;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Makes changes to the pinset durable and agreed, and applies them to this peer's State. Never blocks a caller. Calls in flight at
 * the same time share disk syncs and network rounds. Every change is safe to repeat.
 *
 * <p>What the returned stages fail with: {@link io.holdfast.model.ClusterException.NotReady} when nothing was done (too many in
 * flight, no leader); {@link io.holdfast.model.ClusterException.Indeterminate} when it cannot be known whether the change was made.
 */
@ConsumerType
public interface Consensus extends Peered {
    /** Adds or replaces this pin; completes when that is durable, applied here, and told to the {@link PinsetListener}s. */
    CompletionStage<Void> pin(Pin pin);

    /** Removes the pin of this CID; completes as {@link #pin} does, also when there was none. */
    CompletionStage<Void> unpin(Cid cid);

    /**
     * Changes where a pin is, if it is still where it was seen; otherwise nothing. Completes as {@link #pin} does, in both cases: the State tells
     * which. By default for a consensus that cannot: {@code Refused}.
     */
    default CompletionStage<Void> reallocate(Reallocation change) {
        return CompletableFuture.failedFuture(new ClusterException.Refused("this consensus cannot move pins"));
    }

    /**
     * Changes the requests for pins, and the pins with them; {@link PinsetWriter} has the rules. Completes as {@link #pin} does, also when there was
     * nothing to change: the State tells which. By default for a consensus that cannot: {@code Refused}.
     */
    default CompletionStage<Void> request(RequestChange change) {
        return CompletableFuture.failedFuture(new ClusterException.Refused("this consensus keeps no pin requests"));
    }

    /**
     * Whether {@link #claim} may be called: every member can apply such changes. Otherwise the node uses {@link #pin}, {@link #unpin} and
     * {@link #request}, and has no claims and no trash. Must not block. By default false.
     */
    default boolean supportsClaims() {
        return false;
    }

    /**
     * Has every member pass this change to its {@link PinsetWriter}. Completes as {@link #pin} does, even if the change had no effect.
     * Read the State to find out. By default {@code Refused}.
     */
    default CompletionStage<Void> claim(ClaimChange change) {
        return CompletableFuture.failedFuture(new ClusterException.Refused("this consensus does not support claims"));
    }

    /**
     * Completes when all changes that had been acknowledged anywhere before this call are applied here, so that what is read from the State
     * after that is not older: reads that do this first are linearizable. By default for a consensus that acknowledges nothing that is not
     * applied here: at once. Fails with {@code NotReady} when it cannot be known; safe to repeat.
     */
    default CompletionStage<Void> waitForSync() {
        return CompletableFuture.completedFuture(null);
    }

    /** Who decides; empty while nobody does, or where nobody does alone. */
    default Optional<PeerId> leader() {
        return Optional.empty();
    }

    /**
     * Makes this peer a member of the cluster of these; completes when it is one and takes changes. It gets in touch with them, then asks:
     * one of them is to call {@link #addPeer} for this peer. What this peer has agreed on alone, with its pinset, is put aside, and kept. Does
     * nothing when it is a member already.
     *
     * @param members of that cluster, as one of them says, whose addresses are known; this peer may be among them
     * @param ask     has one of them add this peer; completes when that is done. Its failure is this one's
     * @return fails with {@code Refused} also when this peer is a member of another cluster
     */
    default CompletionStage<Void> join(Collection<PeerId> members, Supplier<? extends CompletionStage<?>> ask) {
        return CompletableFuture.failedFuture(new ClusterException.Refused(
                "cannot join " + members + ": the members of this consensus do not change"));
    }

    /** How the log that is agreed on stands on this peer; empty where there is none, or while this peer takes no part. */
    default Optional<LogStatus> log() {
        return Optional.empty();
    }

    /** Whether changes are taken now. */
    boolean isReady();

    /** What keeps this peer from taking changes, for operators, such as a full disk; empty if nothing is known to be wrong with it. */
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    /**
     * Says why this peer must keep its copy of this CID although its pinset does not ask for one, for example because the pinset may be
     * wrong. The node asks before each unpin, and asks again later if there is a reason. Must be quick. By default there is no reason.
     */
    default Optional<String> reasonToKeep(Cid cid) {
        return Optional.empty();
    }

    /** The last comparison of this peer's pinset with the other members'; empty before the first, and by default. Must not block. */
    default Optional<PinsetComparison> pinsetComparison() {
        return Optional.empty();
    }

    /**
     * Replaces this peer's pinset with that member's, and keeps the old one as {@link #formerPins}. Use it if no pinset has a
     * majority. By default: {@code Refused}.
     */
    default CompletionStage<Void> refetch(PeerId source) {
        return CompletableFuture.failedFuture(new ClusterException.Refused("this consensus cannot fetch the pinset again"));
    }

    /** One element for each refetch that waits for an operator, the oldest first; by default none. Must not block. */
    default List<FormerPins> formerPins() {
        return List.of();
    }

    /** Durably releases the {@link #formerPins}: {@link #reasonToKeep} no longer protects them. Safe to repeat. */
    default CompletionStage<Void> releaseFormerPins() {
        return CompletableFuture.completedFuture(null);
    }

    /** Whether this peer may call what only trusted peers may. By default the members. Must not block. */
    default boolean isTrusted(PeerId peer) {
        return peers().contains(peer);
    }

    /**
     * Decides whether a request of this peer is served. Unlike {@link #isTrusted}, it may take a few seconds to learn of a member that has
     * just joined. The default answers as {@link #isTrusted} does.
     *
     * @return fails with {@code NotReady} if the answer is unknown; the request must then be refused
     */
    default CompletionStage<Boolean> checkTrust(PeerId peer) {
        return CompletableFuture.completedFuture(isTrusted(peer));
    }
}
