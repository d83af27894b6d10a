package io.holdfast.spi.cluster;

import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.ConnectGraph;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Id;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.RepoStat;
import io.holdfast.model.StatusCounts;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.host.Host;
import io.holdfast.spi.placement.Placement;
import io.holdfast.spi.request.PinRequestService;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.tracker.HeldUnpins;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/**
 * What can be asked of the cluster through this peer. Never blocks. Failures are {@link io.holdfast.model.ClusterException}s with
 * IPFS Cluster's texts where it has one. {@code local} asks this peer only.
 */
@ProviderType
public interface Cluster {
    /** Why this peer is not ready at this moment, a line each; empty = it is. Waits for nothing. */
    List<String> obstacles();

    /** The unpins on this peer that wait for an operator, see {@link io.holdfast.spi.tracker.PinTracker#heldUnpins}. */
    default CompletionStage<HeldUnpins> heldUnpins() {
        return CompletableFuture.completedFuture(HeldUnpins.NONE);
    }

    /** Queues the held unpins and releases this peer's {@link #formerPins}. Completes with the unpins that were held. */
    default CompletionStage<HeldUnpins> releaseUnpins() {
        return heldUnpins();
    }

    /** See {@link io.holdfast.spi.consensus.Consensus#formerPins}; empty while no consensus serves. Does not block. */
    default List<FormerPins> formerPins() {
        return List.of();
    }

    /** See {@link io.holdfast.spi.consensus.Consensus#pinsetComparison}; empty while no consensus serves. Does not block. */
    default Optional<PinsetComparison> pinsetComparison() {
        return Optional.empty();
    }

    /** Who this peer is, with what its IPFS daemon says of itself; an unreachable daemon is told inside. */
    CompletionStage<Id> id();

    /** All peers; the unreachable ones with an error inside. */
    Feed<Id> peers();

    /**
     * Makes this peer, which must be connected, a member; completes with what it says of itself, this peer among its cluster's. A peer that
     * has become a member but could not be asked is given with the error inside.
     */
    CompletionStage<Id> peerAdd(PeerId peer);

    /** Takes this peer, which may be away, out of the cluster. Completes also when it is no member. */
    CompletionStage<Void> peerRemove(PeerId peer);

    /**
     * Makes this peer a member of the cluster of the peer at this address, which is kept; does nothing when that is this very peer.
     *
     * @param address ends with {@code /p2p}; fails with {@code Invalid} when it does not
     */
    CompletionStage<Void> join(Multiaddr address);

    /**
     * Pins; completes when it is durable, with the pin as submitted. A pin that is there is replaced: an option that is not given gets its
     * default, also one that only a later version knows. So the outcome is the same whichever version answers. A pin with
     * {@link PinOptions#pinUpdate} is a copy of that one instead, with all that a later version has stored there.
     */
    CompletionStage<Pin> pin(Pin pin);

    /** Pins what is at the end of this path: {@code <cid>}, {@code /ipfs/…}, {@code /ipns/…}, {@code /ipld/…}. */
    CompletionStage<Pin> pinPath(String path, PinOptions options);

    /** Unpins; completes with the pin that was removed. Fails with {@code NotFound} when there is none. */
    CompletionStage<Pin> unpin(Cid cid);

    /**
     * Unpins a CID that another CID has replaced. Its blocks stay until the replacement has its copies. Its pin requests still hold it.
     * Completes and fails as {@link #unpin} does.
     */
    default CompletionStage<Pin> unpinReplaced(Cid cid, Cid by) {
        return unpin(cid);
    }

    /**
     * Changes only the options that the patch names, and keeps concurrent changes of the others. Completes with the resulting pin.
     * Fails with {@code NotFound} if there is none.
     *
     * @param preferred members that should hold the pin; they replace other holders if necessary; may be empty
     */
    default CompletionStage<Pin> patch(Cid cid, PinPatch patch, List<PeerId> preferred) {
        return CompletableFuture.failedFuture(new ClusterException.Refused("this peer cannot change individual options of a pin"));
    }

    /** The recently removed pins; empty if this peer has no trash. */
    default Optional<TrashService> trash() {
        return Optional.empty();
    }

    /** Unpins what is at the end of this path. */
    CompletionStage<Pin> unpinPath(String path);

    /**
     * Pins all of these, in this order, as lines of a pinset: what a pin says is kept (its type, depth and time, and its allocations when they
     * are members and as many as it needs), and what it leaves open is filled in as {@link #pin} does. Whatever is handed over waits until
     * the consensus takes it, so that others have their turn.
     *
     * @return for each, in the same order: empty = it is durable; else why not. Itself it does not fail
     */
    CompletionStage<List<Optional<ClusterException>>> pinAll(List<Pin> pins);

    /** Unpins all of these, in this order. @return as {@link #pinAll}; {@code NotFound} for what was not there */
    CompletionStage<List<Optional<ClusterException>>> unpinAll(List<Cid> cids);

    /** The status of one CID; {@code unpinned} for an unknown one. */
    CompletionStage<GlobalPinInfo> status(Cid cid, boolean local);

    /** The status of all pins that pass the filter. */
    default Feed<GlobalPinInfo> statusAll(StatusFilter filter, boolean local) {
        return statusAll(StatusQuery.of(filter), local);
    }

    /** The statuses that are asked for, ordered by CID. */
    Feed<GlobalPinInfo> statusAll(StatusQuery query, boolean local);

    /** How many pins have each status on each peer; of one that cannot be asked the error is inside. */
    CompletionStage<StatusCounts> counts(boolean local);

    /** Compares one status with the daemon, see {@link io.holdfast.spi.tracker.PinTracker#sync}. */
    CompletionStage<GlobalPinInfo> sync(Cid cid, boolean local);

    /** Compares all; gives what was changed and what is in an error. */
    Feed<GlobalPinInfo> syncAll(boolean local);

    /** Queues one again if it is in an error. With {@code local} an unknown CID is {@code NotFound}. */
    CompletionStage<GlobalPinInfo> recover(Cid cid, boolean local);

    /** Queues all again that are in an error; gives those. */
    Feed<GlobalPinInfo> recoverAll(boolean local);

    /**
     * Completes when the pinset here is not older than it was anywhere at the time of this call: what is read after that is linearizable.
     * Fails with {@code NotReady} when that cannot be known.
     */
    CompletionStage<Void> waitForSync();

    /** One entry of the pinset. Fails with {@code NotFound} when there is none. */
    CompletionStage<Pin> allocation(Cid cid);

    /** The pinset, ordered by CID, of these types. */
    default Feed<Pin> allocations(Set<PinType> types) {
        return allocations(types, PinFilter.ALL, null);
    }

    /** What of it passes the filter, and comes after this CID; null = from the first. */
    Feed<Pin> allocations(Set<PinType> types, PinFilter filter, Cid after);

    /**
     * Begins to add content.
     *
     * @param output is told of each node and of progress; any thread, one at a time
     * @throws io.holdfast.model.ClusterException.Invalid for options that cannot be honoured
     */
    Adder add(AddParams params, Consumer<AddedOutput> output);

    /** Who is connected to whom, peers and daemons; of a peer that does not answer nothing is known but that it is a member. */
    CompletionStage<ConnectGraph> connectGraph();

    /**
     * Collects the garbage of all peers' daemons, one after another; gives what was removed. Of a peer that cannot be asked, or whose
     * daemon fails, the error is inside; with {@code local} it fails.
     */
    CompletionStage<Map<PeerId, PeerRepoGc>> repoGc(boolean local);

    /** Size and limit of all members' daemons together; of whoever does not answer nothing. */
    CompletionStage<RepoStat> repoStat();

    /** What is at the end of this path, which is as for {@link #pinPath}. */
    CompletionStage<Cid> resolve(String path);

    /** Traffic of this peer by protocol; empty without a network. */
    Optional<Map<String, Host.Bandwidth>> bandwidth();

    /** Where the pins are that not every member holds; empty while nobody looks after that. */
    default Optional<Placement> placement() {
        return Optional.empty();
    }

    /** The count of real copies; empty while the core starts or stops. */
    default Optional<Census> census() {
        return Optional.empty();
    }

    /** The requests of clients to keep content pinned; empty where none are taken. */
    default Optional<PinRequestService> requests() {
        return Optional.empty();
    }

    /** The content of the UnixFS file at this path, for the console; ordered pieces. */
    Feed<ByteBuffer> cat(String path);
}
