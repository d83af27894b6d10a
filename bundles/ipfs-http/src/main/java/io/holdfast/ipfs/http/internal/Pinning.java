package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.spi.ipfs.IpfsCounts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Pinning and unpinning: the steps, and the texts by which kubo says that something is not pinned. */
final class Pinning {
    private static final int MAX_ORIGINS = 10;
    private static final String NOT_PINNED = "not pinned";
    private static final String NOT_PINNED_OR_INDIRECTLY = "not pinned or pinned indirectly";
    private static final String PINNED_RECURSIVELY = "already pinned recursively";

    private final KuboSettings settings;
    private final KuboRpc rpc;
    private final IpfsCounts counts;
    private final Workers workers;
    private final Function<Multiaddr, CompletableFuture<Void>> connector;

    Pinning(KuboSettings settings, KuboRpc rpc, IpfsCounts counts, Workers workers,
            Function<Multiaddr, CompletableFuture<Void>> connector) {
        this.settings = settings;
        this.rpc = rpc;
        this.counts = counts;
        this.workers = workers;
        this.connector = connector;
    }

    /** Whether this CID is pinned in this mode. */
    CompletableFuture<IpfsPinStatus> status(Operation<?> op, Cid cid, PinMode mode) {
        String path = "pin/ls?stream=true&arg=" + cid + "&type=" + mode.text();
        IpfsPinStatus[] found = {IpfsPinStatus.UNPINNED};
        CompletableFuture<Void> lines = rpc.lines(op, Call.Request.of(path, settings.requestTimeout()), (bytes, offset, length) -> {
            IpfsPin pin = Lines.pin(path, bytes, offset, length);
            if (pin.status().isPinned(mode.depth())) {
                found[0] = pin.status();
            }
        });
        return lines.handle((none, e) -> {
            if (e == null || KuboErrors.isRefused(e, NOT_PINNED)) {
                return found[0];
            }
            throw e instanceof CompletionException c ? c : new CompletionException(e);
        });
    }

    /** Unpins, whatever the depth. */
    CompletableFuture<Void> unpin(Operation<?> op, Cid cid) {
        if (settings.unpinDisable()) {
            return CompletableFuture.failedFuture(new ClusterException.Refused("ipfs unpinning is disallowed by configuration on this peer"));
        }
        return remove(op, cid, () -> counts.changed(-1));
    }

    private CompletableFuture<Void> remove(Operation<?> op, Cid cid, Runnable ifRemoved) {
        Call.Request request = Call.Request.slow("pin/rm?arg=" + cid, settings.unpinTimeout());
        return rpc.call(op, request, KuboAnswers::unpinned).thenRun(ifRemoved).exceptionallyCompose(
                e -> KuboErrors.isRefused(e, NOT_PINNED_OR_INDIRECTLY) ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(e));
    }

    /** Pins as the pin says. A direct pin replaces a recursive one, and the reverse. */
    CompletableFuture<Void> pin(Operation<?> op, Pin pin, LongConsumer progress) {
        CompletableFuture<Void> pinned = pinIfMissing(op, pin, progress);
        if (pin.maxDepth() != 0) {
            return pinned;
        }
        RootGuard guard = RootGuard.of(pin.cid());
        return pinned.exceptionallyCompose(e -> KuboErrors.isRefused(e, PINNED_RECURSIVELY) ? lower(op, pin, guard)
                : CompletableFuture.failedFuture(e))
                // an interrupted change of the mode may have left the guard
                .thenCompose(direct -> status(op, guard.cid(), PinMode.RECURSIVE))
                .thenCompose(s -> s == IpfsPinStatus.RECURSIVE ? remove(op, guard.cid(), () -> { })
                        : CompletableFuture.completedFuture(null));
    }

    /** Kubo has no call that makes a recursive pin direct. The guard protects the root between the two pins. */
    private CompletableFuture<Void> lower(Operation<?> op, Pin pin, RootGuard guard) {
        if (settings.unpinDisable()) {
            return CompletableFuture.failedFuture(new ClusterException.Refused(
                    pin.cid() + " stays pinned recursively: ipfs unpinning is disallowed by configuration on this peer"));
        }
        return rpc.call(op, Blocks.putPinned(guard.cid(), guard.block(), settings.requestTimeout()),
                body -> KuboAnswers.stored(guard.cid(), body))
                .thenCompose(guarded -> remove(op, pin.cid(), () -> { }))
                .thenCompose(removed -> add(op, pin, blocks -> { }));
    }

    /** The check comes first because kubo removes an existing pin when it begins to pin that CID again. */
    private CompletableFuture<Void> pinIfMissing(Operation<?> op, Pin pin, LongConsumer progress) {
        return status(op, pin.cid(), PinMode.ofDepth(pin.maxDepth())).thenCompose(status -> {
            if (status.isPinned(pin.maxDepth())) {
                return CompletableFuture.completedFuture(null);
            }
            connectOrigins(op, pin);
            Cid old = pin.options().pinUpdate();
            CompletableFuture<Void> pinned = old == null || pin.maxDepth() == 0 ? add(op, pin, progress)
                    : status(op, old, PinMode.RECURSIVE)
                            .thenCompose(s -> s == IpfsPinStatus.RECURSIVE
                                    ? new PinUpdate(rpc, workers, settings, progress).begin(op, old, pin.cid(), told -> add(op, pin, told))
                                    : add(op, pin, progress));
            return pinned.thenRun(() -> counts.changed(1));
        });
    }

    /** Helps the daemon to find the content; a failure is no reason not to try. */
    private void connectOrigins(Operation<?> op, Pin pin) {
        for (Multiaddr origin : origins(pin)) {
            CompletableFuture<Void> connecting = connector.apply(origin);
            op.whenComplete((done, e) -> connecting.cancel(false));
        }
    }

    /** The origins to which kubo connects. */
    static List<Multiaddr> origins(Pin pin) {
        List<Multiaddr> origins = pin.options().origins();
        return origins == null ? List.of() : origins.subList(0, Math.min(MAX_ORIGINS, origins.size()));
    }

    /** Pins a CID that kubo does not pin recursively yet. */
    CompletableFuture<Void> add(Operation<?> op, Pin pin, LongConsumer progress) {
        int depth = pin.maxDepth();
        String path = "pin/add?arg=" + pin.cid()
                + (depth == 0 ? "&recursive=false" : depth < 0 ? "&recursive=true" : "&max-depth=" + depth + "&recursive=true") + "&progress=true"
                + PinName.option(pin.options().name());
        Added added = new Added(path, progress);
        return rpc.lines(op, Call.Request.slow(path, null), added::line)
                .thenCompose(end -> added.confirmed ? CompletableFuture.completedFuture(null) : confirm(op, pin, path));
    }

    /** An end without the final line is not believed. */
    private CompletableFuture<Void> confirm(Operation<?> op, Pin pin, String path) {
        return status(op, pin.cid(), PinMode.ofDepth(pin.maxDepth())).thenAccept(status -> {
            if (!status.isPinned(pin.maxDepth())) {
                throw KuboErrors.inStream(path, 200, "the daemon ended the pin without pinning");
            }
        });
    }

    private final class Added {
        private final String path;
        private final LongConsumer progress;
        private long seen;
        private long told;
        private boolean confirmed;

        Added(String path, LongConsumer progress) {
            this.path = path;
            this.progress = progress;
        }

        void line(byte[] bytes, int offset, int length) throws IOException {
            Map<String, Object> line = Lines.object(path, bytes, offset, length);
            confirmed |= line.containsKey("Pins");
            long blocks = Json.number(line, "Progress");
            if (blocks > seen) {
                seen = blocks;
                workers.callbacks().execute(() -> tell(blocks));
            }
        }

        private synchronized void tell(long blocks) {
            if (blocks > told) {
                told = blocks;
                progress.accept(blocks);
            }
        }
    }
}
