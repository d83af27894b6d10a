package io.holdfast.consensus.raft.internal;

import io.holdfast.model.ClusterException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commands to the leader over the channel that raft itself uses: in order, each delivered once, over the same streams. The leader says
 * at which entry a command was committed; it is done when that entry has been applied here. Changes of the members go the same way.
 *
 * <p>A message: {@code kind 1 · number 8 · rest}. The rest of a command is the command, of a numbered one {@code term 8} and what
 * {@link NumberedCommand#toBytes} says, of "add" and "remove" the peer, of "done" the entry, of "knows" a version, else a text.
 *
 * <p>Each peer tells each other one what it knows. Who has not said that it knows numbers gets none, neither in messages nor in the log; nor are pins
 * moved, or requests taken, while a member does not know such entries.
 */
final class Forwarding implements Route, Receiver {
    private static final byte COMMAND = 1;
    private static final byte DONE = 2;
    private static final byte NOT_READY = 3;
    private static final byte UNKNOWN = 4;
    private static final byte ADD = 5;
    private static final byte REMOVE = 6;
    private static final byte REFUSED = 7;
    private static final byte NUMBERED = 8;
    private static final byte KNOWS = 9;
    private static final byte NUMBERS = 1;
    /** Numbers, and moves. */
    private static final byte MOVES = 2;
    /** These, and requests for pins. */
    private static final byte REQUESTS = 3;
    /** What this version knows: these, and claims. A peer whose State keeps no records does not announce it. */
    private static final byte CLAIMS = 4;
    private static final int HEAD = 1 + Long.BYTES;
    private static final byte[] NO_ENTRY = new byte[Long.BYTES];
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(Forwarding.class);

    private final JChannel channel;
    private final GuardedRaft raft;
    private final Applied applied;
    private final Runnable onView;
    private final AtomicLong last = new AtomicLong();
    private final Map<Long, Sent> sent = new ConcurrentHashMap<>();
    private final Set<Address> told = ConcurrentHashMap.newKeySet();
    private final Map<String, Byte> knowing = new ConcurrentHashMap<>();
    private volatile byte announced = CLAIMS;

    private record Sent(Address leader, CompletableFuture<Long> committed) {
    }

    /** @param onView is called when the view has changed, and with it perhaps {@link #leader} */
    Forwarding(JChannel channel, GuardedRaft raft, Applied applied, Runnable onView) {
        this.channel = channel;
        this.raft = raft;
        this.applied = applied;
        this.onView = onView;
    }

    /** One that has left the view is none, even if raft does not know yet. */
    @Override
    public Address leader() {
        Address leader = raft.leader();
        View view = channel.getView();
        return leader != null && view != null && view.containsMember(leader) ? leader : null;
    }

    @Override
    public CompletionStage<?> send(Object leader, NumberedCommand command) {
        Optional<ClusterException> beyond = beyondAMember(command);
        if (beyond.isPresent()) {
            return CompletableFuture.failedFuture(beyond.get());
        }
        long term = raft.currentTerm();
        if (leader.equals(channel.getAddress())) {
            return raft.propose(command, term, allKnow(NUMBERS));
        }
        if (knowing.containsKey(Member.peer(Member.of((Address) leader)))) {
            byte[] bytes = command.toBytes();
            byte[] message = ByteBuffer.allocate(Long.BYTES + bytes.length).putLong(term).put(bytes).array();
            return ask((Address) leader, NUMBERED, message).thenCompose(applied::reached);
        }
        if (command.repeated()) {
            return CompletableFuture.failedFuture(new ClusterException.NotReady(
                    "the leader is of an older version, and cannot tell whether the change was made before", RETRY_AFTER));
        }
        return ask((Address) leader, COMMAND, command.command()).thenCompose(applied::reached);
    }

    /** Why this command has to wait: an older version stops at an entry that it does not know. */
    private Optional<ClusterException> beyondAMember(NumberedCommand command) {
        return switch (Command.kind(command.command(), 0, command.command().length)) {
            case MoveCommand.KIND -> unlessAllKnow(MOVES, "cannot move pins");
            case RequestCommand.KIND -> unlessAllKnow(REQUESTS, "does not know pin requests");
            // the proposer has decided about the members that this peer has not heard from
            case ClaimCommand.KIND -> allKnow(CLAIMS, CLAIMS) ? Optional.empty()
                    : Optional.of(new ClusterException.NotReady("a member does not support claims", RETRY_AFTER));
            default -> Optional.empty();
        };
    }

    private Optional<ClusterException> unlessAllKnow(byte version, String otherwise) {
        return allKnow(version) ? Optional.empty()
                : Optional.of(new ClusterException.NotReady("a member is of an older version, and " + otherwise, RETRY_AFTER));
    }

    /** Whether every other member supports claims. @param assumed the answer for a member that has not told this peer */
    boolean othersSupportClaims(boolean assumed) {
        return allKnow(CLAIMS, assumed ? CLAIMS : 0);
    }

    /** Sets what the next {@link #greet} tells the others. */
    void announce(boolean supportsClaims) {
        byte version = supportsClaims ? CLAIMS : REQUESTS;
        if (version != announced) {
            announced = version;
            told.clear();
        }
    }

    private boolean allKnow(byte version) {
        return allKnow(version, (byte) 0);
    }

    private boolean allKnow(byte version, byte assumed) {
        String self = Member.peer(raft.raftId());
        for (String peer : raft.peers()) {
            if (!peer.equals(self) && knowing.getOrDefault(peer, assumed) < version) {
                return false;
            }
        }
        return true;
    }

    /** Tells those who have come what this peer knows. To be called after each new view, not on a thread of the channel. */
    void greet() {
        View view = channel.getView();
        if (view == null) {
            return;
        }
        told.retainAll(view.getMembers());
        for (Address other : view.getMembers()) {
            if (!other.equals(channel.getAddress()) && told.add(other)) {
                try {
                    say(other, KNOWS, 0, new byte[] {announced});
                } catch (Exception e) {
                    told.remove(other);
                    LOG.debug("{} could not be greeted: {}", other, e.toString());
                }
            }
        }
    }

    /** Has the leader add this peer to the members. Answers as {@link GuardedRaft#add}. */
    CompletableFuture<Void> add(Address leader, String peer) {
        return leader.equals(channel.getAddress()) ? limited(raft.add(peer)) : ask(leader, ADD, utf8(peer)).thenApply(entry -> null);
    }

    /** Has the leader remove this peer from the members. Answers as {@link GuardedRaft#remove}. */
    CompletableFuture<Void> remove(Address leader, String peer) {
        return leader.equals(channel.getAddress()) ? raft.remove(peer) : ask(leader, REMOVE, utf8(peer)).thenApply(entry -> null);
    }

    /** Who gets the entries and does not take them must not stand in the way of others for ever. */
    private static CompletableFuture<Void> limited(CompletableFuture<Void> adding) {
        return adding.orTimeout(MemberRequests.LONGEST.toMillis(), TimeUnit.MILLISECONDS).exceptionally(e -> {
            throw e instanceof TimeoutException ? new ClusterException.Indeterminate("the new member did not get all there is within "
                    + MemberRequests.LONGEST.toMinutes() + " minutes", null) : ClusterException.of(e);
        });
    }

    private CompletableFuture<Long> ask(Address leader, byte kind, byte[] what) {
        long number = last.incrementAndGet();
        CompletableFuture<Long> committed = new CompletableFuture<>();
        sent.put(number, new Sent(leader, committed));
        try {
            say(leader, kind, number, what);
        } catch (Exception e) {
            sent.remove(number);
            return CompletableFuture.failedFuture(new ClusterException.NotReady("the change could not be sent: " + e.getMessage(), RETRY_AFTER));
        }
        return committed;
    }

    private void say(Address to, byte kind, long number, byte[] rest) throws Exception {
        channel.send(new BytesMessage(to, ByteBuffer.allocate(HEAD + rest.length).put(kind).putLong(number).put(rest).array()));
    }

    @Override
    public void receive(Message message) {
        if (message.getLength() < HEAD) {
            LOG.warn("{} sent a message of {} bytes, expected {} at least", message.getSrc(), message.getLength(), HEAD);
            return;
        }
        ByteBuffer in = ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength());
        byte kind = in.get();
        long number = in.getLong();
        byte[] rest = new byte[in.remaining()];
        in.get(rest);
        switch (kind) {
            case COMMAND -> command(message.getSrc(), number, () -> raft.setAsync(rest, 0, rest.length, false, null));
            case NUMBERED -> command(message.getSrc(), number, () -> numbered(ByteBuffer.wrap(rest)));
            case KNOWS -> knowing.put(Member.peer(Member.of(message.getSrc())), rest.length == 0 ? NUMBERS : rest[0]);
            case ADD -> command(message.getSrc(), number, () -> limited(raft.add(text(rest))).thenApply(v -> NO_ENTRY));
            case REMOVE -> removeFor(message.getSrc(), number, text(rest));
            default -> {
                Sent s = sent.remove(number);
                if (s != null) {
                    end(s.committed, kind, rest);
                }
            }
        }
    }

    /** A leaving peer may repeat its request after its removal. */
    private void removeFor(Address from, long number, String peer) {
        String name = Member.of(from);
        if (name != null && Member.peer(name).equals(peer)) {
            raft.remove(peer).whenComplete((v, e) -> answer(from, number, NO_ENTRY, e));
        } else {
            command(from, number, () -> raft.remove(peer).thenApply(v -> NO_ENTRY));
        }
    }

    /** Only members change the pinset or the membership. A removed peer may not know of its removal yet. */
    private void command(Address from, long number, Supplier<CompletableFuture<byte[]>> proposal) {
        String name = Member.of(from);
        if (name != null && raft.peers().contains(Member.peer(name))) {
            proposal.get().whenComplete((entry, e) -> answer(from, number, entry, e));
        } else {
            answer(from, number, null, new ClusterException.NotReady("who asks is no member", RETRY_AFTER));
        }
    }

    private CompletableFuture<byte[]> numbered(ByteBuffer in) {
        long term = in.getLong();
        NumberedCommand command = NumberedCommand.read(in);
        return beyondAMember(command).<CompletableFuture<byte[]>>map(CompletableFuture::failedFuture)
                .orElseGet(() -> raft.propose(command, term, allKnow(NUMBERS)));
    }

    private void answer(Address to, long number, byte[] entry, Throwable failure) {
        try {
            if (failure == null) {
                say(to, DONE, number, entry);
            } else {
                ClusterException e = ClusterException.of(failure);
                byte kind = switch (e.kind()) {
                    case NOT_READY -> NOT_READY;
                    case REFUSED -> REFUSED;
                    case NOT_FOUND, INVALID, INDETERMINATE, INTERNAL -> UNKNOWN;
                };
                say(to, kind, number, utf8(String.valueOf(e.getMessage())));
            }
        } catch (Exception e) {
            // then it learns that this peer is not the leader any more
            LOG.debug("{} could not be answered: {}", to, e.toString());
        }
    }

    private static void end(CompletableFuture<Long> committed, byte kind, byte[] rest) {
        switch (kind) {
            case DONE -> committed.complete(ByteBuffer.wrap(rest).getLong());
            case NOT_READY -> committed.completeExceptionally(new ClusterException.NotReady(text(rest), RETRY_AFTER));
            case REFUSED -> committed.completeExceptionally(new ClusterException.Refused(text(rest)));
            default -> committed.completeExceptionally(new ClusterException.Indeterminate(text(rest), null));
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    @Override
    public void viewAccepted(View view) {
        onView.run();
    }

    /** Ends what was sent to others than this leader: its answer comes no more. */
    void forget(Object leader) {
        sent.forEach((number, s) -> {
            if (!s.leader.equals(leader) && sent.remove(number, s)) {
                s.committed.completeExceptionally(new ClusterException.Indeterminate("who was asked is not the leader any more", null));
            }
        });
    }
}
