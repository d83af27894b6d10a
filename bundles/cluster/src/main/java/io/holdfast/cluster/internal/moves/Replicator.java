package io.holdfast.cluster.internal.moves;

import io.holdfast.cluster.internal.moves.PinPages.Page;
import io.holdfast.cluster.internal.placement.Allocations;
import io.holdfast.cluster.internal.placement.Members;
import io.holdfast.cluster.internal.placement.PeerView;
import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.consensus.Reallocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives more peers to pins with fewer allocations than {@code replication_min}, and trims those with more than {@code replication_max}.
 *
 * <p>It hears of each applied change, so it seldom reads the pinset. It scans all pins when this peer begins to lead, when more than
 * {@value #MAX_QUEUED} pins wait, and when pins that lacked peers may find some. One thread steps; any thread may report changes.
 */
@NullMarked
final class Replicator {
    private static final int PAGE = 5_000;
    private static final int MAX_QUEUED = 2 * PAGE;
    /** A peer's tags may change without any other sign. */
    private static final long RESCAN = Duration.ofMinutes(10).toNanos();

    private final PinPages pins;
    private final Allocations allocations;
    private final Function<Reallocation, CompletableFuture<Boolean>> change;
    // guarded by this
    private final Set<Cid> queued = new LinkedHashSet<>();
    private boolean isScanDue = true;

    private boolean isScanning;
    private @Nullable Cid after;
    private long scannedAt;
    /** Whether a pin has found too few peers since the last scan began. */
    private boolean lacksPeers;
    private Set<PeerId> takers = Set.of();

    /** @param change never fails; tells whether the change was made */
    Replicator(PinPages pins, Allocations allocations, Function<Reallocation, CompletableFuture<Boolean>> change) {
        this.pins = pins;
        this.allocations = allocations;
        this.change = change;
    }

    /** Notes a changed pin. */
    void applied(Pin pin) {
        if (isMisfit(pin)) {
            enqueue(pin.cid());
        }
    }

    /** A pin that moves is checked when its move ends. */
    private static boolean isMisfit(Pin pin) {
        int copies = pin.allocations() == null ? 0 : pin.allocations().size();
        return (copies < pin.options().replicationMin() || copies > pin.options().replicationMax()) && pin.options().replicationMin() > 0
                && pin.type() != PinType.META && MoveMark.isAbsent(pin);
    }

    private synchronized void enqueue(Cid cid) {
        if (queued.size() < MAX_QUEUED) {
            queued.add(cid);
        } else {
            isScanDue = true;
        }
    }

    /** Asks for a scan of all pins, because changes were missed. */
    synchronized void reset() {
        queued.clear();
        isScanDue = true;
    }

    /** Corrects up to {@code most} pins. @return whether there is more to do at once */
    boolean step(Members members, int most) {
        watchTakers(members);
        scan();
        List<Cid> next = next(most);
        List<CompletableFuture<Boolean>> changes = new ArrayList<>();
        for (Cid cid : next) {
            changes.add(pins.get(cid).filter(Replicator::isMisfit).map(pin -> correct(pin, members))
                    .orElseGet(() -> CompletableFuture.completedFuture(true)));
        }
        boolean allDone = changes.stream().map(CompletableFuture::join).reduce(true, Boolean::logicalAnd);
        return allDone && (isScanning || next.size() == most);
    }

    private void watchTakers(Members members) {
        Set<PeerId> now = allocations.judge(members,
                placer -> members.all().stream().filter(p -> placer.refusal(p).isEmpty()).map(PeerView::peer).collect(Collectors.toSet()));
        if (lacksPeers && (!takers.containsAll(now) || System.nanoTime() - scannedAt > RESCAN)) {
            synchronized (this) {
                isScanDue = true;
            }
        }
        takers = now;
    }

    private void scan() {
        synchronized (this) {
            if (queued.size() > MAX_QUEUED - PAGE || !isScanning && !isScanDue) {
                return;
            }
            if (!isScanning) {
                isScanning = true;
                isScanDue = false;
                lacksPeers = false;
            }
        }
        Page page = pins.scan(Replicator::isMisfit, after, PAGE);
        page.pins().forEach(pin -> enqueue(pin.cid()));
        after = page.lastSeen();
        isScanning = after != null;
        scannedAt = System.nanoTime();
    }

    private synchronized List<Cid> next(int most) {
        List<Cid> next = queued.stream().limit(most).toList();
        next.forEach(queued::remove);
        return next;
    }

    /** Never fails; queues the pin again if its change was not made. */
    private CompletableFuture<Boolean> correct(Pin pin, Members members) {
        CompletableFuture<List<PeerId>> to = pin.allocations().size() > pin.options().replicationMax()
                ? allocations.trim(pin, pin.cid()).thenApply(Pin::allocations).toCompletableFuture()
                : CompletableFuture.completedFuture(completed(pin, members));
        return to.thenCompose(peers -> peers.equals(pin.allocations()) ? CompletableFuture.completedFuture(true)
                : change.apply(new Reallocation(pin.cid(), pin.allocations(), peers, Map.of()))).handle((done, e) -> {
                    if (e != null || !done) {
                        enqueue(pin.cid());
                    }
                    return e == null && done;
                });
    }

    private List<PeerId> completed(Pin pin, Members members) {
        List<PeerId> to = Stream.concat(pin.allocations().stream(), allocations.additional(pin, members).stream()).toList();
        lacksPeers |= to.size() < pin.options().replicationMin();
        return to;
    }
}
