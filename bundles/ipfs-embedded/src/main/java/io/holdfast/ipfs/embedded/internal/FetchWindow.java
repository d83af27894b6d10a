package io.holdfast.ipfs.embedded.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockReceiver;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.unixfs.DagWalker.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Fetches the blocks that one pin lacks from other members, a limited number at a time. For one thread at a time. */
@NullMarked
final class FetchWindow implements AutoCloseable {
    /** Blocks that may always be asked for at a time; kubo asks for as many. */
    private static final int LEAST = 32;
    /** The same, when they are so small that a distant member would have nothing to do most of the time. */
    private static final int MOST = 512;
    /** What is asked for beyond {@link #LEAST} may have so many bytes, by the size of those that have come. */
    private static final long WINDOW = 8 << 20;

    private final Supplier<@Nullable BlockExchange> exchange;
    private final BlockReceiver store;
    private final Collection<PeerId> holders;
    private final Runnable wakeUp;
    private final BiConsumer<Cid, Throwable> failed;
    private final Map<Multihash, List<Step>> awaited = new HashMap<>();
    private final Queue<Arrival> arrived = new ConcurrentLinkedQueue<>();
    private final LongAdder bytes = new LongAdder();
    private int steps;
    private long blocks;
    private volatile @Nullable BlockSession session;
    private volatile boolean isClosed;

    private record Arrival(Multihash hash, boolean isStored) {}

    /**
     * @param exchange gives null while there is none
     * @param holders  the members to ask first
     * @param wakeUp   runs on any thread when a fetch has ended
     * @param failed   first gets the reason, if the fetch has failed
     */
    FetchWindow(Supplier<@Nullable BlockExchange> exchange, BlockReceiver store, Collection<PeerId> holders,
            Runnable wakeUp, BiConsumer<Cid, Throwable> failed) {
        this.exchange = exchange;
        this.store = store;
        this.holders = holders;
        this.wakeUp = wakeUp;
        this.failed = failed;
    }

    /** Whether no more may be asked for now. */
    boolean isFull() {
        return steps >= MOST || steps >= LEAST && steps * bytes.sum() >= WINDOW * blocks;
    }

    /** Whether nothing is awaited. */
    boolean isIdle() {
        return steps == 0;
    }

    /** Gets the block of this step. */
    void fetch(Step step) {
        if (!BlockRules.canFetch(step.cid())) {
            throw new ClusterException.NotFound("members are asked only for CIDs of at most " + BlockRules.MAX_CID + " bytes");
        }
        BlockSession members = open();
        steps++;
        Multihash hash = step.cid().multihash();
        List<Step> same = awaited.computeIfAbsent(hash, h -> new ArrayList<>(1));
        same.add(step);
        if (same.size() == 1) {
            members.fetch(step.cid()).whenComplete((stored, e) -> {
                // the pin must know of a failure before it can find the window idle
                if (e != null) {
                    failed.accept(step.cid(), e);
                }
                arrived.add(new Arrival(hash, e == null));
                wakeUp.run();
            });
        }
    }

    private BlockSession open() {
        BlockSession open = session;
        if (open == null) {
            BlockExchange from = exchange.get();
            if (from == null) {
                throw new ClusterException.NotFound("there is no network to get it from");
            }
            open = from.open(holders, (cid, block) -> {
                bytes.add(block.remaining());
                return store.receive(cid, block);
            });
            session = open;
            if (isClosed) {
                open.close();
            }
        }
        return open;
    }

    /** The bytes that have come; any thread. */
    long bytes() {
        return bytes.sum();
    }

    /** Returns the steps that waited for a fetched block; empty if no block has arrived. */
    List<Step> poll() {
        for (Arrival next = arrived.poll(); next != null; next = arrived.poll()) {
            List<Step> came = Objects.requireNonNull(awaited.remove(next.hash()));
            steps -= came.size();
            if (next.isStored()) {
                blocks++;
                return came;
            }
        }
        return List.of();
    }

    /** Stops what is under way; any thread. */
    @Override
    public void close() {
        isClosed = true;
        BlockSession open = session;
        if (open != null) {
            open.close();
        }
    }
}
