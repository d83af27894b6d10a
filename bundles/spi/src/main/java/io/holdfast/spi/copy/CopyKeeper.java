package io.holdfast.spi.copy;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.IpfsConnector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Protects the copies on a peer's IPFS daemon. It releases a copy only after other peers have confirmed theirs. It also verifies copies,
 * and starts the repair of damaged ones. Hold it through a {@link io.holdfast.spi.part.Part}. Thread-safe; never blocks.
 *
 * <p>Most calls name the member to ask, which may be this peer. Failures are {@link io.holdfast.model.ClusterException}s:
 * {@code NotReady} or {@code Indeterminate} if the member does not answer. A member of an older version has no keeper. It has no records
 * and keeps no copies, and it refuses {@link #verify} and {@link #startScrub}. Every call is safe to repeat.
 */
@NullMarked
@ProviderType
public interface CopyKeeper {

    /** How long {@link #protect} lasts without {@link #settle}. */
    Duration PROTECTION = Duration.ofMinutes(10);

    /** The records of these CIDs, in their order. At most 1,000 CIDs. */
    CompletionStage<List<CopyRecord>> records(PeerId peer, List<Cid> cids);

    /** Up to {@code max} damaged copies, ordered by CID, after this one (null: from the first). Empty after the last one. */
    CompletionStage<List<CopyRecord>> damaged(PeerId peer, @Nullable Cid after, int max);

    /** As {@link #damaged}, for the copies that the peer keeps although the pinset no longer asks for them. */
    CompletionStage<List<CopyRecord>> kept(PeerId peer, @Nullable Cid after, int max);

    /** The number of damaged and kept copies, and the progress of the scrub. */
    CompletionStage<KeeperStatus> status(PeerId peer);

    /**
     * Reads the peer's copy and checks each block. Damage revokes the status {@code pinned} and starts a repair. Completes with the new
     * record; nothing is recorded if the peer has no copy. For a sharded root, it verifies the parts on this peer and
     * returns their sum. Fails with {@code NotFound} if the CID is not in the pinset.
     */
    CompletionStage<CopyRecord> verify(PeerId peer, Cid cid);

    /** Begins to verify all copies of the peer now, at full speed. Does nothing while such a pass runs. */
    CompletionStage<Void> startScrub(PeerId peer);

    /**
     * Releases kept copies without proof of other copies. This can destroy the last copy.
     *
     * @param cid null for all kept copies
     * @return the number of copies
     */
    CompletionStage<Long> forceRelease(PeerId peer, @Nullable Cid cid);

    /** Releases the copies that are kept only for the retention time of the trash. Completes with their number. */
    CompletionStage<Long> purge(PeerId peer);

    /**
     * Pins the blocks that an add has just stored on the peer, ahead of the tracker's queue. No unpin reaches them until {@link #settle},
     * or until {@link #PROTECTION} has passed.
     *
     * @param add a random number that identifies the add
     * @return true when the daemon holds the whole DAG durably, or false if the member is too old for this; fails if it lacks a block
     */
    CompletionStage<Boolean> protect(PeerId peer, Pin pin, long add);

    /** As {@link #protect}, on the connector of this peer that received the blocks. The caller holds it, so a swap waits for the add. */
    CompletionStage<Boolean> protectLocally(IpfsConnector daemon, Pin pin, long add);

    /**
     * Ends the protection of an add whose commit has a known outcome. From then on the pinset decides.
     *
     * @param position a position of the State that includes the commit, if it was made
     */
    CompletionStage<Void> settle(PeerId peer, Cid cid, long add, long position);

    /** Sets whether this peer is leaving the cluster. A leaving peer protects no add, and confirms no copy to other peers. */
    void setLeaving(boolean isLeaving);

    /**
     * Checks whether other members have confirmed their copies of all pins on this leaving peer. The first call starts the check.
     *
     * @return why it must stay for now; empty if it may leave
     */
    CompletionStage<String> checkHandOver();

    /** The rules for this peer's own daemon. Only {@link GuardedConnector} calls them. */
    ConnectorGuard guard();
}
