package io.holdfast.ipfs.http.internal.supply;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.ipfs.PinProgress;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Helps pins that are stuck: gives the daemon the blocks that it lacks and that other members of the cluster have, such as members with an
 * embedded node, to which no daemon can connect. Pins that make progress are left alone.
 *
 * <p>Which blocks are missing is found out by a walk. kubo's own list of wanted blocks does not tell: it leaves out those that all its
 * neighbours have said no to.
 */
@NullMarked
public final class BlockSupply {
    private static final Logger LOG = LoggerFactory.getLogger(BlockSupply.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Pins that are helped at a time. */
    private static final int MOST = 4;

    private final DaemonStore daemon;
    private final Clock clock;
    private final ScheduledExecutorService timer;
    private final Set<RunningPin> pins = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean watching = new AtomicBoolean();
    private volatile @Nullable BlockExchange exchange;
    // on the timer's thread only
    private final Map<RunningPin, CompletableFuture<Void>> walks = new HashMap<>();

    /** @param timer of one thread */
    public BlockSupply(DaemonStore daemon, Clock clock, ScheduledExecutorService timer) {
        this.daemon = daemon;
        this.clock = clock;
        this.timer = timer;
    }

    /** The blocks come from here. */
    public void from(BlockExchange added) {
        exchange = added;
    }

    /** Not from here any more; the next one may have come before. */
    public void notFrom(BlockExchange removed) {
        if (exchange == removed) {
            exchange = null;
        }
    }

    /** The present source of blocks. */
    public Optional<BlockExchange> exchange() {
        return Optional.ofNullable(exchange);
    }

    /**
     * The daemon begins to pin this. The caller tells of its progress and its end.
     *
     * @param progress is told the number of blocks that the daemon has pinned and that were looked at to help it
     */
    public RunningPin began(Pin pin, LongConsumer progress) {
        RunningPin running = new RunningPin(pin, clock, progress);
        pins.add(running);
        if (watching.compareAndSet(false, true)) {
            lookLater();
        }
        return running;
    }

    /** It is pinned, has failed or was given up. */
    public void ended(RunningPin pin) {
        pins.remove(pin);
    }

    /** How far each pin is that the daemon works on. */
    public List<PinProgress> underWay() {
        return pins.stream().map(RunningPin::progress).toList();
    }

    private void lookLater() {
        try {
            timer.schedule(this::look, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("stopped: no pin is helped any more");
        }
    }

    private void look() {
        walks.forEach((pin, walk) -> {
            if (!pins.contains(pin)) {
                walk.cancel(false);
            }
        });
        BlockExchange members = exchange;
        if (members != null) {
            pins.stream().filter(pin -> pin.isStuck() && !walks.containsKey(pin)).limit(MOST - walks.size()).toList()
                    .forEach(pin -> help(pin, members));
        }
        if (pins.isEmpty()) {
            watching.set(false);
            // a pin that has just begun may have found this still watching
            if (pins.isEmpty() || !watching.compareAndSet(false, true)) {
                return;
            }
        }
        lookLater();
    }

    private void help(RunningPin pin, BlockExchange members) {
        CompletableFuture<Void> walk = new SupplyJob(daemon, members, pin, timer).begin();
        walks.put(pin, walk);
        walk.whenCompleteAsync((done, e) -> {
            walks.remove(pin);
            if (e == null) {
                pin.whole().complete(null);
            } else if (ClusterException.of(e) instanceof ClusterException.NoSpace full) {
                pin.whole().completeExceptionally(full);
            } else {
                LOG.debug("{} cannot be completed from other members now: {}", pin.pin().cid(), e.toString());
                pin.pause();
            }
        }, timer);
    }
}
