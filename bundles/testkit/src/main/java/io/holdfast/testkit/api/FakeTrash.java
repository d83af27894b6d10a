package io.holdfast.testkit.api;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.rpc.Outcome;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** A trash whose entries a test adds itself. */
@NullMarked
public final class FakeTrash implements TrashService {
    /** The entries, newest first. */
    public final List<RemovedPin> removed = new CopyOnWriteArrayList<>();
    private final Map<Cid, Pin> pins;

    FakeTrash(Map<Cid, Pin> pins) {
        this.pins = pins;
    }

    @Override
    public Feed<RemovedPin> list(Instant since) {
        return Feeds.of(removed.stream().filter(one -> !one.removedAt().isBefore(since)).toList());
    }

    @Override
    public CompletionStage<Pin> restore(Cid cid) {
        return removed.stream().filter(one -> one.pin().cid().equals(cid)).findFirst().map(one -> {
            removed.remove(one);
            pins.put(cid, one.pin());
            return CompletableFuture.completedFuture(one.pin());
        }).orElseGet(() -> CompletableFuture.failedFuture(new ClusterException.NotFound(cid + " is not in the trash")));
    }

    @Override
    public Feed<Restoration> restoreAll(Instant since) {
        return Feeds.compose(list(since),
                one -> restore(one.pin().cid()).thenApply(pin -> new Restoration(pin.cid(), Outcome.RESTORED, "")));
    }
}
