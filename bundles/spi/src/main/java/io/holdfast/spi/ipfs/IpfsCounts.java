package io.holdfast.spi.ipfs;

import io.holdfast.model.IpfsPin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.metric.MetricSink;
import io.holdfast.spi.metric.MetricSource;
import io.holdfast.spi.stream.Feed;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** What a connector has its daemon do, in numbers, by IPFS Cluster's names. Each call is given back as it was, so that it can be cancelled. */
public final class IpfsCounts implements MetricSource {
    private final LongAdder pins = new LongAdder();
    private final LongAdder pinErrors = new LongAdder();
    private final LongAdder puts = new LongAdder();
    private final LongAdder putErrors = new LongAdder();
    private final LongAdder added = new LongAdder();
    private final LongAdder addedBytes = new LongAdder();
    /** Since the list below was complete. */
    private final LongAdder pinnedSince = new LongAdder();
    /** How many the last complete list had, less what had been counted by then. */
    private volatile long listed;
    private volatile boolean hasListed;

    /**
     * Counts this call of {@link IpfsConnector#pin}, but not what it pins: the connector tells that by {@link #changed}, since a call may
     * find the pin already there.
     */
    public CompletableFuture<Void> pinRequest(CompletableFuture<Void> call) {
        pins.increment();
        call.whenComplete((v, e) -> {
            if (e != null) {
                pinErrors.increment();
            }
        });
        return call;
    }

    /** The daemon has so many pins more than before; negative = less. */
    public void changed(long pins) {
        pinnedSince.add(pins);
    }

    /** Counts this call of {@link IpfsConnector#pin}, and one pin more if it succeeds. */
    public CompletableFuture<Void> pin(CompletableFuture<Void> call) {
        pins.increment();
        call.whenComplete((v, e) -> (e == null ? pinnedSince : pinErrors).increment());
        return call;
    }

    /** Counts one pin less if this call of {@link IpfsConnector#unpin} succeeds. */
    public CompletableFuture<Void> unpin(CompletableFuture<Void> call) {
        call.thenRun(pinnedSince::decrement);
        return call;
    }

    /** Counts this call of {@link IpfsConnector#putBlock}, of a block of so many bytes. */
    public CompletableFuture<Void> put(CompletableFuture<Void> call, int bytes) {
        puts.increment();
        call.whenComplete((v, e) -> {
            if (e == null) {
                added.increment();
                addedBytes.add(bytes);
            } else {
                putErrors.increment();
            }
        });
        return call;
    }

    /** Counts what this list has, when it is read to its end and is one of all. */
    public Feed<IpfsPin> list(Feed<IpfsPin> list, Set<PinMode> modes) {
        return modes.size() < PinMode.values().length ? list : new Feed<>() {
            private long sofar;

            @Override
            public CompletionStage<List<IpfsPin>> next(int max) {
                return list.next(max).thenApply(batch -> {
                    sofar += batch.size();
                    if (batch.isEmpty()) {
                        listed = sofar - pinnedSince.sum();
                        hasListed = true;
                    }
                    return batch;
                });
            }

            @Override
            public void close() {
                list.close();
            }
        };
    }

    @Override
    public void collect(MetricSink sink) {
        if (hasListed) {
            sink.gauge("ipfscluster_pins_ipfs_pins", "Current number of items pinned on IPFS", Math.max(0, listed + pinnedSince.sum()));
        }
        sink.counter("ipfscluster_pins_pin_add", "Total number of IPFS pin requests", pins.sum());
        sink.counter("ipfscluster_pins_pin_add_errors", "Total number of failed pin requests", pinErrors.sum());
        sink.counter("ipfscluster_blocks_put", "Total number of blocks/put requests", puts.sum());
        sink.counter("ipfscluster_blocks_put_errors", "Total number of block/put errors", putErrors.sum());
        sink.counter("ipfscluster_blocks_added", "Total number of blocks added", added.sum());
        sink.counter("ipfscluster_blocks_added_size", "Total size of blocks added in bytes", addedBytes.sum());
    }
}
