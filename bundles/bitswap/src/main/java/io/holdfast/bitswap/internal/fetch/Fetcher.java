package io.holdfast.bitswap.internal.fetch;

import io.holdfast.bitswap.internal.message.Message;
import io.holdfast.bitswap.internal.message.Message.Block;
import io.holdfast.bitswap.internal.message.Message.Presence;
import io.holdfast.bitswap.internal.transport.EventLoop;
import io.holdfast.bitswap.internal.transport.Members;
import io.holdfast.bitswap.internal.transport.MessageSender;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.spi.exchange.BlockReceiver;
import io.holdfast.spi.exchange.BlockSession;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks one member after the other for each block, the likeliest one first, and many members for many blocks at a time. On the event loop,
 * but for {@link #open}.
 */
public final class Fetcher {
    private static final Logger LOG = LoggerFactory.getLogger(Fetcher.class);
    private static final Duration SECOND = Duration.ofSeconds(1);
    /** After this many seconds of silence, the other members are asked first. The member's daemon may hang. */
    private static final int SLOW_LIMIT = 5;
    /** A member of which nothing comes for so long, in seconds, is not waited for. */
    private static final int QUIET_LIMIT = 30;
    /** So long a member is waited for that has given blocks before it was lost: it may be restarting. */
    private static final long RETURN_LIMIT = Duration.ofSeconds(30).toNanos();

    private final EventLoop loop;
    private final Members members;
    private final BiFunction<PeerId, Consumer<String>, MessageSender> senders;
    private final Map<Multihash, Want> wants = new HashMap<>();
    private final Map<PeerId, Provider> providers = new HashMap<>();
    /** Those for which all members that may have them are asked for too much already. */
    private final Deque<Want> backlog = new ArrayDeque<>();
    private boolean isTimed;
    private boolean isStopped;

    /** @param senders makes a sender to a peer, which tells when the peer is lost */
    public Fetcher(EventLoop loop, Members members, BiFunction<PeerId, Consumer<String>, MessageSender> senders) {
        this.loop = loop;
        this.members = members;
        this.senders = senders;
    }

    /** As {@link io.holdfast.spi.exchange.BlockExchange#open}; any thread. */
    public BlockSession open(Collection<PeerId> first, BlockReceiver receiver) {
        return new FetchSession(this, first, receiver);
    }

    /** Any thread. */
    void fetch(Want.Waiter waiter) {
        loop.when(members.others(), (others, e) -> {
            if (isStopped || waiter.session().isClosed) {
                waiter.result().completeExceptionally(ended());
            } else if (others == null) {
                waiter.result().completeExceptionally(e == null ? ended() : ClusterException.of(e));
            } else {
                add(waiter, others);
            }
        });
    }

    private static CancellationException ended() {
        return new CancellationException("the block is no longer wanted");
    }

    private void add(Want.Waiter waiter, List<PeerId> others) {
        Multihash hash = waiter.cid().multihash();
        Want same = wants.get(hash);
        if (same != null) {
            same.waiters.add(waiter);
            return;
        }
        Want want = new Want(waiter, others);
        wants.put(hash, want);
        ask(want);
        watch();
    }

    private void ask(Want want) {
        FetchSession session = want.session();
        Provider next = want.untried.stream().map(this::provider).min(Comparator.comparingInt((Provider p) -> want.slow.indexOf(p.peer))
                .thenComparingInt(p -> session.rank(p.peer)).thenComparingInt(Provider::load)).orElse(null);
        if (next == null) {
            exhausted(want);
        } else if (next.isFull()) {
            backlog.add(want);
        } else {
            want.untried.remove(next.peer);
            next.ask(want);
        }
    }

    private Provider provider(PeerId peer) {
        return providers.computeIfAbsent(peer, p -> new Provider(p, senders.apply(p, why -> lost(p, why))));
    }

    /** Everybody was asked. */
    private void exhausted(Want want) {
        long now = System.nanoTime();
        if (want.silent.stream().noneMatch(want.session()::isGiver) || want.end != 0 && now - want.end > 0) {
            wants.remove(want.hash());
            fail(want, new ClusterException.NotFound(want.silent.isEmpty() ? "no member has this content: add it, or use kubo"
                    : "no member that answers has this content; no answer from " + want.silent));
            return;
        }
        want.end = want.end == 0 ? now + RETURN_LIMIT : want.end;
        loop.after(SECOND, () -> {
            if (wants.get(want.hash()) == want) {
                want.untried.addAll(want.silent);
                want.silent.clear();
                ask(want);
            }
        });
    }

    private static void fail(Want want, RuntimeException why) {
        want.waiters.forEach(w -> w.result().completeExceptionally(why));
    }

    /** This peer is there. */
    public void heard(PeerId from) {
        Provider provider = providers.get(from);
        if (provider != null) {
            provider.quiet = 0;
        }
    }

    /** Takes what is wanted of a message. @return completes when the receivers have taken the blocks */
    public CompletionStage<Void> received(PeerId from, Message message) {
        List<CompletableFuture<Void>> taken = new ArrayList<>();
        for (Block block : message.blocks()) {
            Want want = wants.remove(block.cid().multihash());
            if (want != null) {
                settle(want, from, true);
                want.waiters.forEach(w -> taken.add(deliver(w, block)));
            }
        }
        for (Presence presence : message.presences()) {
            Want want = wants.get(presence.cid().multihash());
            if (want != null && !presence.isHere()) {
                want.silent.remove(from);
                if (want.asked != null && want.asked.peer.equals(from)) {
                    settle(want, from, false);
                    ask(want);
                }
            }
        }
        askOn();
        return CompletableFuture.allOf(taken.toArray(CompletableFuture[]::new));
    }

    /** A peer has answered, maybe another one than the one that is asked now. */
    private static void settle(Want want, PeerId by, boolean hasGiven) {
        want.waiters.forEach(w -> w.session().answered(by, hasGiven));
        if (want.asked != null) {
            want.asked.settled(want, !want.asked.peer.equals(by));
        }
    }

    private static CompletableFuture<Void> deliver(Want.Waiter waiter, Block block) {
        return waiter.session().deliver(waiter.cid(), block.data()).<Void>handle((v, e) -> {
            if (e == null) {
                waiter.result().complete(null);
            } else {
                waiter.result().completeExceptionally(e);
            }
            return null;
        }).toCompletableFuture();
    }

    private void askOn() {
        for (int n = backlog.size(); n > 0; n--) {
            Want want = backlog.remove();
            if (wants.get(want.hash()) == want) {
                ask(want);
                if (backlog.peekLast() == want) {
                    return;
                }
            }
        }
    }

    private void lost(PeerId peer, String why) {
        Provider provider = provider(peer);
        List<Want> left = provider.forget();
        if (!left.isEmpty()) {
            LOG.debug("bitswap: {} leaves {} blocks unanswered: {}", peer, left.size(), why);
        }
        for (Want want : left) {
            want.silent.add(peer);
            want.waiters.forEach(w -> w.session().answered(peer, false));
            ask(want);
        }
        askOn();
    }

    /** Looks after members that do not answer, once a second while something is wanted. */
    private void watch() {
        if (!isTimed && !wants.isEmpty()) {
            isTimed = true;
            loop.after(SECOND, () -> {
                isTimed = false;
                for (Provider p : List.copyOf(providers.values())) {
                    if (p.load() > 0 && ++p.quiet > QUIET_LIMIT) {
                        p.close();
                        lost(p.peer, "nothing came for " + QUIET_LIMIT + " seconds");
                    } else if (p.quiet >= SLOW_LIMIT) {
                        askOthersFirst(p);
                    }
                }
                askOn();
                watch();
            });
        }
    }

    /** Puts a slow member last in line for each of its blocks, once, if another member is left to ask. */
    private void askOthersFirst(Provider slow) {
        for (Want want : slow.wants()) {
            if (!want.untried.isEmpty() && !want.slow.contains(slow.peer)) {
                want.slow.add(slow.peer);
                slow.settled(want, true);
                want.untried.add(slow.peer);
                want.waiters.forEach(w -> w.session().answered(slow.peer, false));
                ask(want);
            }
        }
    }

    /** Any thread. */
    void close(FetchSession session) {
        loop.execute(() -> {
            session.isClosed = true;
            for (Want want : List.copyOf(wants.values())) {
                List<Want.Waiter> gone = want.waiters.stream().filter(w -> w.session() == session).toList();
                if (gone.size() == want.waiters.size()) {
                    wants.remove(want.hash());
                    if (want.asked != null) {
                        want.asked.settled(want, true);
                    }
                } else {
                    want.waiters.removeAll(gone);
                }
                gone.forEach(w -> w.result().completeExceptionally(ended()));
            }
        });
    }

    /** Ends all sessions. */
    public void stop() {
        isStopped = true;
        wants.values().forEach(w -> fail(w, new ClusterException.NotFound("the network was switched off meanwhile")));
        wants.clear();
        providers.values().forEach(Provider::close);
    }
}
