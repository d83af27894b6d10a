package io.holdfast.cluster.internal.pinning;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Times;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import io.holdfast.spi.state.State.Expiry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unpins what has expired, when it expires: the State tells what is next, and new pins that are earlier are heard of. Where one peer
 * decides, it does so alone; the others look after a while whether it has been done, since the next one may be they.
 */
public final class Expiration {
    private static final Logger LOG = LoggerFactory.getLogger(Expiration.class);
    private static final int PAGE = 1024;
    private static final int AT_ONCE = 128;
    private static final Duration SOON = Duration.ofSeconds(1);

    private final PeerId self;
    private final BiFunction<Cid, Instant, CompletionStage<?>> expire;
    private final Part<State> state;
    private final Part<Consensus> consensus;
    private final Clock clock;
    private volatile Duration longest;
    // guarded by this
    private ScheduledExecutorService timer;
    private ScheduledFuture<?> armed;
    private Instant armedFor = Instant.MAX;
    private boolean looking;
    private boolean again;

    /** @param expire removes the pin of a CID if it has expired at that time */
    public Expiration(PeerId self, BiFunction<Cid, Instant, CompletionStage<?>> expire, Part<State> state, Part<Consensus> consensus,
            Clock clock) {
        this.self = self;
        this.expire = expire;
        this.state = state;
        this.consensus = consensus;
        this.clock = clock;
    }

    /** From now on, or with another configuration from now on. A follower unpins nothing. */
    public synchronized void schedule(ScheduledExecutorService on, ClusterConfig config) {
        disarm();
        timer = config.followerMode() ? null : on;
        longest = config.stateSyncInterval();
        arm(soon());
    }

    private Instant soon() {
        return clock.instant().plus(longest.compareTo(SOON) < 0 ? longest : SOON);
    }

    /** These are in the pinset now, or are no more. */
    public void applied(List<PinChange> changes) {
        Instant first = Instant.MAX;
        for (PinChange change : changes) {
            if (!change.isRemoval() && !Times.isUnset(change.pin().options().expireAt())) {
                Instant at = change.pin().options().expireAt();
                first = at.isBefore(first) ? at : first;
            }
        }
        if (first != Instant.MAX) {
            arm(expired(first));
        }
    }

    /** The pinset is another one. */
    public void replaced() {
        arm(clock.instant());
    }

    /** The first moment at which this is over. */
    private static Instant expired(Instant at) {
        return Instant.ofEpochSecond(at.getEpochSecond()).plusMillis(1);
    }

    /** Looks then at the latest, and within the interval in any case: clocks are set, and words get lost. */
    private synchronized void arm(Instant at) {
        if (timer == null || !at.isBefore(armedFor)) {
            return;
        }
        disarm();
        armedFor = at;
        long wait = Math.max(0, Math.min(longest.toMillis(), Duration.between(clock.instant(), at).toMillis()));
        try {
            armed = timer.schedule(this::look, wait, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("no look for expired pins: the core stops");
        }
    }

    private void disarm() {
        if (armed != null) {
            armed.cancel(false);
        }
        armed = null;
        armedFor = Instant.MAX;
    }

    private void look() {
        synchronized (this) {
            // not by cancelling, which would be this very task
            armed = null;
            armedFor = Instant.MAX;
            if (looking) {
                // what came behind the look that is under way
                again = true;
                return;
            }
            looking = true;
        }
        step(null, 0);
    }

    /** One page of what has expired. @param unpinned so many were before */
    private void step(Expiry after, long unpinned) {
        try {
            Instant now = clock.instant();
            List<Expiry> page = state.get(s -> s.expiring(after, PAGE));
            List<Expiry> due = page.stream().filter(e -> e.at().isBefore(now)).toList();
            Instant next = due.size() < page.size() ? expired(page.get(due.size()).at()) : now.plus(longest);
            if (due.isEmpty()) {
                end(next, unpinned);
            } else if (!decides()) {
                end(soon(), unpinned);
            } else {
                unpin(due, 0, now).whenComplete((taken, e) -> {
                    long done = unpinned + due.size();
                    if (e != null || !taken) {
                        end(soon(), done);
                    } else if (due.size() == PAGE) {
                        goOn(due.get(PAGE - 1), done);
                    } else {
                        end(next, done);
                    }
                });
            }
        } catch (ClusterException.NotReady e) {
            // normal in a slow start; the readiness check reports a part that stays away
            LOG.debug("the look for expired pins is postponed: {}", e.getMessage());
            end(soon(), unpinned);
        } catch (RuntimeException e) {
            LOG.warn("could not look for expired pins: {}", ClusterException.of(e).getMessage());
            end(soon(), unpinned);
        }
    }

    private synchronized void goOn(Expiry after, long unpinned) {
        try {
            timer.execute(() -> step(after, unpinned));
        } catch (RejectedExecutionException e) {
            LOG.debug("no further look for expired pins: the core stops");
        }
    }

    private void end(Instant next, long unpinned) {
        if (unpinned > 0) {
            LOG.info("{} pins had expired", unpinned);
        }
        synchronized (this) {
            looking = false;
            arm(again ? clock.instant() : next);
            again = false;
        }
    }

    /** Whether it is for this peer: it leads or is alone, and is ready, so its pinset has been compared with the others'. */
    public boolean decides() {
        return consensus.get(c -> c.isReady() && c.leader().map(self::equals).orElseGet(() -> c.peers().equals(List.of(self))));
    }

    /** Some at a time. Gives false when unpinnings are not taken now, but may be soon; then the rest is left for that. */
    private CompletionStage<Boolean> unpin(List<Expiry> due, int from, Instant now) {
        List<Expiry> some = due.subList(from, Math.min(due.size(), from + AT_ONCE));
        List<CompletableFuture<Boolean>> tries = some.stream().map(e -> unpin(e.cid(), now).toCompletableFuture()).toList();
        return CompletableFuture.allOf(tries.toArray(CompletableFuture[]::new)).thenCompose(v -> {
            boolean taken = tries.stream().allMatch(CompletableFuture::join);
            return taken && from + AT_ONCE < due.size() ? unpin(due, from + AT_ONCE, now) : CompletableFuture.completedFuture(taken);
        });
    }

    private CompletionStage<Boolean> unpin(Cid cid, Instant now) {
        return expire.apply(cid, now).handle((pin, e) -> e == null || !isWorthARetry(cid, ClusterException.of(e)));
    }

    /** One that must not be unpinned does not keep the others. */
    private static boolean isWorthARetry(Cid cid, ClusterException e) {
        if (e instanceof ClusterException.NotFound) {
            return false;
        }
        if (e instanceof ClusterException.NotReady) {
            LOG.debug("{} has expired, and its unpin is postponed: {}", cid, e.getMessage());
            return true;
        }
        LOG.warn("{} has expired but could not be unpinned: {}", cid, e.getMessage());
        return !(e instanceof ClusterException.Refused);
    }
}
