package io.holdfast.bitswap.internal.serve;

import io.holdfast.bitswap.internal.message.Message;
import io.holdfast.bitswap.internal.transport.ByteBudget;
import io.holdfast.bitswap.internal.transport.EventLoop;
import io.holdfast.bitswap.internal.transport.Members;
import io.holdfast.bitswap.internal.transport.MessageSender;
import io.holdfast.bitswap.internal.transport.SendRate;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Gives other members the blocks that they ask for, as soon as a source has them. On the event loop. */
public final class BlockServer {
    final EventLoop loop;
    final Sources sources;
    final ByteBudget budget;
    final SendRate rate;
    final BiFunction<PeerId, Consumer<String>, MessageSender> senders;
    private final Members members;
    private final Predicate<PeerId> isConnected;
    private final Map<PeerId, PeerAnswers> peers = new HashMap<>();

    /**
     * @param budget      for what is read and not yet sent
     * @param senders     makes a sender to a peer, which tells when the peer is lost
     * @param isConnected of a peer that is not, the wants are forgotten
     */
    public BlockServer(EventLoop loop, Members members, Sources sources, ByteBudget budget, SendRate rate,
            BiFunction<PeerId, Consumer<String>, MessageSender> senders, Predicate<PeerId> isConnected) {
        this.loop = loop;
        this.members = members;
        this.sources = sources;
        this.budget = budget;
        this.rate = rate;
        this.senders = senders;
        this.isConnected = isConnected;
    }

    /** Takes what this peer wants, and what it wants no more. */
    public void received(PeerId from, Message message) {
        if (message.wants().isEmpty() && !message.isFull()) {
            return;
        }
        PeerAnswers answers = peers.get(from);
        if (answers == null) {
            forgetTheAbsent();
            answers = new PeerAnswers(this, from);
            peers.put(from, answers);
        }
        answers.requests.add(message);
        answers.answer();
    }

    private void forgetTheAbsent() {
        peers.entrySet().removeIf(e -> {
            boolean isGone = !isConnected.test(e.getKey());
            if (isGone) {
                e.getValue().close();
            }
            return isGone;
        });
    }

    /** Sends a new block to the members that wait for it. */
    public void arrived(Cid cid) {
        for (Map.Entry<PeerId, PeerAnswers> entry : List.copyOf(peers.entrySet())) {
            if (entry.getValue().requests.arrived(cid)) {
                answerIfMember(entry.getKey(), entry.getValue());
            }
        }
    }

    /** A want has no time limit, so the peer may have been removed since it asked. */
    private void answerIfMember(PeerId peer, PeerAnswers answers) {
        loop.when(members.isTrusted(peer), (isTrusted, e) -> {
            if (isTrusted != null && isTrusted) {
                answers.answer();
            } else if (peers.remove(peer, answers)) {
                answers.close();
            }
        });
    }

    /** Ends it all. */
    public void stop() {
        peers.values().forEach(PeerAnswers::close);
        peers.clear();
    }
}
