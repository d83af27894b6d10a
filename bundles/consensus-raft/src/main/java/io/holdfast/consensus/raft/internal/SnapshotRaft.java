package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.consensus.raft.internal.snapshot.SnapshotLog;
import io.holdfast.consensus.raft.internal.snapshot.SnapshotRecord;
import java.nio.ByteBuffer;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Snapshots without their contents. The State keeps itself, so a snapshot of one's own is a record in the log that lets entries go; a
 * follower that needs such entries is told so in a message of a few bytes, and fetches a State by ways that raft does not know.
 */
abstract class SnapshotRaft extends MemberRaft implements SnapshotLog {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotRaft.class);

    private volatile OfferListener onOffer = (leader, first) -> { };
    // null = this peer is not suspended
    private volatile String suspension;

    /** What is told that this peer is too far behind. */
    interface OfferListener {
        /**
         * The leader has no entries below this one, which this peer would need. Said again and again as long as it is so; on a thread of
         * raft's: must not block.
         */
        void offered(Address leader, long first);
    }

    /** @param log open; closed by {@link #stop} */
    SnapshotRaft(RaftLog log) {
        super(log);
    }

    void onOffer(OfferListener listener) {
        onOffer = listener;
    }

    /** As follower: this log is the leader's up to this entry. */
    abstract void verifiedTo(long index);

    /** As follower: commits this far if this log is the leader's so far. */
    abstract void commitAsFollower(long index);

    /** The log begins with this entry now, which is committed, and nothing is behind it. */
    abstract void startsWith(long index);

    // --- the own log ---

    @Override
    public boolean compact(long durable, long keep) {
        return whileNothingChanges(() -> {
            SnapshotRecord record = record(commit_index);
            if (record == null) {
                return false;
            }
            durable().setSnapshot(ByteBuffer.wrap(record.encode()));
            durable().truncate(Math.min(durable, keep));
            num_snapshots++;
            return true;
        });
    }

    /** What there is to know of the entries up to this one; null when that is not known (any more). */
    private SnapshotRecord record(long index) {
        LogEntry entry = isHalted() || isStopped() || index > commit_index ? null : durable().get(index);
        Members members = entry != null && membership().knows(index) ? membership().at(index) : Members.NONE;
        return members.isBound() ? new SnapshotRecord(index, entry.term(), members.names()) : null;
    }

    // --- for others ---

    @Override
    public SnapshotRecord describe(long position) {
        return whileNothingChanges(() -> record(position));
    }

    /** As leader: says that there is nothing below the first entry. */
    @Override
    protected void sendSnapshotTo(Address member) {
        long first = durable().firstAppended();
        InstallSnapshotRequest offer = new InstallSnapshotRequest(currentTerm(), getAddress(), first, durable().get(first).term());
        down_prot.down(new EmptyMessage(member).putHeader(id, offer));
    }

    /**
     * Whether only a snapshot can give a member this entry. A log that began with a snapshot has an empty entry in place of the snapshot's
     * last change. JGroups would send that entry, and the member would never get the change.
     */
    boolean isOnlyInSnapshot(long index) {
        long first = durable().firstAppended();
        return first > 0 && (index < first || index == first && durable().get(first).length() == 0);
    }

    @Override
    protected void resend(Address target, long from, long to) {
        if (isOnlyInSnapshot(from)) {
            sendSnapshotTo(target);
        } else {
            super.resend(target, from, to);
        }
    }

    @Override
    protected void resend(Address target, long index) {
        resend(target, index, index);
    }

    /** Not when JGroups thinks so: see {@link #compact}. */
    @Override
    protected void takeSnapshot() {
        throw new UnsupportedOperationException("a snapshot is noted by compact()");
    }

    // --- from others ---

    /** As follower: the leader has nothing below this entry, and this log does not have it. */
    void needsSnapshot(Address leader, long first) {
        if (suspension == null) {
            onOffer.offered(leader, first);
        }
    }

    @Override
    public boolean install(SnapshotRecord snapshot) {
        return whileNothingChanges(() -> {
            if (isHalted() || isStopped() || isLeader() || suspension != null || snapshot.index() <= commit_index) {
                return false;
            }
            LogEntry entry = durable().get(snapshot.index());
            if (entry != null && entry.term() == snapshot.term()) {
                // all of it is here, and what follows it may have been acknowledged
                verifiedTo(snapshot.index());
                commitAsFollower(snapshot.index());
                return false;
            }
            takeOver((BatchMachine) state_machine, snapshot);
            num_snapshot_received++;
            LOG.info("took over a snapshot up to entry {}", snapshot.index());
            committed();
            return true;
        });
    }

    /**
     * Stops applying entries until {@link #resume}, because the State may be wrong. The peer still appends entries and votes, but it
     * avoids leading, as one whose State fails.
     */
    void suspend(String why) {
        guarded(() -> suspension = why);
    }

    void resume() {
        guarded(() -> suspension = null);
    }

    @Override
    public String suspension() {
        return suspension;
    }

    @Override
    public boolean replace(SnapshotRecord snapshot) {
        return whileNothingChanges(() -> {
            if (isHalted() || isStopped() || isLeader() || suspension == null || snapshot.index() < commit_index) {
                return false;
            }
            BatchMachine machine = (BatchMachine) state_machine;
            LogEntry entry = durable().get(snapshot.index());
            if (entry == null || entry.term() != snapshot.term()) {
                takeOver(machine, snapshot);
                committed();
                return true;
            }
            // the log stays, because later entries may have been acknowledged
            try {
                machine.install(() -> { });
            } catch (RuntimeException e) {
                machine.recover(durable().firstAppended());
                throw e;
            }
            verifiedTo(snapshot.index());
            commitAsFollower(snapshot.index());
            return true;
        });
    }

    private void takeOver(BatchMachine machine, SnapshotRecord snapshot) {
        boolean[] begun = new boolean[1];
        try {
            machine.install(() -> {
                begun[0] = true;
                begin(snapshot);
            });
        } catch (RuntimeException e) {
            if (!begun[0]) {
                // nothing needs what is staged
                machine.recover(durable().firstAppended());
            }
            throw e;
        }
    }

    /** The log first: it is what a restart begins with, and finds what was to become the State beside the State. */
    private void begin(SnapshotRecord snapshot) {
        durable().install(ByteBuffer.wrap(snapshot.encode()), snapshot.index(), snapshot.term());
        startsWith(snapshot.index());
        noteSnapshot(snapshot);
    }
}
