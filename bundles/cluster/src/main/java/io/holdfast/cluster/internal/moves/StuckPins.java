package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.HolderProbe;
import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.cluster.internal.placement.TrackerHolderProbe;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.StatusFilter;
import io.holdfast.model.StatusQuery;
import io.holdfast.model.TrackerStatus;
import io.holdfast.spi.consensus.Reallocation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Moves the pins that a peer may never get: those that wait on a full daemon, and those that still fail after {@code repin_delay}.
 *
 * <p>A pin may fail only because nobody has its content. Such moves therefore take at most a tenth of {@code max_moves}, and each peer is
 * tried once. For one thread.
 */
@NullMarked
final class StuckPins {
    private static final long FULL_PAUSE = Duration.ofSeconds(5).toNanos();
    private static final long FAILED_PAUSE = Duration.ofMinutes(1).toNanos();
    private static final int FAILED_SHARE = 10;

    private final Listing listing;
    private final PinPages pins;
    private final Allocations allocations;
    private final HolderProbe copies;
    private final Failures failures;
    private final Function<Reallocation, CompletableFuture<Boolean>> change;
    /** Where the next listing of each peer's failed pins begins. */
    private final Map<PeerId, Cid> cursors = new HashMap<>();
    private long lookedForFull = System.nanoTime() - FULL_PAUSE;
    private long lookedForFailed = System.nanoTime() - FAILED_PAUSE;

    /** Lists statuses of a member's tracker. */
    @FunctionalInterface
    interface Listing {
        /** The first {@code most} matches. Never fails: a peer that does not answer has none. */
        CompletableFuture<List<PinInfo>> first(PeerId peer, StatusQuery query, int most);
    }

    /** @param change never fails; tells whether the change was made */
    StuckPins(Listing listing, PinPages pins, Allocations allocations, HolderProbe copies, Failures failures,
            Function<Reallocation, CompletableFuture<Boolean>> change) {
        this.listing = listing;
        this.pins = pins;
        this.allocations = allocations;
        this.copies = copies;
        this.failures = failures;
        this.change = change;
    }

    /** @return whether it has begun a move */
    boolean step(Members members, MoveConfig config) {
        List<CompletableFuture<Boolean>> moves = new ArrayList<>();
        long now = System.nanoTime();
        if (now - lookedForFull >= FULL_PAUSE) {
            lookedForFull = now;
            moveWaiting(members, config, moves);
        }
        if (now - lookedForFailed >= FAILED_PAUSE && config.repinsAbsent() && members.all().size() > 1) {
            lookedForFailed = now;
            moveFailed(members, config, moves);
        }
        return moves.stream().map(CompletableFuture::join).reduce(false, Boolean::logicalOr);
    }

    private void moveWaiting(Members members, MoveConfig config, List<CompletableFuture<Boolean>> moves) {
        StatusQuery queued = StatusQuery.of(StatusFilter.of(TrackerStatus.PIN_QUEUED));
        list(members, PeerView::isFull, peer -> queued, config.most()).forEach((full, waiting) -> {
            for (PinInfo info : waiting.join()) {
                movable(info.cid(), full).flatMap(pin -> move(pin, full, Set.copyOf(pin.allocations()), members)).ifPresent(moves::add);
            }
        });
    }

    private void moveFailed(Members members, MoveConfig config, List<CompletableFuture<Boolean>> moves) {
        int share = Math.max(1, config.most() / FAILED_SHARE);
        int room = share - members.all().stream().mapToInt(p -> pins.read(PinPages.leaving(p.peer()), null, share).pins().size()).sum();
        if (room <= 0) {
            return;
        }
        StatusQuery errors = StatusQuery.of(StatusFilter.of(TrackerStatus.PIN_ERROR));
        cursors.keySet().removeIf(peer -> members.get(peer) == null);
        list(members, p -> !p.isAway(), peer -> errors.after(cursors.get(peer)), config.most()).forEach((peer, listed) -> {
            List<PinInfo> failed = listed.join();
            for (PinInfo info : failed) {
                if (moves.size() >= room) {
                    return;
                }
                cursors.put(peer, info.cid());
                if (TrackerHolderProbe.presence(info) == Presence.FAILED) {
                    movable(info.cid(), peer).flatMap(pin -> moveFailed(pin, peer, members, config.repinDelay())).ifPresent(moves::add);
                }
            }
            if (failed.size() < config.most()) {
                cursors.remove(peer);
            }
        });
    }

    private Optional<CompletableFuture<Boolean>> moveFailed(Pin pin, PeerId from, Members members, Duration delay) {
        if (pin.timestamp().plus(delay).isAfter(Instant.now())) {
            return Optional.empty();
        }
        List<Presence> others = pin.allocations().stream().filter(p -> !p.equals(from) && isThere(p, members))
                .map(p -> copies.ask(p, pin.cid()).toCompletableFuture()).toList().stream().map(CompletableFuture::join).toList();
        boolean isAvailable = others.contains(Presence.PRESENT);
        if (!isAvailable && pin.allocations().size() > 1) {
            return Optional.empty();
        }
        Optional<CompletableFuture<Boolean>> move =
                move(pin, from, isAvailable ? failures.andHolders(pin, delay) : failures.andHolders(pin), members);
        move.ifPresent(begun -> failures.add(pin.cid(), from));
        return move;
    }

    private static boolean isThere(PeerId peer, Members members) {
        PeerView view = members.get(peer);
        return view != null && !view.isAway();
    }

    /** Asks the chosen members at the same time. */
    private Map<PeerId, CompletableFuture<List<PinInfo>>> list(Members members, Predicate<PeerView> chosen,
            Function<PeerId, StatusQuery> query, int most) {
        Map<PeerId, CompletableFuture<List<PinInfo>>> lists = new LinkedHashMap<>();
        members.all().stream().filter(chosen).forEach(p -> lists.put(p.peer(), listing.first(p.peer(), query.apply(p.peer()), most)));
        return lists;
    }

    private Optional<Pin> movable(Cid cid, PeerId from) {
        return pins.get(cid).filter(p -> PinPages.isPlaced(p) && p.allocations().contains(from) && MoveMark.isAbsent(p));
    }

    private Optional<CompletableFuture<Boolean>> move(Pin pin, PeerId from, Set<PeerId> without, Members members) {
        return Optional.ofNullable(allocations.replacement(pin, from, without, members))
                .map(to -> change.apply(new MoveMark(from, true).begin(pin, to)));
    }
}
