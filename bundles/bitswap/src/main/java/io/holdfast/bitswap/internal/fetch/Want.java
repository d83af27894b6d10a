package io.holdfast.bitswap.internal.fetch;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One block that is looked for, for all that wait for it. On the event loop. */
final class Want {
    /** Somebody who wants the block, under a CID of its own with the same hash. */
    record Waiter(FetchSession session, Cid cid, CompletableFuture<Void> result) {}

    /** As others are asked for it. */
    final Cid cid;
    final List<Waiter> waiters = new ArrayList<>(1);
    /** Who has not been asked yet. */
    final Set<PeerId> untried;
    /** Who was asked and has not answered. */
    final Set<PeerId> silent = new LinkedHashSet<>();
    /** Who was asked, took too long, and is asked again after the others, in this order. */
    final List<PeerId> slow = new ArrayList<>(0);
    /** Who is to answer; null = nobody is asked now. */
    @Nullable
    Provider asked;
    /** When it is given up, by the clock of {@link System#nanoTime}; 0 = not yet known. */
    long end;

    Want(Waiter first, List<PeerId> members) {
        cid = first.cid;
        waiters.add(first);
        untried = new LinkedHashSet<>(members);
    }

    Multihash hash() {
        return cid.multihash();
    }

    /** The session by which the next member is chosen. */
    FetchSession session() {
        return waiters.get(0).session;
    }
}
