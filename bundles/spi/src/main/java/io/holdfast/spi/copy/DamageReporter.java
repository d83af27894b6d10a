package io.holdfast.spi.copy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinType;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Has the {@link CopyKeeper} verify a pin when a reader misses one of its blocks on this peer's daemon. The keeper then repairs the copy.
 *
 * <p>Clients choose what is read, so the reporter drops a report while {@value #MAX_RUNNING} verifications run, within 10 seconds of the
 * last one for that root, and if the damage is known. The next read or the scrub finds that damage again. Thread-safe; never blocks.
 */
@NullMarked
public final class DamageReporter {
    private static final int MAX_RUNNING = 4;
    private static final int MAX_RECENT = 256;
    /** An inline CID can be as large as a request. */
    private static final int MAX_CID_BYTES = 256;
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Part<CopyKeeper> keeper;
    private final Part<State> state;
    private final PeerId self;
    private final InstantSource clock;
    private final Set<Cid> running = new HashSet<>();
    /** When the latest verifications ended, the oldest first. */
    private final Map<Cid, Instant> recent = new LinkedHashMap<>();

    /** Creates a reporter for this peer's own copies. */
    public DamageReporter(Parts parts, PeerId self, InstantSource clock) {
        this.keeper = parts.part(CopyKeeper.class);
        this.state = parts.part(State.class);
        this.self = self;
        this.clock = clock;
    }

    /** Reports that a block below this root is missing or altered. The root need not be pinned, and may be pinned in its other version. */
    public void report(Cid root) {
        if (root.size() <= MAX_CID_BYTES && begin(root)) {
            verify(root).exceptionallyCompose(e -> isUnpinned(e) && hasVersion0(root)
                    ? verify(root.version() == 0 ? root.toV1() : Cid.v0(root.multihash().digest()))
                    : CompletableFuture.failedFuture(e)).whenComplete((copy, e) -> end(root));
        }
    }

    /** A peer lacks most blocks of sharded content, so a missing block does not indicate damage. */
    private CompletionStage<CopyRecord> verify(Cid cid) {
        return state.call(s -> CompletableFuture.completedFuture(s.get(cid).filter(pin -> pin.type() == PinType.META).isPresent()))
                .exceptionally(e -> false)
                .thenCompose(isSharded -> isSharded ? CompletableFuture.completedFuture(CopyRecord.unknown(cid)) : verifyCopy(cid));
    }

    private CompletionStage<CopyRecord> verifyCopy(Cid cid) {
        return keeper.call(k -> k.records(self, List.of(cid))).thenCompose(known -> known.get(0).damage().isEmpty()
                ? keeper.call(k -> k.verify(self, cid))
                : CompletableFuture.completedFuture(known.get(0)));
    }

    private static boolean isUnpinned(Throwable e) {
        return ClusterException.of(e) instanceof ClusterException.NotFound;
    }

    private static boolean hasVersion0(Cid cid) {
        return cid.codec() == Cid.DAG_PB && cid.multihash().code() == Multihash.SHA2_256 && cid.multihash().length() == 32;
    }

    private synchronized boolean begin(Cid root) {
        Instant last = recent.get(root);
        return (last == null || !clock.instant().isBefore(last.plus(PAUSE))) && running.size() < MAX_RUNNING && running.add(root);
    }

    private synchronized void end(Cid root) {
        running.remove(root);
        recent.remove(root);
        recent.put(root, clock.instant());
        if (recent.size() > MAX_RECENT) {
            recent.remove(recent.keySet().iterator().next());
        }
    }
}
