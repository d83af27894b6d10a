package io.holdfast.ipfs.http.internal;

import io.holdfast.ipfs.http.internal.supply.RunningPin;
import io.holdfast.model.Pin;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pin that {@link io.holdfast.ipfs.http.internal.supply.BlockSupply} may help. Kubo can wait for ever for a block that was stored just
 * when it began to look for it, so a second call follows when all blocks are there. Thread-safe.
 */
@NullMarked
final class SuppliedPin {
    private final Pin pin;
    private final RunningPin running;
    private final BiFunction<Pin, LongConsumer, CompletableFuture<Void>> calls;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    /** Set by the first call's end or by the second call's start, whichever comes first. That call decides the result. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    SuppliedPin(Pin pin, RunningPin running, BiFunction<Pin, LongConsumer, CompletableFuture<Void>> calls) {
        this.pin = pin;
        this.running = running;
        this.calls = calls;
    }

    /** Cancelling the returned future aborts both calls. */
    CompletableFuture<Void> begin() {
        call(pin, running::pinned).whenComplete((pinned, e) -> {
            if (isDecided.compareAndSet(false, true)) {
                finish(e);
            }
        });
        running.whole().whenComplete((whole, full) -> {
            if (full != null) {
                result.completeExceptionally(full);
            } else if (isDecided.compareAndSet(false, true)) {
                pinAgain();
            }
        });
        return result;
    }

    /** This call removes the pin of the first one if that has just ended. So the first one's success must not cancel it. */
    private void pinAgain() {
        // two updates at a time would leave two pins of the same content in kubo
        call(pin.withOptions(pin.options().withPinUpdate(null)), running::pinnedAgain).whenComplete((pinned, e) -> finish(e));
    }

    private CompletableFuture<Void> call(Pin version, LongConsumer progress) {
        CompletableFuture<Void> call = calls.apply(version, progress);
        result.whenComplete((pinned, e) -> call.cancel(false));
        return call;
    }

    private void finish(@Nullable Throwable e) {
        if (e == null) {
            result.complete(null);
        } else {
            result.completeExceptionally(e);
        }
    }
}
