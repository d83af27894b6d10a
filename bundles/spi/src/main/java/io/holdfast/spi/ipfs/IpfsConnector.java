package io.holdfast.spi.ipfs;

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
import io.holdfast.spi.stream.Feed;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * An IPFS daemon. Never blocks; cancelling a returned future aborts the call behind it. Failures are
 * {@link io.holdfast.model.ClusterException}s whose text is fit for a pin's error: {@code NotReady} when the daemon cannot be reached,
 * {@code NotFound} for a block that is not there, {@code Refused} for what the daemon says no to.
 */
@ConsumerType
public interface IpfsConnector {
    /** Who the daemon is. */
    CompletableFuture<IpfsId> id();

    /** The daemon's version, such as {@code 0.43.0}. */
    CompletableFuture<String> version();

    /**
     * Pins as the pin says (depth, origins, update of another); done at once when it is pinned so already.
     *
     * @param progress is told the number of blocks seen so far, each time it grows; any thread
     */
    CompletableFuture<Void> pin(Pin pin, LongConsumer progress);

    /**
     * Pins content whose blocks were just stored. Unlike {@link #pin}, it never looks for a block elsewhere, and it fails if a block is
     * missing, even if the CID is pinned already. On success the blocks and the pin are durable and safe from garbage collection. The
     * default calls {@link #pin}.
     */
    default CompletableFuture<Void> pinStored(Pin pin, LongConsumer progress) {
        return pin(pin, progress);
    }

    /**
     * Reads every block that this pin covers from the daemon's own storage, and checks its hash. Changes no pin, and fetches nothing. Fails
     * if the result is unknown, for example because the daemon is unreachable. The default only asks for {@link #pinStatus}.
     */
    default CompletableFuture<Verification> verify(Pin pin, ReadPace pace) {
        return pinStatus(pin.cid(), PinMode.ofDepth(pin.maxDepth()))
                .thenApply(status -> status.isPinned(pin.maxDepth()) ? Verification.UNCHECKED : Verification.NOT_PINNED);
    }

    /**
     * Replaces the missing and altered blocks of this pin with good ones from elsewhere, and pins it. The good blocks stay safe from
     * garbage collection throughout, also if the repair fails or the process is killed: they may be the last ones. Fails if a block cannot
     * be found. A retry is safe. The default calls {@link #pin}.
     *
     * @param progress as for {@link #pin}; blocks that are only checked count too
     */
    default CompletableFuture<Void> repair(Pin pin, LongConsumer progress) {
        return pin(pin, progress);
    }

    /** The pins under way and how far each is, in no order; empty when the daemon does not tell. */
    default List<PinProgress> pinsUnderWay() {
        return List.of();
    }

    /** After so long without progress of {@link #pin} the caller should give up; > 0. */
    Duration pinTimeout();

    /** Unpins; done at once when it is not pinned. */
    CompletableFuture<Void> unpin(Cid cid);

    /** Whether this CID is pinned in this mode: that mode, or {@code UNPINNED}. */
    CompletableFuture<IpfsPinStatus> pinStatus(Cid cid, PinMode mode);

    /** All that is pinned in one of these modes, streamed; in any order unless {@link #isOrdered()}. */
    Feed<IpfsPin> pins(Set<PinMode> modes);

    /** Whether {@link #pins} comes in the order of the CIDs' bytes. */
    boolean isOrdered();

    /** Size and limit of the repository. */
    CompletableFuture<RepoStat> repoStat();

    /**
     * How much room the repository has. {@link io.holdfast.spi.tracker.PinTracker#freeSpace} says how much of it pins may take. By default the
     * daemon keeps to its {@code StorageMax}.
     */
    default CompletableFuture<RepoCapacity> capacity() {
        return repoStat().thenApply(RepoCapacity::of);
    }

    /** Collects garbage; gives what was removed. */
    Feed<RepoGc> repoGc();

    /** The daemon's open connections. */
    CompletableFuture<List<PeerId>> swarmPeers();

    /**
     * So long after the daemon is up it is to be connected with the daemons beside the other members; 0 = never. By default never, as for a
     * daemon that has no swarm.
     */
    default Duration connectSwarmsDelay() {
        return Duration.ZERO;
    }

    /** Connects the daemon to this address, which ends in {@code /p2p}. */
    CompletableFuture<Void> swarmConnect(Multiaddr address);

    /** The CID at the end of a path such as {@code /ipfs/<cid>/a/b}. */
    CompletableFuture<Cid> resolve(String path);

    /** Stores this block; durable when a pin that reaches it is. The bytes are checked against the CID. */
    CompletableFuture<Void> putBlock(Cid cid, ByteBuffer data);

    /** Begins an upload: many blocks that the caller makes, and that are wanted together. */
    default CompletableFuture<BlockUpload> upload() {
        // who implements this interface may keep the bytes that it is given
        return CompletableFuture.completedFuture(BlockUpload.ofEach((cid, data) ->
                putBlock(cid, ByteBuffer.allocate(data.remaining()).put(data.duplicate()).flip())));
    }

    /**
     * Begins an upload that refers to files and does not copy them. Fails with {@code Invalid} if the daemon cannot do that, as by default.
     *
     * @param chunker how the caller cuts the files, such as {@code size-262144}
     */
    default CompletableFuture<ReferenceUpload> uploadByReference(String chunker) {
        return CompletableFuture.failedFuture(new ClusterException.Invalid(
                "nocopy: the IPFS node of this peer cannot refer to files: expected kubo with its filestore enabled"));
    }

    /**
     * Whether {@link #getBlock} and {@link #getLocalBlock} check each hash, and treat an altered block as missing. By default they do not,
     * and the node checks the blocks before a reader gets them.
     */
    default boolean checksBlocks() {
        return false;
    }

    /** The bytes of this block. */
    CompletableFuture<ByteBuffer> getBlock(Cid cid);

    /** As {@link #getBlock}, but only if the daemon holds the block: it does not look for the block on its network. */
    default CompletableFuture<ByteBuffer> getLocalBlock(Cid cid) {
        return getBlock(cid);
    }
}
