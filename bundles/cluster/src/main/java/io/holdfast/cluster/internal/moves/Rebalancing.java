package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.placement.Balance.OnPeer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Begins the moves that make all peers equally full: as many pins as each one has too many go to those that have too few. A new leader
 * finishes what has begun, and begins no more. One thread steps, any may begin.
 */
@NullMarked
final class Rebalancing {
    private static final int PAGE = 1_000;

    private final PinPages pins;
    private final Allocations allocations;
    private final Function<Reallocation, CompletableFuture<Boolean>> change;
    /** How many pins each peer still gives. */
    private final Map<PeerId, Long> givers = new HashMap<>();
    /** How many bytes each peer still gets. */
    private final Map<PeerId, Long> takers = new HashMap<>();
    private final Map<PeerId, Cid> after = new HashMap<>();
    private long average;

    /** @param change does not fail; tells whether it was done */
    Rebalancing(PinPages pins, Allocations allocations, Function<Reallocation, CompletableFuture<Boolean>> change) {
        this.pins = pins;
        this.allocations = allocations;
        this.change = change;
    }

    /** From now on this is aimed at, and nothing before. */
    synchronized void begin(Balance balance) {
        stop();
        average = balance.pins() == 0 ? 0 : balance.bytes() / balance.pins();
        for (OnPeer peer : balance.peers()) {
            if (peer.pins() < 0) {
                givers.put(peer.peer(), -peer.pins());
            } else if (peer.bytes() > 0) {
                takers.put(peer.peer(), peer.bytes());
            }
        }
    }

    /** This peer does not lead any more. */
    synchronized void stop() {
        givers.clear();
        takers.clear();
        after.clear();
    }

    /** Begins some more moves, unless there are so many under way. */
    synchronized boolean step(Members members, int most) {
        List<CompletableFuture<Boolean>> begun = new ArrayList<>();
        for (PeerId from : Set.copyOf(givers.keySet())) {
            int underWay = pins.read(PinPages.leaving(from), null, most).pins().size();
            PinPages.Page page = pins.read(PinPages.on(from), after.get(from), PAGE);
            for (Pin pin : page.pins()) {
                if (underWay + begun.size() >= most || !givers.containsKey(from)) {
                    break;
                }
                after.put(from, pin.cid());
                move(pin, from, members, begun);
            }
            if (page.lastSeen() == null
                    && (page.pins().isEmpty() || page.pins().get(page.pins().size() - 1).cid().equals(after.get(from)))) {
                givers.remove(from);
            }
        }
        return begun.stream().map(CompletableFuture::join).reduce(false, Boolean::logicalOr);
    }

    private void move(Pin pin, PeerId from, Members members, List<CompletableFuture<Boolean>> begun) {
        if (MoveMark.of(pin) != null) {
            return;
        }
        PeerId to = taker(pin, from, members);
        if (to != null) {
            begun.add(change.apply(new MoveMark(from, true).begin(pin, to)));
            takers.computeIfPresent(to, (p, bytes) -> bytes > average ? bytes - average : null);
            givers.computeIfPresent(from, (p, left) -> left > 1 ? left - 1 : null);
        }
    }

    /** Null if no peer with too few pins can take it without bringing its copies closer together. */
    private @Nullable PeerId taker(Pin pin, PeerId from, Members members) {
        Set<PeerId> others = new HashSet<>(pin.allocations());
        members.all().stream().map(p -> p.peer()).filter(p -> !takers.containsKey(p)).forEach(others::add);
        PeerId to = allocations.replacement(pin, from, others, members);
        return to == null || allocations.judge(members, placer -> placer.crowds(pin, from, to)) ? null : to;
    }
}
