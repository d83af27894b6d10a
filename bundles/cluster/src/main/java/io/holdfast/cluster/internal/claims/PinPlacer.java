package io.holdfast.cluster.internal.claims;

import io.holdfast.model.Pin;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Chooses the peers for pins that return or change without a client's request. */
@NullMarked
public interface PinPlacer {
    /** A pin from the trash, checked and without marks. It returns to its former peers where that is possible. */
    CompletionStage<Pin> restored(Pin pin);

    /** The pin with allocations that fit its factors and its place rule. */
    CompletionStage<Pin> refitted(Pin pin);
}
