package io.holdfast.cluster.internal.placement;

import io.holdfast.cluster.internal.placement.HolderProbe.Presence;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.spi.placement.Allocator;
import io.holdfast.spi.placement.Candidate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members hold a pin, from what is known of them at one moment. The holders keep the pin. Then come the peers that the
 * request names, then the others, each in the allocator's order and apart from the holders' regions.
 * Source: IPFS Cluster 1.1.6, allocate.go.
 */
@NullMarked
public final class Placer {
    private final Members members;
    private final @Nullable Allocator allocator;
    private final RecentPins recent;
    private final Regions regions;

    /** @param allocator null = none is needed, since this peer is the only one */
    Placer(Members members, @Nullable Allocator allocator, RecentPins recent) {
        this.members = members;
        this.allocator = allocator;
        this.recent = recent;
        this.regions = new Regions(members, allocator == null ? List.of() : allocator.metrics());
    }

    /** The peers that could take a pin, and why the rest cannot. Those that its request names are listed separately. */
    private record Choice(List<PeerId> asked, List<PeerId> others, Map<PeerView, String> leftOut) {
        List<PeerId> order() {
            return Stream.concat(asked.stream(), others.stream()).toList();
        }
    }

    /**
     * The peers that should hold a pin. If it has too many holders, all of them stay: only {@link #best} may choose among copies.
     *
     * @param pin  with its factors, not {@link Pin#everywhere}; its CID may be null while that is not known
     * @param held its present allocations; empty for a new pin
     * @throws ClusterException.Refused if too few peers can take it; gives the reason for each peer
     */
    public List<PeerId> place(Pin pin, Collection<PeerId> held) {
        List<PeerId> current = holders(pin, held);
        int needed = pin.options().replicationMin() - current.size();
        int wanted = pin.options().replicationMax() - current.size();
        if (needed <= 0 && !held.isEmpty()) {
            return List.copyOf(wanted < 0 || isRuled(pin, held) ? current : held);
        }
        Choice choice = choose(pin, held);
        int available = choice.asked.size() + choice.others.size();
        if (available < needed) {
            throw new ClusterException.Refused(
                    "not enough peers to allocate CID. Needed at least: " + needed + ". Wanted at most: " + wanted
                            + ". Available candidates: " + available + "." + reasons(choice.leftOut));
        }
        return Stream.concat(current.stream(), pick(choice, current, wanted).stream()).toList();
    }

    /** As {@link #place}, but if there are too few peers, all that can take it: a pinset is imported before all peers have joined. */
    public List<PeerId> placeMost(Pin pin, Collection<PeerId> held) {
        List<PeerId> current = holders(pin, held);
        int wanted = Math.max(0, pin.options().replicationMax() - current.size());
        List<PeerId> all = Stream.concat(current.stream(), pick(choose(pin, held), current, wanted).stream()).toList();
        return all.isEmpty() ? List.of(members.self()) : all.size() >= pin.options().replicationMin() ? place(pin, held) : all;
    }

    /**
     * Up to {@code most} peers to hold further copies, the best one first.
     *
     * @param holders the peers that keep their copies
     * @param without the peers that must not be chosen, including the holders
     */
    List<PeerId> more(Pin pin, Collection<PeerId> holders, Collection<PeerId> without, int most) {
        return pick(choose(pin, without), holders, most);
    }

    private List<PeerId> pick(Choice choice, Collection<PeerId> holders, int most) {
        if (holders.isEmpty()) {
            return choice.order().stream().limit(most).toList();
        }
        List<PeerId> staying = staying(holders);
        List<PeerId> asked = regions.pick(choice.asked, staying, most);
        List<PeerId> others = regions.pick(choice.others, Stream.concat(staying.stream(), asked.stream()).toList(), most - asked.size());
        return Stream.concat(asked.stream(), others.stream()).toList();
    }

    /** A holder that is about to lose the pin does not occupy its region. */
    private List<PeerId> staying(Collection<PeerId> holders) {
        return holders.stream().filter(p -> !members.isLost(p) && !members.isDraining(p)).toList();
    }

    /** Whether a move would bring a copy closer to the regions of the pin's other copies. */
    public boolean crowds(Pin pin, PeerId from, PeerId to) {
        return regions.apartFrom(staying(pin.allocations().stream().filter(p -> !p.equals(from)).toList())).compare(to, from) > 0;
    }

    /** All members, as the holders of a pin that was everywhere: first those that the allocator would choose. */
    List<PeerId> everybody(Pin pin) {
        return Stream.concat(choose(pin, List.of()).order().stream(), members.all().stream().map(PeerView::peer)).distinct()
                .filter(p -> !members.isLost(p)).toList();
    }

    /**
     * The {@code replication_max} best of these holders, in their order. The state of the copy counts most. Then come peers that stay in
     * the cluster, peers that the request names, and distinct regions.
     */
    List<PeerId> best(Pin pin, List<PeerId> holders, Function<PeerId, Presence> copies) {
        List<PeerId> left = new ArrayList<>(holders);
        List<PeerId> kept = new ArrayList<>();
        Comparator<PeerId> order = Comparator.comparing(members::isLost).thenComparing(copies).thenComparing(members::isDraining)
                .thenComparing(p -> !asked(pin).contains(p)).thenComparing(regions.apartFrom(kept));
        while (!left.isEmpty() && kept.size() < pin.options().replicationMax()) {
            PeerId best = Collections.min(left, order);
            left.remove(best);
            kept.add(best);
        }
        return holders.stream().filter(kept::contains).toList();
    }

    /**
     * Chooses among the peers that have just got a pin's blocks and its earlier holders. First come the new peers that the request names,
     * then the earlier holders that may have a good copy, then the other new peers.
     *
     * @param pin allocated to the new peers
     */
    List<PeerId> merge(Pin pin, List<PeerId> held, Function<PeerId, Presence> copies) {
        Function<PeerId, Presence> known = p -> pin.allocations().contains(p) ? Presence.PRESENT : copies.apply(p);
        List<PeerId> kept = holders(pin, held).stream().filter(p -> known.apply(p).compareTo(Presence.UNKNOWN) <= 0).toList();
        List<PeerId> first = Stream.concat(pin.allocations().stream().filter(asked(pin)::contains), best(pin, kept, known).stream())
                .distinct().limit(pin.options().replicationMax()).toList();
        List<PeerId> rest = pin.allocations().stream().filter(p -> !first.contains(p)).toList();
        return Stream.concat(first.stream(), regions.pick(rest, first, pin.allocations().size() - first.size()).stream()).toList();
    }

    /** The last one of the holders that share the most of their region with this peer. */
    PeerId closest(List<PeerId> holders, PeerId peer) {
        List<PeerId> lastFirst = new ArrayList<>(holders);
        Collections.reverse(lastFirst);
        return Collections.max(lastFirst, regions.apartFrom(List.of(peer)));
    }

    /** Why this member gets no new pins, whatever they are; empty = it does. */
    public String refusal(PeerView peer) {
        return objection(peer, PlaceRule.parse(""));
    }

    /** Whether a member that does not hold it may be able to, later: one that is away comes back, one that is full gets room. */
    public boolean isAnotherThinkable(Pin pin) {
        PlaceRule rule = PlaceRule.of(pin);
        return members.all().stream()
                .anyMatch(p -> !pin.allocations().contains(p.peer()) && !p.isDraining() && rule.objection(p).isEmpty());
    }

    /** Why each member that does not hold it would not be taken either; empty for one that would. */
    public Map<PeerView, String> objections(Pin pin) {
        Map<PeerView, String> all = new LinkedHashMap<>();
        PlaceRule rule = PlaceRule.of(pin);
        members.all().forEach(peer -> all.put(peer, objection(peer, rule)));
        return all;
    }

    /** The allocated peers that count as holders. A peer that is merely rebooting does. */
    List<PeerId> holders(Pin pin, Collection<PeerId> held) {
        PlaceRule rule = PlaceRule.of(pin);
        return held.stream().filter(p -> !members.isLost(p) && !excludes(rule, p)).toList();
    }

    /** Whether the pin's rule excludes one of its allocations. */
    private boolean isRuled(Pin pin, Collection<PeerId> held) {
        PlaceRule rule = PlaceRule.of(pin);
        return held.stream().anyMatch(p -> excludes(rule, p));
    }

    private boolean excludes(PlaceRule rule, PeerId holder) {
        PeerView peer = members.get(holder);
        return peer != null && !peer.isUnheard() && !rule.objection(peer).isEmpty();
    }

    private static List<PeerId> asked(Pin pin) {
        return pin.options().userAllocations() == null ? List.of() : pin.options().userAllocations();
    }

    private Choice choose(Pin pin, Collection<PeerId> held) {
        PlaceRule rule = PlaceRule.of(pin);
        Map<PeerView, String> leftOut = new LinkedHashMap<>();
        List<Candidate> asked = new ArrayList<>();
        List<Candidate> others = new ArrayList<>();
        List<PeerId> wanted = asked(pin);
        for (PeerView peer : members.all()) {
            if (held.contains(peer.peer())) {
                continue;
            }
            String objection = objection(peer, rule);
            if (objection.isEmpty()) {
                (wanted.contains(peer.peer()) ? asked : others).add(new Candidate(peer.peer(), recent.metrics(peer)));
            } else {
                leftOut.put(peer, objection);
            }
        }
        return new Choice(order(pin, asked), order(pin, others), leftOut);
    }

    private String objection(PeerView peer, PlaceRule rule) {
        String general = isAlone() ? "" : peer.objection(allocator == null ? List.of() : allocator.metrics());
        if (!general.isEmpty()) {
            return general;
        }
        String trust = members.trustObjection(peer);
        return trust.isEmpty() ? rule.objection(peer) : trust;
    }

    /** A peer alone holds everything, also what waits for its daemon. */
    private boolean isAlone() {
        return members.all().size() == 1;
    }

    private List<PeerId> order(Pin pin, List<Candidate> candidates) {
        if (candidates.size() < 2 || allocator == null) {
            return candidates.stream().map(Candidate::peer).toList();
        }
        Cid cid = pin.cid();
        return allocator.order(cid == null ? Members.NO_CID : cid, candidates);
    }

    private static String reasons(Map<PeerView, String> leftOut) {
        return leftOut.isEmpty() ? " There are no more members."
                : leftOut.entrySet().stream().map(e -> e.getKey() + ": " + e.getValue())
                        .collect(Collectors.joining("; ", " Left out: ", ""));
    }
}
