package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.log.RaftLog;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.View;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.util.CommitTable;
import org.jgroups.raft.util.Utils;

/**
 * RAFT among peers that are apart. Followers hear at once what is committed. One that lags behind gets so many entries at a time, also
 * while there is load, and the next as soon as it has taken those; and no more is ever on its way to it than {@link Outflow} allows.
 */
final class ClusterRaft extends GuardedRaft {
    /** So many bytes are sent again at a time, or one entry. */
    private static final long PART = 1 << 20;

    private final RaftSettings settings;
    private final LongSupplier nanoTime;
    // as leader, by member
    private final Map<String, Outflow> outflows = new HashMap<>();
    private long announced;
    private long looked;
    private volatile long readyTerm = -1;

    /** @param log open; closed by {@link #stop} */
    ClusterRaft(RaftLog log, RaftSettings settings, LongSupplier nanoTime) {
        super(log);
        this.settings = settings;
        this.nanoTime = nanoTime;
        looked = nanoTime.getAsLong();
        resendInterval(settings.commit().toMillis());
    }

    /** Whether an entry of the present term has been applied here, and so all that was committed before it. */
    boolean isCurrent() {
        return readyTerm == currentTerm();
    }

    @Override
    void forgetMatches() {
        super.forgetMatches();
        outflows.clear();
        announced = commit_index;
    }

    /** JGroups drops the messages to a member that leaves the view: if it comes back, it gets the entries anew. */
    @Override
    public void handleView(View next) {
        guarded(() -> {
            super.handleView(next);
            outflows.values().removeIf(outflow -> !next.containsMember(outflow.to()));
        });
    }

    @Override
    protected void process(List<Request> requests) {
        super.process(requests);
        guarded(() -> {
            if (isLeader()) {
                announce();
                long now = nanoTime.getAsLong();
                // the stock class looks when the queue has been empty for that long: under load never
                if (now - looked > settings.commit().toNanos()) {
                    looked = now;
                    flushCommitTable();
                }
            }
        });
    }

    private void announce() {
        if (commit_index > announced) {
            announced = commit_index;
            Message message = new ObjectMessage(null, null).setFlag(Message.TransientFlag.DONT_LOOPBACK)
                    .putHeader(id, new AppendEntriesRequest(getAddress(), currentTerm(), 0, 0, currentTerm(), commit_index));
            down_prot.down(message);
        }
    }

    @Override
    protected RAFT commitLogTo(long index, boolean serialize) {
        super.commitLogTo(index, serialize);
        if (!isCurrent() && !isBehind()) {
            LogEntry entry = durable().get(commit_index);
            if (entry != null && entry.term() == currentTerm()) {
                readyTerm = currentTerm();
            }
        }
        return this;
    }

    /** Those in the view besides this peer, while it leads. */
    Collection<Address> others() {
        CommitTable table = commitTable();
        return table == null ? List.of() : table.keys();
    }

    /** As leader: whether what is appended now can be sent to this member; if so, it counts as sent. */
    boolean takes(Address member, LogEntries entries) {
        Outflow outflow = outflow(member, last_appended);
        boolean takes = outflow.takes(last_appended);
        if (takes) {
            outflow.sent(last_appended + entries.size(), bytes(entries));
        }
        return takes;
    }

    private Outflow outflow(Address member, long last) {
        return outflows.compute(Utils.extractRaftId(member), (name, there) -> there != null && there.to().equals(member) ? there
                : new Outflow(member, last, settings.heartbeat().toNanos(), nanoTime));
    }

    private static long bytes(Iterable<LogEntry> entries) {
        long bytes = 0;
        for (LogEntry entry : entries) {
            bytes += entry.length();
        }
        return bytes;
    }

    @Override
    protected void resend(Address target, long from, long to) {
        if (isOnlyInSnapshot(from)) {
            // an offer takes no room in the outflow
            sendSnapshotTo(target);
            return;
        }
        Outflow outflow = outflow(target, from - 1);
        if (outflow.isUnderway(from)) {
            return;
        }
        long last = from - 1;
        long bytes = 0;
        while (last < Math.min(to, from + settings.maxAppend() - 1) && bytes < PART) {
            LogEntry entry = durable().get(++last);
            bytes += entry == null ? 0 : entry.length();
        }
        outflow.resends(from);
        outflow.sent(last, bytes);
        super.resend(target, from, last);
    }

    @Override
    long matched(String member, long index) {
        long match = super.matched(member, index);
        Outflow outflow = outflows.get(member);
        if (outflow != null) {
            outflow.acknowledged(match);
            if (outflow.takes(match) && match < last_appended && !isOnlyInSnapshot(match + 1)) {
                resend(outflow.to(), match + 1, last_appended);
            }
        }
        return match;
    }

    @Override
    void refused(String member) {
        Outflow outflow = outflows.get(member);
        if (outflow != null) {
            outflow.refused();
        }
    }
}
