package io.holdfast.cluster.internal.add;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinType;
import io.holdfast.spi.cluster.AddParams;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Collects the roots of one upload and pins them when the upload is complete. One thread at a time. */
@NullMarked
public final class RootPins {
    private static final int MAX_ROOTS = 10_000;
    /** Pins that are submitted together. */
    private static final int BATCH = 32;

    private final AddParams params;
    private final FirstCopy firstCopy;
    private final PinAtEnd pin;
    private final Set<Cid> roots = new LinkedHashSet<>();

    RootPins(AddParams params, FirstCopy firstCopy, PinAtEnd pin) {
        this.firstCopy = firstCopy;
        this.params = params;
        this.pin = pin;
    }

    /**
     * Notes a top-level entry, if each is to be pinned.
     *
     * @throws IllegalArgumentException if there are too many
     */
    void add(Cid root) {
        if (!params.pinEach() || params.noPin() || params.onlyHash()) {
            return;
        }
        // the shards of an upload belong to one root
        int most = params.shard() ? 1 : MAX_ROOTS;
        if (roots.add(root) && roots.size() > most) {
            throw new IllegalArgumentException("too many top-level entries to pin: expected at most " + most + ", or wrap-with-directory");
        }
    }

    /**
     * Pins the noted roots, then the last one, as {@link PinAtEnd#pin} does. If a pin fails, the earlier ones stay.
     *
     * @param requireOpen throws if the add was given up
     */
    CompletionStage<List<PeerId>> pin(Cid last, BlockOutput blocks, Runnable requireOpen) {
        List<Cid> others = roots.stream().filter(root -> !root.equals(last)).toList();
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (int i = 0; i < others.size(); i += BATCH) {
            List<Cid> batch = others.subList(i, Math.min(others.size(), i + BATCH));
            done = done.thenCompose(v -> CompletableFuture.allOf(
                    batch.stream().map(root -> pinOne(root, blocks, requireOpen).toCompletableFuture()).toArray(CompletableFuture[]::new)));
        }
        return done.thenCompose(v -> pinOne(last, blocks, requireOpen));
    }

    private CompletionStage<List<PeerId>> pinOne(Cid root, BlockOutput blocks, Runnable requireOpen) {
        if (params.noPin() || params.onlyHash() || params.shard()) {
            return pin.pin(root, blocks.without());
        }
        return firstCopy.commit(FirstCopy.pin(root, PinType.DATA, -1), blocks.holders(), () -> {
            requireOpen.run();
            return pin.pin(root, blocks.without());
        });
    }
}
