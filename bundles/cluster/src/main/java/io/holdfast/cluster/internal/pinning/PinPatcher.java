package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.claims.ClaimLog;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.PlaceRule;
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
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.consensus.Reallocation;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Changes individual options of a pin. Each member merges the patch into the pin that it has then, so a concurrent change of another option
 * survives. Without claims the whole pin is written instead, and the later write wins.
 */
@NullMarked
public final class PinPatcher {
    /** How often the allocations are chosen again if another change came between. The leader's upkeep corrects what is left. */
    private static final int RETRIES = 2;

    private final Pinning pinning;
    private final ClaimLog log;
    private final Allocations allocations;
    private final Clock clock;

    public PinPatcher(Pinning pinning, Allocations allocations, Clock clock) {
        this.pinning = pinning;
        this.log = pinning.log();
        this.allocations = allocations;
        this.clock = clock;
    }

    /** As {@link io.holdfast.spi.cluster.Cluster#patch}. */
    public CompletionStage<Pin> patch(Cid cid, PinPatch patch, List<PeerId> preferred) {
        return pinning.get(cid).thenCompose(pin -> pinning.largePins().within(pin, () -> patch(pin, patch, preferred)));
    }

    private CompletionStage<Pin> patch(Pin pin, PinPatch patch, List<PeerId> preferred) {
        return log.read(state -> Claims.of(state, pin)).thenCompose(claims -> {
            pinning.checkWritable();
            Pin wanted = checked(pin, claims, patch);
            boolean moves = !preferred.isEmpty() || patch.replicationMin() != 0 || patch.replicationMax() != 0
                    || patch.metadata().containsKey(PlaceRule.KEY);
            if (pin.type() == PinType.META) {
                return patchRoot(wanted, patch, moves, preferred);
            }
            refuse(pin.type() != PinType.DATA && (moves || patch.expireAt() != null),
                    "found a " + pin.type().text() + ", expected the content's root CID");
            return moves ? move(pin, wanted, patch, preferred, RETRIES) : commit(patch.applyTo(pin), patch, null);
        });
    }

    /** The pin as the patch would leave it. */
    private Pin checked(Pin pin, Claims claims, PinPatch patch) {
        PinOptions options = pin.options();
        checkFactors(patch.replicationMin() == 0 ? options.replicationMin() : patch.replicationMin(),
                patch.replicationMax() == 0 ? options.replicationMax() : patch.replicationMax());
        Instant expiry = patch.expireAt();
        if (expiry != null && !expiry.equals(Times.ZERO)) {
            refuse(expiry.isBefore(clock.instant()), "expiry: found " + expiry + ", expected a time in the future");
            refuse(claims.own() == null, "expiry: found a pin that only pin requests hold, expected one that was pinned directly");
        }
        refuse(patch.mode() == PinMode.DIRECT && (pin.maxDepth() != 0 || pin.type() == PinType.META),
                "mode: found direct, expected recursive for a CID that is pinned recursively. Unpin it first");
        for (String key : patch.metadata().keySet()) {
            if (PinRules.isMark(key)) {
                throw new ClusterException.Invalid("metadata: found the key " + key + ", expected one that the cluster does not set");
            }
        }
        Pin wanted = patch.applyTo(withRoomFor(patch, pin));
        PlaceRule.check(wanted);
        return wanted;
    }

    private static Pin withRoomFor(PinPatch patch, Pin pin) {
        if (patch.overfills(pin)) {
            throw new ClusterException.Invalid(
                    "metadata: found too much for this pin, expected at most " + PinPatch.MAX_METADATA + " characters in all");
        }
        return pin;
    }

    /** A pin call answers wrong factors with status 500, as IPFS Cluster does. A patch need not. */
    private static void checkFactors(int min, int max) {
        try {
            PinRules.checkFactors(min, max);
        } catch (ClusterException.Refused e) {
            throw new ClusterException.Invalid(String.valueOf(e.getMessage()));
        }
    }

    private static void refuse(boolean isWrong, String text) {
        if (isWrong) {
            throw new ClusterException.Invalid(text);
        }
    }

    private CompletionStage<Pin> patchRoot(Pin wanted, PinPatch patch, boolean moves, List<PeerId> preferred) {
        refuse(!preferred.isEmpty(), "found peers for sharded content, expected a rule in the metadata " + PlaceRule.KEY);
        return log.isSupported().thenCompose(isSupported -> {
            if (!isSupported && (moves || patch.expireAt() != null)) {
                throw new ClusterException.Refused(
                        "cannot change the shards of " + wanted.cid() + ": the consensus, the State or a member does not support claims");
            }
            // fails if no shard could be placed like this
            return moves ? allocations.place(wanted, null) : CompletableFuture.completedFuture(wanted);
        }).thenCompose(v -> commit(wanted, patch, null)).thenCompose(pin -> pinning.upkeep().settleParts().thenApply(v -> pin));
    }

    private CompletionStage<Pin> move(Pin seen, Pin wanted, PinPatch patch, List<PeerId> preferred, int retries) {
        return place(seen, wanted, preferred).thenCompose(placed -> {
            Reallocation move = new Reallocation(seen.cid(), seen.allocations(), placed.allocations(), Map.of());
            return commit(move.of(wanted).orElse(wanted), patch, move).thenCompose(now -> retries == 0 || isPlacedAs(now, placed)
                    ? CompletableFuture.completedFuture(now) : move(now, now, PinPatch.NONE, preferred, retries - 1));
        });
    }

    /** Holders come before other peers, so a preferred peer needs a place that a holder leaves. */
    private CompletionStage<Pin> place(Pin seen, Pin wanted, List<PeerId> preferred) {
        if (preferred.isEmpty()) {
            return allocations.place(wanted, seen);
        }
        refuse(wanted.everywhere(), "found peers for a pin that is to be everywhere (replication factor -1), expected factors from 1 on");
        return allocations.ready(wanted).thenCompose(v -> {
            for (PeerId peer : preferred) {
                if (allocations.members().get(peer) == null) {
                    throw new ClusterException.Invalid("user-allocations: found " + peer + ", expected the ID of a member");
                }
            }
            List<PeerId> holders = Stream.concat(preferred.stream(), seen.allocations().stream()).distinct()
                    .limit(Math.min(wanted.options().replicationMax(), Math.max(preferred.size(), wanted.options().replicationMin())))
                    .toList();
            Pin asked = new Reallocation(seen.cid(), wanted.allocations(), holders, Map.of()).of(wanted).orElseThrow();
            return allocations.place(asked, asked);
        });
    }

    private static boolean isPlacedAs(Pin now, Pin placed) {
        return now.allocations().equals(placed.allocations()) && rule(now).equals(rule(placed))
                && now.options().replicationMin() == placed.options().replicationMin()
                && now.options().replicationMax() == placed.options().replicationMax();
    }

    private static String rule(Pin pin) {
        return pin.options().metadata() == null ? "" : pin.options().metadata().getOrDefault(PlaceRule.KEY, "");
    }

    /** @param whole the patched pin, for a consensus without claims */
    private CompletionStage<Pin> commit(Pin whole, PinPatch patch, @Nullable Reallocation move) {
        Cid cid = whole.cid();
        return log.isTaken()
                .<Object>thenCompose(isTaken -> (isTaken ? log.commit(new ClaimChange.Patch(cid, patch, move)) : pinning.submit(whole))
                        .thenApply(v -> cid))
                // a concurrent patch may have taken the room
                .thenCompose(v -> pinning.get(cid)).thenApply(now -> withRoomFor(patch, now));
    }
}
