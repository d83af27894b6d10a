package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.add.Additions;
import io.holdfast.cluster.internal.claims.ClaimLog;
import io.holdfast.cluster.internal.claims.ClaimUpkeep;
import io.holdfast.cluster.internal.claims.PinPlacer;
import io.holdfast.cluster.internal.claims.TrashBin;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.metric.Histogram;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.state.PinChange;
import io.holdfast.spi.state.State;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What changes the pinset: the rules, then the consensus. A follower changes nothing. Source: IPFS Cluster 1.1.6, cluster.go. */
public final class Pinning {
    private static final String FOLLOWER = "this peer is configured to be in follower mode. Write operations are disabled";

    private final PeerId self;
    private final Part<Consensus> consensus;
    private final Part<State> state;
    private final Allocations allocations;
    private final Additions additions;
    private final ShardedContent shards;
    private final AbandonedShards uploads;
    private final ClaimLog log;
    private final ClaimUpkeep upkeep;
    private final TrashBin trash;
    private final Supplier<ClusterConfig> config;
    private final Clock clock;
    private final Histogram latency = new Histogram();
    private final LongAdder failed = new LongAdder();
    private final LargePinBudget largePins = new LargePinBudget(Runtime.getRuntime().maxMemory() / 12);

    public Pinning(PeerId self, Part<Consensus> consensus, Part<State> state, Allocations allocations, Additions additions,
            Supplier<ClusterConfig> config, Clock clock) {
        this.self = self;
        this.consensus = consensus;
        this.state = state;
        this.allocations = allocations;
        this.additions = additions;
        this.shards = new ShardedContent(this, consensus, additions, clock);
        this.uploads = new AbandonedShards(self, state, consensus);
        this.log = new ClaimLog(consensus, state);
        PinPlacer placer = new UnpromptedPlacer(this, allocations, consensus);
        this.upkeep = new ClaimUpkeep(log, cid -> additions.readLocal(cid), placer, clock);
        this.trash = new TrashBin(log, upkeep, placer, this::checkWritable, clock);
        this.config = config;
        this.clock = clock;
    }

    public CompletionStage<Pin> pin(Pin pin) {
        if (config.get().followerMode()) {
            return follower();
        }
        if (pin.cid() == null) {
            return CompletableFuture.failedFuture(new ClusterException.Refused("bad pin object"));
        }
        Cid update = pin.options().pinUpdate();
        CompletionStage<Pin> ready = update != null && !update.equals(pin.cid())
                ? log.read(s -> updated(s, pin, update)).thenCompose(this::besideExisting)
                : find(pin.cid()).thenCompose(existing -> placed(pin, existing.orElse(null)));
        return ready.thenCompose(this::submit);
    }

    /** Copies the own claim of the other CID, without what its requests have added. */
    private Pin updated(State s, Pin pin, Cid from) {
        Pin source = s.get(from).orElseThrow(Pinning::notFound);
        Pin own = Claims.of(s, source).own();
        return PinRules.update(pin, own == null || own.expiredAt(clock.instant()) ? source : own, clock.instant());
    }

    /** An update of a CID that is pinned already is a repeated pin, and its holders stay. */
    private CompletionStage<Pin> besideExisting(Pin copy) {
        return find(copy.cid())
                .thenCompose(existing -> existing.isEmpty() ? CompletableFuture.completedFuture(copy) : placed(copy, existing.get()));
    }

    /** Commits this pin as the own claim of its CID. */
    CompletionStage<Pin> submit(Pin pin) {
        return largePins.holding(pin, () -> timed(consensus.call(c -> ClaimLog.pin(c, pin))).thenCompose(v -> confirmType(pin)));
    }

    /** Fails if this committed pin had no effect, because a pin of another type came first that this peer had not seen. */
    CompletionStage<Void> confirmType(Pin pin) {
        return find(pin.cid()).exceptionally(e -> {
            throw new ClusterException.Indeterminate(
                    "the pin was committed, but cannot be read back: " + ClusterException.of(e).getMessage(), e);
        }).thenAccept(present -> present.ifPresent(other -> PinRules.checkSameType(pin, other)));
    }

    /** As {@link PinRules#prepare}. */
    Pin prepared(Pin pin, Pin existing) {
        return PinRules.prepare(pin, existing, config.get(), clock.instant());
    }

    /** @param existing the pin that is there already; null = none */
    CompletionStage<Pin> placed(Pin pin, Pin existing) {
        Pin full = prepared(pin, existing);
        return full.type() == PinType.META ? CompletableFuture.completedFuture(full) : allocations.place(full, existing);
    }

    public CompletionStage<Pin> unpin(Cid cid) {
        if (config.get().followerMode()) {
            return follower();
        }
        return find(cid).thenCompose(found -> {
            Pin pin = removable(found.orElse(null));
            return largePins.holding(pin, () -> ShardSet.of(pin).isEmpty() ? remove(cid) : removeRoot(pin));
        });
    }

    private CompletionStage<Void> remove(Cid cid) {
        return timed(consensus.call(c -> ClaimLog.unpin(c, cid, clock.instant())));
    }

    /** Without claims nothing remembers the shards of a root that has gone, so they go first. */
    private CompletionStage<Void> removeRoot(Pin root) {
        return log.isSupported().thenCompose(isSupported -> isSupported ? remove(root.cid()).thenCompose(v -> upkeep.settleParts())
                : shards.unpin(root.reference()).thenCompose(v -> remove(root.cid())));
    }

    /** As {@link io.holdfast.spi.cluster.Cluster#unpinReplaced}. */
    public CompletionStage<Pin> unpinReplaced(Cid cid, Cid by) {
        return log.isSupported().thenCompose(isSupported -> !isSupported ? unpin(cid) : get(cid).thenCompose(pin -> {
            checkWritable();
            PinRules.checkUnpin(pin, clock.instant());
            return largePins.holding(pin, () -> timed(log.commit(new ClaimChange.Replace(cid, by, clock.instant()))));
        }));
    }

    /** Ends what has expired of this CID's pin. With claims each member checks the time again, so a concurrent pin wins. */
    public CompletionStage<?> expire(Cid cid, Instant now) {
        return get(cid).thenCompose(pin -> !pin.expiredAt(now) ? CompletableFuture.completedFuture(null)
                : (pin.type() == PinType.DATA ? log.isTaken() : log.isSupported())
                        .thenCompose(hasClaims -> hasClaims ? upkeep.expire(pin, now) : unpin(cid).thenAccept(gone -> {})));
    }

    /** Commits one change of a bulk request. */
    CompletionStage<Void> commit(Consensus to, PinChange change) {
        return change.isRemoval() ? ClaimLog.unpin(to, change.cid(), clock.instant()) : ClaimLog.pin(to, change.pin());
    }

    LargePinBudget largePins() {
        return largePins;
    }

    ClaimLog log() {
        return log;
    }

    public ClaimUpkeep upkeep() {
        return upkeep;
    }

    public TrashBin trash() {
        return trash;
    }

    /**
     * The pin that a request makes if its CID has none.
     *
     * @param instead the CID whose request it replaces: the peers that hold that one keep what both have in common; null = none
     */
    public CompletionStage<Pin> requested(PinRequest request, Cid instead) {
        if (config.get().followerMode()) {
            return follower();
        }
        PinOptions options = new PinOptions(0, 0, request.name(), PinMode.RECURSIVE, 0, null, Times.ZERO, request.meta(),
                request.cid().equals(instead) ? null : instead, request.origins());
        Pin full = PinRules.prepare(Pin.of(request.cid(), options), null, config.get(), clock.instant());
        CompletionStage<Optional<Pin>> like = instead == null ? CompletableFuture.completedFuture(Optional.empty()) : find(instead);
        return like.thenCompose(held -> allocations.place(full, held.orElse(null)));
    }

    /** Changes the requests, and the pins with them. */
    public CompletionStage<Void> request(RequestChange change) {
        return config.get().followerMode() ? follower() : timed(consensus.call(c -> ClaimLog.request(c, change, clock.instant())));
    }

    private CompletionStage<Void> timed(CompletionStage<Void> change) {
        long began = System.nanoTime();
        return change.whenComplete((v, e) -> {
            latency.count(System.nanoTime() - began);
            if (e != null) {
                failed.increment();
            }
        });
    }

    public void collect(MetricSink sink) {
        sink.histogram("holdfast_consensus_change_seconds", "From a change of the pinset to its being durable and applied here.", latency);
        sink.counter("holdfast_consensus_changes_failed_total", "Changes of the pinset that were not made, or nobody knows.", failed.sum());
    }

    /**
     * The pin if it may be removed.
     *
     * @param existing null = none
     */
    Pin removable(Pin existing) {
        if (existing == null) {
            throw notFound();
        }
        PinRules.checkUnpin(existing, clock.instant());
        return existing;
    }

    /**
     * The pin that a line of a pinset makes, see {@link io.holdfast.spi.cluster.Cluster#pinAll}.
     *
     * @param existing the pin that is there already; null = none
     * @param members  of the cluster; only looked at when the line says where the pin is
     */
    Pin ofLine(Pin line, Pin existing, Collection<PeerId> members) {
        if (line.cid() == null) {
            throw new ClusterException.Refused("bad pin object");
        }
        PinRules.checkType(line);
        Pin full = PinRules.prepare(line, existing, config.get(), clock.instant());
        if (!Times.isUnset(line.timestamp())) {
            full = full.withTimestamp(line.timestamp());
        }
        boolean placed = full.type() == PinType.META || !full.everywhere() && Allocations.fit(full, members);
        return placed ? full : allocations.allocateMost(full, existing);
    }

    /** @throws ClusterException.Refused on a follower */
    void checkWritable() {
        if (config.get().followerMode()) {
            throw new ClusterException.Refused(FOLLOWER);
        }
    }

    CompletionStage<Optional<Pin>> find(Cid cid) {
        return state.call(s -> CompletableFuture.completedFuture(s.get(cid)));
    }

    public CompletionStage<Pin> get(Cid cid) {
        return find(cid).thenApply(found -> found.orElseThrow(Pinning::notFound));
    }

    /** As {@link io.holdfast.spi.cluster.Cluster#add}. */
    public Adder add(AddParams params, Consumer<AddedOutput> output) {
        if (params.onlyHash()) {
            return additions.hash(params, output);
        }
        checkWritable();
        PinOptions options = params.options().withMode(PinMode.RECURSIVE).withPinUpdate(null);
        if (params.shard()) {
            PinOptions sized = AddedShards.withShardSize(options);
            prepared(new Pin(null, sized, PinType.META, List.of(), 0, null, clock.instant()), null);
            return additions.beginShards(params, sized, new AddedShards(sized, this, shards, uploads, clock), output);
        }
        // the root is not known yet, but what no root could be pinned with is refused before anything is added
        CompletionStage<Pin> like = placed(new Pin(null, options, PinType.DATA, List.of(), -1, null, clock.instant()), null)
                .thenApply(pin -> params.local() || params.noCopy() ? here(pin) : pin);
        CompletableFuture<Pin> known = like.toCompletableFuture();
        if (known.isCompletedExceptionally()) {
            throw ClusterException.of(known.handle((pin, e) -> e).join());
        }
        return additions.begin(params, like,
                (root, without) -> params.noPin() ? CompletableFuture.completedFuture(without) : like.thenCompose(to -> {
                    List<PeerId> holders = withStandIns(to, without);
                    return pinAt(root, options, holders, !params.noCopy()).thenApply(pin -> pending(to, holders, without));
                }), output);
    }

    /** The holders that have to fetch the content, which was sent to those of this pin, but for some. */
    static List<PeerId> pending(Pin sent, List<PeerId> holders, List<PeerId> without) {
        return sent.everywhere() ? without : holders.stream().filter(p -> !sent.allocations().contains(p) || without.contains(p)).toList();
    }

    /** Its holders, but for those without the content, as far as others can hold it. */
    List<PeerId> withStandIns(Pin pin, List<PeerId> without) {
        List<PeerId> holders = new ArrayList<>(pin.allocations());
        List<PeerId> tried = new ArrayList<>(holders);
        for (PeerId failed : without) {
            PeerId other = holders.contains(failed)
                    ? allocations.replacement(pin.withAllocations(holders), failed, tried, allocations.members()) : null;
            if (other != null) {
                holders.set(holders.indexOf(failed), other);
                tried.add(other);
            }
        }
        return holders;
    }

    /** The content is on this peer at first: unless others were asked for, it should be one of those that keep it. */
    private Pin here(Pin pin) {
        List<PeerId> to = pin.allocations();
        boolean asked = pin.options().userAllocations() != null && !pin.options().userAllocations().isEmpty();
        return to.isEmpty() || to.contains(self) || asked ? pin : allocations.including(pin, self);
    }

    /**
     * Pins what has just been given to these peers.
     *
     * @param mayKeepHolders whether the holders of an existing pin come before these peers
     */
    private CompletionStage<Pin> pinAt(Cid root, PinOptions options, List<PeerId> peers, boolean mayKeepHolders) {
        return find(root).thenCompose(found -> {
            Pin existing = found.orElse(null);
            Pin pin = prepared(Pin.of(root, options), existing).withAllocations(peers);
            return allocations.keepHolders(pin, mayKeepHolders ? existing : null);
        }).thenCompose(this::submit);
    }

    /** The shards of uploads that this peer has begun. */
    public AbandonedShards uploads() {
        return uploads;
    }

    /** Whose daemons should get the blocks below this pin; its CID may be null. */
    public CompletionStage<List<PeerId>> blockAllocate(Pin pin) {
        if (config.get().followerMode()) {
            return follower();
        }
        CompletionStage<Optional<Pin>> existing = pin.cid() == null ? CompletableFuture.completedFuture(Optional.empty()) : find(pin.cid());
        return existing.thenCompose(there -> placed(pin, there.orElse(null))).thenCompose(allocations::holders);
    }

    private static ClusterException notFound() {
        return new ClusterException.NotFound("pin is not part of the pinset");
    }

    private static <T> CompletionStage<T> follower() {
        return CompletableFuture.failedFuture(new ClusterException.Refused(FOLLOWER));
    }
}
