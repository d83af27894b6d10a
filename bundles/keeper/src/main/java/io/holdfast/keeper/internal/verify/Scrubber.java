package io.holdfast.keeper.internal.verify;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.holdfast.keeper.internal.KeeperConfig;
import io.holdfast.keeper.internal.loop.KeeperContext;
import io.holdfast.keeper.internal.loop.KeeperLoop;
import io.holdfast.keeper.internal.loop.KeeperPeer;
import io.holdfast.keeper.internal.loop.Throttle;
import io.holdfast.keeper.internal.store.LastVerification;
import io.holdfast.keeper.internal.store.ScrubPass;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinType;
import io.holdfast.spi.ipfs.Verification;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies all copies of this peer, in passes over the pinset that survive a restart. It also finds copies that the peer should have
 * released. For the keeper's loop only.
 */
@NullMarked
public final class Scrubber {

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final int PAGE = 256;
    private static final int CALLS = 4;
    /** A node that has just started has more urgent work than a new pass. */
    private static final long START_DELAY = Duration.ofMinutes(10).toMillis();
    private static final long RETRY_MILLIS = 10_000;

    private final KeeperContext context;
    private final KeeperLoop loop;
    private final CopyVerifier verifier;
    private final Consumer<Cid> surplus;
    private final Supplier<KeeperConfig> config;
    private final Throttle calls;
    private final ScrubPace pace;
    private final long started;
    private volatile @Nullable ScrubPass pass;
    private boolean isReading;
    private long notBefore;

    /** @param surplus takes a CID that the daemon pins although it is allocated elsewhere */
    public Scrubber(KeeperContext context, CopyVerifier verifier, Consumer<Cid> surplus, Supplier<KeeperConfig> config) {
        this.context = context;
        this.loop = context.loop();
        this.verifier = verifier;
        this.surplus = surplus;
        this.config = config;
        this.calls = new Throttle(loop, CALLS);
        this.pace = new ScrubPace(loop, () -> isOnDemand() ? 0 : config.get().scrubRate());
        this.started = loop.now();
        this.pass = context.store().scrub();
    }

    private boolean isOnDemand() {
        ScrubPass current = pass;
        return current != null && current.isRunning() && current.isOnDemand();
    }

    /** The current or the last pass; null before the first. Any thread. */
    public @Nullable ScrubPass pass() {
        return pass;
    }

    /** Begins a pass at full speed, in place of a background pass. */
    public void start() {
        if (!isOnDemand()) {
            save(ScrubPass.begin(loop.now(), true));
            notBefore = 0;
            tick();
        }
    }

    /** Call this every second. */
    public void tick() {
        long interval = config.get().scrubInterval().toMillis();
        long now = loop.now();
        ScrubPass last = pass;
        if (interval > 0 && now >= started + Math.min(START_DELAY, interval)
                && (last == null || (!last.isRunning() && now >= last.begun() + interval))) {
            save(ScrubPass.begin(now, false));
        }
        ScrubPass current = pass;
        if (current != null && current.isRunning() && !isReading && now >= notBefore && (interval > 0 || current.isOnDemand())) {
            readPage(current);
        }
    }

    private void readPage(ScrubPass begun) {
        List<Pin> page = context.peer().pins(begun.after(), PAGE);
        if (page.isEmpty()) {
            save(begun.end(loop.now()));
            if (begun.visited() > 0) {
                LOG.info("the scrub has visited {} pins and read {} bytes; it found {} damaged copies", begun.visited(), begun.bytes(),
                        begun.damaged());
            }
            return;
        }
        isReading = true;
        loop.when(calls.forEach(page, pin -> visit(pin, begun)), failure -> {
            isReading = false;
            if (failure == null) {
                update(begun, current -> current.passed(page.get(page.size() - 1).cid(), page.size()));
            } else {
                LOG.debug("the scrub pauses: {}", failure.getMessage());
                notBefore = loop.now() + RETRY_MILLIS;
            }
            tick();
        });
    }

    /** Fails if the page must be read again. */
    private CompletionStage<Void> visit(Pin pin, ScrubPass begun) {
        Cid cid = pin.cid();
        LastVerification last = context.store().verified().get(cid);
        if (pin.type() == PinType.META || !isCurrent(begun) || (last != null && last.at() >= begun.begun())) {
            return completedFuture(null);
        }
        if (!context.peer().isAllocated(pin)) {
            return pace.afterBlock(0).thenCompose(paced -> context.peer().daemon(daemon -> KeeperPeer.holds(daemon, cid)))
                    .thenComposeAsync(isHeld -> isHeld ? visitSurplus(pin, begun) : completedFuture(null), loop);
        }
        return verify(pin, begun);
    }

    private CompletionStage<Void> visitSurplus(Pin pin, ScrubPass begun) {
        if (context.store().kept().get(pin.cid()) == null) {
            surplus.accept(pin.cid());
        }
        return verify(pin, begun);
    }

    /** One copy that cannot be verified must not keep the scrub from the others. */
    private CompletionStage<Void> verify(Pin pin, ScrubPass begun) {
        return verifier.verify(pin, pace).handleAsync((result, e) -> {
            if (e == null) {
                update(begun, current -> current.counted(result.bytes(), result.result() == Verification.Result.DAMAGED));
            } else if (ClusterException.of(e) instanceof ClusterException.NotReady away) {
                throw away;
            } else {
                LOG.warn("the scrub could not verify {}: {}", pin.cid(), ClusterException.of(e).getMessage());
            }
            return null;
        }, loop);
    }

    private boolean isCurrent(ScrubPass begun) {
        ScrubPass current = pass;
        return current != null && current.begun() == begun.begun() && current.isOnDemand() == begun.isOnDemand();
    }

    private void update(ScrubPass begun, UnaryOperator<ScrubPass> change) {
        ScrubPass current = pass;
        if (current != null && isCurrent(begun)) {
            save(change.apply(current));
        }
    }

    private void save(ScrubPass next) {
        pass = next;
        loop.attempt(() -> context.store().setScrub(next));
    }
}
