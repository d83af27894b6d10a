package io.holdfast.tracker.engine.operation;

import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.state.State;
import io.holdfast.spi.stream.HeapSize;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * The pin of an operation. A tracker holds many operations, so it leaves the name, metadata and origins of a large pin in the State.
 *
 * @param isWhole     false if the pin lacks those options
 * @param originsHash of the origins of the whole pin
 */
@NullMarked
record HeldPin(Pin pin, boolean isWhole, int originsHash) {
    private static final long LARGE_PIN = 8 << 10;

    static HeldPin of(Pin pin) {
        PinOptions all = pin.options();
        int originsHash = Objects.hashCode(all.origins());
        if (HeapSize.of(pin) < LARGE_PIN) {
            return new HeldPin(pin, true, originsHash);
        }
        PinOptions few = PinOptions.DEFAULT.withReplication(all.replicationMin(), all.replicationMax()).withMode(all.mode())
                .withPinUpdate(all.pinUpdate());
        return new HeldPin(pin.withOptions(few), false, originsHash);
    }

    boolean isSameWork(HeldPin other) {
        return pin.maxDepth() == other.pin.maxDepth() && originsHash == other.originsHash
                && Objects.equals(pin.options().pinUpdate(), other.pin.options().pinUpdate());
    }

    /** Reads the missing options. Gives the pin without them if the State fails or no longer has it. */
    CompletionStage<Pin> restore(Part<State> state) {
        return state.call(s -> CompletableFuture.completedFuture(s.get(pin.cid())))
                .handle((stored, e) -> e == null && stored.isPresent() ? pin.withOptions(stored.get().options()) : pin);
    }
}
