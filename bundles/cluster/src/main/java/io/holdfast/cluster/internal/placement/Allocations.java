package io.holdfast.cluster.internal.placement;

import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.placement.Allocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives pins the peers that hold them. */
@NullMarked
public final class Allocations {
    private final Roster roster;
    private final Part<Allocator> allocator;
    private final HolderProbe copies;
    private final RecentPins recent = new RecentPins();

    /** @param repinDelay how long a silent peer keeps its allocations */
    public Allocations(PeerId self, Parts parts, HolderProbe copies, Supplier<Trust> trust, Supplier<Duration> repinDelay) {
        this.roster = new Roster(self, parts, trust, repinDelay);
        this.allocator = parts.part(Allocator.class);
        this.copies = copies;
    }

    /** Completes when enough is known of the members to place this pin: at once, but for the first seconds after a start. */
    public CompletionStage<Void> ready(Pin pin) {
        return pin.everywhere() ? CompletableFuture.completedFuture(null) : roster.ready();
    }

    /**
     * Whose daemons should get the blocks below this pin, which has its allocations: for one that is everywhere, all members that are
     * there.
     */
    public CompletionStage<List<PeerId>> holders(Pin pin) {
        return !pin.everywhere() ? CompletableFuture.completedFuture(pin.allocations())
                : roster.ready().thenApply(v -> roster.now().all().stream().filter(p -> !p.isAway()).map(PeerView::peer).toList());
    }

    /** Whether its allocations are what it needs, on members only. */
    public static boolean fit(Pin pin, Collection<PeerId> members) {
        List<PeerId> given = pin.allocations() == null ? List.of() : pin.allocations();
        return !given.isEmpty() && given.size() >= pin.options().replicationMin() && given.size() <= pin.options().replicationMax()
                && members.containsAll(given);
    }

    /**
     * The pin with its allocations. If it needs fewer copies than it has, the holders are asked, and those with a good copy stay.
     *
     * @param existing the pin that is there already; null = none
     * @return fails as {@link #allocate} does
     */
    public CompletionStage<Pin> place(Pin pin, @Nullable Pin existing) {
        CompletionStage<Pin> placed = ready(pin).thenApply(v -> allocate(pin, existing));
        return existing == null ? placed : placed.thenCompose(all -> trim(all, existing.cid()));
    }

    /**
     * Reduces the allocations to {@code replication_max}, and keeps the peers with a good copy. Asks no peer unless there are too many.
     *
     * @param content the CID that the holders are asked for
     */
    public CompletionStage<Pin> trim(Pin pin, Cid content) {
        if (pin.everywhere() || pin.allocations().size() <= pin.options().replicationMax()) {
            return CompletableFuture.completedFuture(pin);
        }
        Members members = roster.now();
        return ask(pin.allocations(), content, members).thenApply(found -> {
            List<PeerId> best = judge(members, placer -> placer.best(pin, pin.allocations(), p -> found.getOrDefault(p, Presence.UNKNOWN)));
            // the next pin that was everywhere should prefer other peers
            recent.count(pin, best, members);
            return pin.withAllocations(best);
        });
    }

    /**
     * The allocations of content that was added again. Its holders stay unless they lack their copy, so an add moves nothing needlessly.
     *
     * @param pin      allocated to the peers that the add has chosen
     * @param existing the pin that is there already; null = none
     */
    public CompletionStage<Pin> keepHolders(Pin pin, @Nullable Pin existing) {
        if (existing == null || existing.everywhere() || pin.everywhere()) {
            return CompletableFuture.completedFuture(pin);
        }
        Members members = roster.now();
        List<PeerId> held = held(pin, existing, members);
        List<PeerId> others = held.stream().filter(p -> !pin.allocations().contains(p)).toList();
        return ask(others, existing.cid(), members).thenApply(found -> pin.withAllocations(
                judge(members, placer -> placer.merge(pin, held, p -> found.getOrDefault(p, Presence.UNKNOWN)))));
    }

    /** The pin with this peer in the place of one of its allocations: of one in the same region, or else of the last one. */
    public Pin including(Pin pin, PeerId peer) {
        List<PeerId> to = new ArrayList<>(pin.allocations());
        to.remove(judge(roster.now(), placer -> placer.closest(pin.allocations(), peer)));
        to.add(peer);
        return pin.withAllocations(to);
    }

    /** Asks the reachable ones among these peers for their copies. */
    private CompletionStage<Map<PeerId, Presence>> ask(List<PeerId> peers, Cid cid, Members members) {
        Map<PeerId, Presence> found = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(peers.stream().map(members::get).filter(view -> view != null && !view.isAway())
                .map(view -> copies.ask(view.peer(), cid).thenAccept(copy -> found.put(view.peer(), copy)).toCompletableFuture())
                .toArray(CompletableFuture[]::new)).thenApply(v -> found);
    }

    /**
     * As {@link #place}, but asks no peer: if the pin needs fewer copies than it has, all holders stay, and the leader trims it.
     *
     * @param existing the pin that is there already; null = none
     * @throws ClusterException.Refused if there are fewer peers than the pin needs, with the reason for each
     */
    public Pin allocate(Pin pin, @Nullable Pin existing) {
        String unknown = pin.everywhere() ? "" : PlaceRule.of(pin).unknown(roster.now().all());
        if (!unknown.isEmpty()) {
            throw new ClusterException.Invalid("metadata " + PlaceRule.KEY + ": found " + unknown
                    + ", expected the name or ID of a member, or a tag that one has");
        }
        return allocated(pin, existing, (placer, held) -> placer.place(pin, held));
    }

    /** As {@link #allocate}, but a pin that needs more peers than there are is placed on those there are. */
    public Pin allocateMost(Pin pin, @Nullable Pin existing) {
        return allocated(pin, existing, (placer, held) -> placer.placeMost(pin, held));
    }

    private Pin allocated(Pin pin, @Nullable Pin existing, BiFunction<Placer, List<PeerId>, List<PeerId>> place) {
        if (pin.everywhere()) {
            return pin.withAllocations(List.of());
        }
        Members members = roster.now();
        List<PeerId> held = held(pin, existing, members);
        List<PeerId> to = judge(members, placer -> place.apply(placer, held));
        List<PeerId> added = new ArrayList<>(to);
        added.removeAll(held);
        recent.count(pin, added, members);
        return pin.withAllocations(to);
    }

    /** The peers that hold the existing pin. */
    private List<PeerId> held(Pin pin, @Nullable Pin existing, Members members) {
        if (existing == null) {
            return List.of();
        }
        List<PeerId> held = existing.everywhere() ? judge(members, placer -> placer.everybody(pin)) : settled(existing, members);
        if (PlaceRule.text(pin).equals(PlaceRule.text(existing))) {
            return held;
        }
        // a peer whose tags are unknown has met the old rule, but perhaps not the new one
        PlaceRule rule = PlaceRule.of(pin);
        return held.stream().filter(p -> {
            PeerView view = members.get(p);
            return view == null || !view.isUnheard() || rule.objection(view).isEmpty();
        }).toList();
    }

    /** While a pin moves, its new peer may lack the content. That peer counts only if the old one is away. */
    private static List<PeerId> settled(Pin existing, Members members) {
        if (existing.allocations() == null) {
            return List.of();
        }
        List<PeerId> all = existing.allocations();
        Map<String, String> metadata = existing.options().metadata();
        String old = metadata == null ? null : metadata.get(Reallocation.MARK);
        boolean isOldThere = old != null && members.all().stream()
                .anyMatch(p -> p.peer().toString().equals(old) && all.contains(p.peer()) && !p.isAway());
        return isOldThere ? all.subList(0, all.size() - 1) : all;
    }

    /** The members as they are now. */
    public Members members() {
        return roster.now();
    }

    /**
     * The best peer to take over one holder's copy, apart from the regions of the other holders; null if there is none now.
     *
     * @param without the pin's holders, and other peers that must not get it
     */
    public @Nullable PeerId replacement(Pin pin, PeerId leaving, Collection<PeerId> without, Members members) {
        List<PeerId> others = pin.allocations().stream().filter(p -> !p.equals(leaving)).toList();
        List<PeerId> best = more(pin, others, without, 1, members);
        return best.isEmpty() ? null : best.get(0);
    }

    /** The peers that should hold a pin besides its allocations, up to {@code replication_max} in all. */
    public List<PeerId> additional(Pin pin, Members members) {
        return more(pin, pin.allocations(), pin.allocations(), pin.options().replicationMax() - pin.allocations().size(), members);
    }

    private List<PeerId> more(Pin pin, List<PeerId> holders, Collection<PeerId> without, int most, Members members) {
        List<PeerId> peers = judge(members, placer -> placer.more(pin, holders, without, most));
        recent.count(pin, peers, members);
        return peers;
    }

    /** Has the allocator judge for these members. */
    public <R> R judge(Members members, Function<Placer, R> question) {
        return members.all().size() == 1 ? question.apply(new Placer(members, null, recent))
                : allocator.get(a -> question.apply(new Placer(members, a, recent)));
    }
}
