package io.holdfast.consensus.raft.internal;

import io.holdfast.consensus.raft.internal.compare.DigestSamples;
import io.holdfast.consensus.raft.internal.log.RaftLog;
import io.holdfast.model.ClusterException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.InternalCommand;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.RaftImpl;
import org.jgroups.protocols.raft.Role;
import org.jgroups.raft.util.RequestTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * RAFT as the paper has it, where JGroups-raft's differs (docs/rationale/011-raft-log.md):
 * <ul>
 * <li>a leader commits by counting only what is of its own term, and starts its term with an entry that does nothing, so that there is some;
 * <li>a follower acknowledges and commits only what it knows to be the leader's;
 * <li>a vote, a term and an entry are never decided on at the same time ({@link SerialRaft});
 * <li>who asks in an old term is told the new one;
 * <li>when the log stops, so does this peer: it steps down, answers nothing, and votes for nobody;
 * <li>what was not done is told from what may have been done.
 * </ul>
 * Source: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, §5.2–5.4 and figure 8.
 */
class GuardedRaft extends SnapshotRaft {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedRaft.class);
    private static final int BATCH = 1_000;
    private static final int BATCH_BYTES = 512 << 10;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    // as leader: up to where each member's log is known to be this one's. As follower: up to where this log is the leader's
    private final Map<String, Long> matches = new HashMap<>();
    private long verified;
    private long verifiedTerm;
    private final EarlierTries earlier;
    // as follower: what a leader has said to be committed
    private long announced;
    // why something that is committed could not be applied; null = all was
    private volatile String obstacle;

    /** @param log open; closed by {@link #stop} */
    GuardedRaft(RaftLog log) {
        super(log);
        earlier = new EarlierTries(log);
    }

    @Override
    protected RaftImpl part(Role role) {
        return switch (role) {
            case Leader -> new GuardedLeader(this);
            case Follower -> new GuardedFollower(this);
            case Learner -> new GuardedFollower.GuardedLearner(this);
        };
    }

    /** As leader, at the beginning. */
    void forgetMatches() {
        matches.clear();
    }

    // --- commands that may be tried again ---

    /** One that counts only in the term in which it was sent: when it comes late, another leader may have it already. */
    private static final class Try extends Proposal {
        private final NumberedCommand command;
        private final long term;

        Try(NumberedCommand command, long term, byte[] entry) {
            super(new CompletableFuture<>(), entry, 0, entry.length, false, null);
            this.command = command;
            this.term = term;
        }
    }

    /**
     * As {@link #setAsync}, but what an earlier leader has appended already is not done twice.
     *
     * @param term     in which this peer was seen to lead
     * @param numbered whether all members understand entries with a number
     */
    CompletableFuture<byte[]> propose(NumberedCommand command, long term, boolean numbered) {
        return propose(new Try(command, term, numbered ? command.entry() : command.command()));
    }

    @Override
    protected void append(List<Request> proposals) {
        boolean repeats = proposals.stream().anyMatch(r -> r instanceof Try t && t.command.repeated());
        List<Request> next = new ArrayList<>(proposals.size());
        Set<NumberedCommand.Number> numbers = new HashSet<>();
        for (Request r : proposals) {
            if (r instanceof Try t) {
                if (t.command.repeated() && numbers.contains(t.command.number())) {
                    // the earlier try stands just before it: then the log says so
                    super.append(next);
                    next = new ArrayList<>();
                    numbers.clear();
                }
                if (isOver(t)) {
                    continue;
                }
                if (repeats) {
                    numbers.add(t.command.number());
                }
            }
            next.add(r);
        }
        if (!next.isEmpty()) {
            super.append(next);
        }
    }

    /** Whether it is not to be appended: then it is answered otherwise. */
    private boolean isOver(Try t) {
        if (t.term != currentTerm()) {
            t.done.completeExceptionally(new ClusterException.NotReady("the change was sent to the leader of term " + t.term
                    + ", this is term " + currentTerm(), RETRY_AFTER));
            return true;
        }
        return t.command.repeated() && earlier.answer(t.command, commit_index, t.done);
    }

    // --- what is committed ---

    /** As leader: a member's log is this one's up to here, or further as it said earlier. */
    long matched(String member, long index) {
        if (index > last_appended) {
            throw new IllegalStateException(member + " acknowledges entry " + index + ", but the last one is " + last_appended);
        }
        return matches.merge(member, index, Math::max);
    }

    /** As leader: a member could not go on with what it was sent. */
    void refused(String member) {
    }

    /** As leader: up to where a member's log is known to be this one's. */
    long match(String member) {
        return matches.getOrDefault(member, 0L);
    }

    /** As leader: the last entry that a majority of the members has, among whom this peer need not be any more. */
    private long majorityHas() {
        Members now = current();
        long[] indexes = now.names().stream().mapToLong(m -> m.equals(raft_id) ? last_appended : match(m)).sorted().toArray();
        return now.isBound() ? indexes[indexes.length - now.majority()] : 0;
    }

    @Override
    void commitAsFollower(long index) {
        announced = Math.max(announced, index);
        commitLogTo(Math.min(index, verified()), false);
    }

    @Override
    protected RAFT commitLogTo(long index, boolean serialize) {
        if (isLeader()) {
            long has = Math.min(index, majorityHas());
            LogEntry entry = has > commit_index ? durable().get(has) : null;
            if (entry == null || entry.term() != currentTerm()) {
                return this;
            }
            super.commitLogTo(has, serialize);
            earlier.committed(commit_index);
            committed();
        } else if (index > commit_index) {
            super.commitLogTo(index, serialize);
            committed();
        }
        return this;
    }

    /** What fails is not passed over: the commit index stays in front of it. */
    @Override
    protected void applyCommit(long index, boolean serialize) throws Exception {
        LogEntry entry = durable().get(index);
        if (entry == null) {
            super.applyCommit(index, serialize);
            return;
        }
        RequestTable.Entry<String> request = request_table == null ? null : request_table.remove(index);
        try {
            byte[] answer = entry.command() == null || entry.internal() ? null
                    : state_machine.apply(entry.command(), entry.offset(), entry.length(), serialize);
            notify(request, answer);
        } catch (Exception | Error e) {
            notify(request, new ClusterException.Indeterminate("entry " + index + " could not be applied: " + e.getMessage(), e));
            throw e;
        }
    }

    @Override
    protected long applyCommits(long to, boolean serialize) {
        return state_machine instanceof BatchMachine machine ? applyTogether(machine, commit_index, to) : super.applyCommits(to, serialize);
    }

    /** Applies what follows this entry. @return the last one that was applied */
    private long applyTogether(BatchMachine machine, long from, long to) {
        if (suspension() != null) {
            return from;
        }
        // a machine that was opened anew may have lost what it had not made durable
        long done = Math.max(durable().firstAppended(), Math.min(from, machine.position()));
        while (done < to) {
            List<LogEntry> batch = batch(done + 1, to);
            long end = done + Math.max(1, batch.size());
            try {
                if (batch.isEmpty()) {
                    applyCommit(end, false);
                    // the position moves on here, too
                    machine.apply(end, List.of(new LogEntry(durable().get(end).term(), null)));
                } else {
                    machine.apply(done + 1, batch);
                    answer(done + 1, end, null);
                }
            } catch (Exception | Error e) {
                if (!isBehind()) {
                    // once: it is tried again and again
                    LOG.error("entries {} to {} could not be applied: {}", done + 1, end, e.getMessage());
                }
                answer(done + 1, end, new ClusterException.Indeterminate("entry " + end + " could not be applied: " + e.getMessage(), e));
                obstacle = String.valueOf(e.getMessage());
                return done;
            }
            done = end;
        }
        if (isBehind()) {
            LOG.info("the state takes changes again, and stands at entry {}", done);
        }
        obstacle = null;
        return done;
    }

    /** Then it comes again with the next entries, or by {@link #catchUp}. */
    @Override
    boolean isBehind() {
        return obstacle() != null;
    }

    /** Why something that is committed could not be applied; null if all was. */
    String obstacle() {
        String suspended = suspension();
        return suspended != null ? suspended : obstacle;
    }

    /** Another State serves, or the same one was opened again: applies what it has lost, since its last changes need not have been durable. */
    void replay() {
        guarded(() -> {
            if (state_machine_loaded && state_machine instanceof BatchMachine machine && !isHalted() && !isStopped()) {
                applyTogether(machine, commit_index, commit_index);
                catchUp();
            }
        });
    }

    /** Applies what could not be applied before. */
    void catchUp() {
        guarded(() -> {
            if (isLeader()) {
                commitLogTo(last_appended, true);
            } else {
                commitLogTo(Math.min(announced, verified()), false);
            }
        });
    }

    /**
     * As leader: steps down if another member that is connected has all entries, and so can lead instead.
     *
     * @return whether it did
     */
    boolean makeWay() {
        return whileNothingChanges(() -> {
            Set<String> connected = connected();
            boolean can = isLeader() && current().names().stream()
                    .anyMatch(m -> !m.equals(raft_id) && connected.contains(m) && match(m) == last_appended);
            if (can) {
                setLeaderAndTerm(null, 0);
            }
            return can;
        });
    }

    /** The commands from here on, up to an entry of raft's own; empty when there is one here. */
    private List<LogEntry> batch(long from, long to) {
        List<LogEntry> batch = new ArrayList<>();
        long bytes = 0;
        for (long i = from; i <= to && batch.size() < BATCH && bytes < BATCH_BYTES; i++) {
            LogEntry entry = durable().get(i);
            if (entry.internal()) {
                break;
            }
            batch.add(entry);
            bytes += entry.length();
            if (i % DigestSamples.GRID == 0) {
                break;
            }
        }
        return batch;
    }

    /** With where it stands in the log. */
    private void answer(long from, long to, ClusterException failure) {
        for (long i = from; request_table != null && i <= to; i++) {
            RequestTable.Entry<String> request = request_table.remove(i);
            if (failure == null) {
                notify(request, ByteBuffer.allocate(Long.BYTES).putLong(i).array());
            } else {
                notify(request, failure);
            }
        }
    }

    /** Applies what is committed and not applied yet: a machine that knows how far it is goes on from there. */
    @Override
    public void initStateMachineFromLog() throws Exception {
        if (state_machine_loaded || !(state_machine instanceof BatchMachine machine)) {
            super.initStateMachineFromLog();
            membersChanged();
            return;
        }
        machine.recover(durable().firstAppended());
        long position = machine.position();
        if (position < durable().firstAppended() || position > durable().lastAppended()) {
            throw new IllegalStateException("the state stands at entry " + position + ", but " + durable());
        }
        // what is applied is committed, even if the log has not heard of it
        durable().commitIndex(position);
        commit_index = durable().commitIndex();
        long applied = applyTogether(machine, position, commit_index);
        if (applied < commit_index) {
            throw new IllegalStateException("entry " + (applied + 1) + " could not be applied");
        }
        state_machine_loaded = true;
    }

    /** Who is a member is known from the log as a whole. */
    @Override
    protected void executeInternalCommand(InternalCommand command, byte[] bytes, int offset, int length) {
    }

    /** Those who wait learn that nobody knows. */
    void forsakeRequests() {
        forsakeChange();
        ClusterException why = new ClusterException.Indeterminate(isHalted() ? durable().failure().getMessage()
                : "this peer is not the leader any more", null);
        earlier.forget(why);
        if (request_table != null) {
            request_table.destroy(why);
        }
    }

    // --- for the follower ---

    @Override
    protected void receive(List<Request> messages) {
        if (messages.size() > 1 && impl instanceof GuardedFollower follower) {
            follower.receive(() -> super.receive(messages));
        } else {
            super.receive(messages);
        }
    }

    @Override
    public void handleUpRequest(Message message, RaftHeader header) {
        guarded(() -> {
            // anything but further entries of this term may depend on those before it
            if (impl instanceof GuardedFollower follower && !(header instanceof AppendEntriesRequest && header.currTerm() == currentTerm())) {
                follower.appendWaiting();
            }
            super.handleUpRequest(message, header);
        });
    }

    /** Up to where this log is known to be the leader's: what is committed is every leader's. */
    long verified() {
        if (verifiedTerm != currentTerm()) {
            verifiedTerm = currentTerm();
            verified = 0;
        }
        return Math.max(verified, commit_index);
    }

    @Override
    void verifiedTo(long index) {
        verified = Math.max(verified(), index);
    }

    /** Removes entries that are not the leader's. */
    void cut(long index) {
        verified = Math.min(verified, index - 1);
        deleteAllLogEntriesStartingFrom(index);
        noteCut(index);
    }

    void add(long index, Collection<LogEntry> entries) {
        append(index, new org.jgroups.protocols.raft.LogEntries().add(entries.toArray(LogEntry[]::new)));
        noteAll(index, entries);
    }

    @Override
    void startsWith(long index) {
        commit_index = index;
        last_appended = index;
        obstacle = null;
    }

    void countFailure(boolean notFound) {
        if (notFound) {
            num_failed_append_requests_not_found++;
        } else {
            num_failed_append_requests_wrong_term++;
        }
    }
}
