package io.holdfast.cluster.internal.claims;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.claim.ClaimChange;
import io.holdfast.spi.claim.Claims;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.ShardSet;
import io.holdfast.spi.claim.Trash;
import io.holdfast.spi.claim.TrashScan;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.request.PinRequest;
import io.holdfast.spi.request.RequestChange;
import io.holdfast.spi.rpc.Outcome;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists the trash of this peer's State, and restores pins from it through the consensus. */
@NullMarked
public final class TrashBin implements TrashService {
    private static final int REQUESTS_AT_ONCE = 64;

    private final ClaimLog log;
    private final ClaimUpkeep upkeep;
    private final PinPlacer placer;
    private final Runnable checkWritable;
    private final Clock clock;
    private final ThreadPoolExecutor reader = ClaimLog.worker("holdfast-trash");

    /** @param checkWritable throws if this peer must not change the pinset */
    public TrashBin(ClaimLog log, ClaimUpkeep upkeep, PinPlacer placer, Runnable checkWritable, Clock clock) {
        this.log = log;
        this.upkeep = upkeep;
        this.placer = placer;
        this.checkWritable = checkWritable;
        this.clock = clock;
    }

    static boolean isPart(Pin pin) {
        return pin.type() == PinType.SHARD || pin.type() == PinType.CLUSTER_DAG;
    }

    @Override
    public Feed<RemovedPin> list(Instant since) {
        return scan(since, (state, cid) -> state.get(cid).isEmpty());
    }

    private Feed<RemovedPin> scan(Instant since, BiPredicate<State, Cid> isWanted) {
        Instant oldest = clock.instant().minus(Trash.MAX_AGE);
        return new TrashFeed(log, reader, new TrashScan(since.isBefore(oldest) ? oldest : since),
                (state, removed) -> !isPart(removed.pin()) && isWanted.test(state, removed.pin().cid()));
    }

    @Override
    public Feed<Restoration> restoreAll(Instant since) {
        return Feeds.later(mayRestore().thenApply(v -> Feeds.compose(scan(since, TrashBin::lacksClaims), this::restoreUnlessExpired)));
    }

    /** Whether a restore would add a claim to this CID. */
    private static boolean lacksClaims(State state, Cid cid) {
        Pin present = state.get(cid).orElse(null);
        return present == null || Trash.claims(state, cid)
                .filter(removed -> removed.requested() != null || Claims.of(state, present).own() == null).isPresent();
    }

    private CompletionStage<Restoration> restoreUnlessExpired(RemovedPin removed) {
        Cid cid = removed.pin().cid();
        if (removed.pin().expiredAt(clock.instant())) {
            return CompletableFuture.completedFuture(new Restoration(cid, Outcome.EXPIRED, ""));
        }
        return restoreClaims(cid).handle((v, e) -> e == null ? new Restoration(cid, Outcome.RESTORED, "")
                : new Restoration(cid, Outcome.FAILED, String.valueOf(ClusterException.of(e).getMessage())));
    }

    @Override
    public CompletionStage<Pin> restore(Cid cid) {
        return mayRestore().thenCompose(v -> log.read(state -> Trash.find(state, cid))).thenCompose(found -> {
            RemovedPin removed = found.filter(one -> !one.removedAt().isBefore(clock.instant().minus(Trash.MAX_AGE)))
                    .orElseThrow(() -> notInTrash(cid));
            if (isPart(removed.pin())) {
                throw new ClusterException.Refused(cid + ": found a " + removed.pin().type().text() + ", expected the content's root CID");
            }
            return restoreClaims(cid);
        }).thenCompose(v -> log.read(state -> state.get(cid)))
                .thenApply(pin -> pin.orElseThrow(() -> new ClusterException.NotFound(cid + " was removed again")));
    }

    /** Also waits for the State to catch up. A peer that is behind would restore the claims of an earlier removal. */
    private CompletionStage<Void> mayRestore() {
        return log.isTaken().thenCompose(isTaken -> {
            checkWritable.run();
            if (!isTaken) {
                throw new ClusterException.Refused("cannot restore pins: the consensus or a member does not support claims");
            }
            return log.catchUp();
        });
    }

    private static ClusterException notInTrash(Cid cid) {
        return new ClusterException.NotFound(cid + " is not in the trash");
    }

    /** The last change deletes the entry, so a failed restore can be repeated. */
    private CompletionStage<Void> restoreClaims(Cid cid) {
        return log.read(state -> Trash.claims(state, cid).orElseThrow(() -> notInTrash(cid))).thenCompose(claims -> {
            Pin requested = claims.requested();
            Pin own = own(claims);
            CompletionStage<Void> requests = requested == null ? CompletableFuture.completedFuture(null)
                    : placer.restored(requested).thenCompose(pin -> restoreRequests(pin, null));
            CompletionStage<Void> restored = requests.thenCompose(v -> own == null ? log.commit(new ClaimChange.Restore(cid, null))
                    : placer.restored(own).thenCompose(pin -> log.commit(new ClaimChange.Restore(cid, pin))));
            boolean isSharded = ShardSet.of(own).or(() -> ShardSet.of(requested)).isPresent();
            return isSharded ? restored.thenCompose(v -> upkeep.settleParts()) : restored;
        });
    }

    /** The own claim to restore. An expired one returns without its expiry, unless requests hold the pin. */
    private @Nullable Pin own(Claims claims) {
        Pin own = claims.own();
        if (own == null || !own.expiredAt(clock.instant())) {
            return own;
        }
        return claims.requested() == null ? own.withOptions(own.options().withExpireAt(Times.ZERO)) : null;
    }

    private CompletionStage<Void> restoreRequests(Pin pin, @Nullable PinRequest after) {
        return log.read(state -> Trash.requests(state, pin.cid(), after, REQUESTS_AT_ONCE)).thenCompose(page -> {
            if (page.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            List<ClaimChange.Request> changes =
                    page.stream().map(request -> new ClaimChange.Request(RequestChange.add(request, pin), clock.instant())).toList();
            return log.commitAll(changes).thenCompose(v -> restoreRequests(pin, page.get(page.size() - 1)));
        });
    }

    /** Listings that have begun fail. */
    public void stop() {
        reader.shutdown();
    }
}
