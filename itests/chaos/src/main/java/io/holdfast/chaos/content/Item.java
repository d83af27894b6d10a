package io.holdfast.chaos.content;

import io.holdfast.itest.content.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/**
 * One file, and all that the clients were told about it.
 *
 * <p>A change in doubt may take effect at any later time. The item then has two possible states, and gets no other change until the next
 * audit has seen which one is true. Only the holder of {@link #lock} changes an item, or the audit while the clients pause.
 */
final class Item {
    /** See docs/durability.md. */
    private static final Duration PROOF_LIFETIME = Duration.ofSeconds(31);

    final String name;
    final Sample sample;
    final boolean isSharded;
    final ReentrantLock lock = new ReentrantLock();
    /** The IDs of its requests, by their names. */
    final Map<String, String> requestIds = new ConcurrentHashMap<>();
    /** The pin that a restore brings back; null if the last change was not the unpin of a plain REST pin. */
    volatile PinChoice trashed;
    private final List<String> history = new CopyOnWriteArrayList<>();
    private volatile List<Claims> possible = List.of(Claims.NONE);
    private volatile Instant changed = Instant.now();
    private volatile Instant restsUntil = Instant.MIN;
    /** True while the cluster must keep this item, because it was replaced by one that has not arrived. */
    private volatile AtomicBoolean heldBy = new AtomicBoolean();
    /** The hold that ends when this item may arrive or go. */
    private volatile AtomicBoolean holding = new AtomicBoolean();

    Item(String name, Sample sample, boolean isSharded) {
        this.name = name;
        this.sample = sample;
        this.isSharded = isSharded;
    }

    String cid() {
        return sample.cid();
    }

    boolean isInDoubt() {
        return possible.size() > 1;
    }

    /** The present claims. If they are in doubt, those before the last change. */
    Claims claims() {
        return possible().get(0);
    }

    List<Claims> possible() {
        return possible.stream().map(claims -> claims.at(Instant.now())).toList();
    }

    /** The part of the content that must be readable now, whichever state is true. */
    Depth promised() {
        return isHeld() ? Depth.ALL : possible().stream().map(Claims::promised).reduce(Depth.ALL, Depth::atMost);
    }

    boolean isHeld() {
        return heldBy.get();
    }

    boolean isQuietFor(Duration time) {
        return changed.plus(time).isBefore(Instant.now());
    }

    /** Records damage to one of its blocks. */
    void damaged(String how) {
        restsUntil = Instant.now().plus(PROOF_LIFETIME);
        note("DAMAGE: " + how);
    }

    /** Whether a damaged copy may still count as verified. The cluster does not promise to keep the good copy through a change. */
    boolean rests() {
        return Instant.now().isBefore(restsUntil);
    }

    /** Call this before a change is sent. Any change of either item may end the hold of a replacement. */
    void endHolds() {
        heldBy.set(false);
        holding.set(false);
    }

    /** Takes this item's hold on its predecessor away, so that a replacement can pass it on. */
    AtomicBoolean takeHold() {
        AtomicBoolean hold = holding;
        holding = new AtomicBoolean();
        return hold;
    }

    /** Makes the hold last until this item changes. */
    void inherit(AtomicBoolean hold) {
        holding = hold;
    }

    /** Records that this item must stay until its successor changes. */
    void holdFor(Item successor) {
        heldBy = new AtomicBoolean(true);
        successor.inherit(heldBy);
        note("is held for " + successor.name);
    }

    /** Records the outcome of a change. */
    void record(String change, Outcome outcome, UnaryOperator<Claims> effect) {
        Claims before = claims();
        possible = switch (outcome.kind()) {
            case ACKNOWLEDGED -> List.of(effect.apply(before));
            case REFUSED -> List.of(before);
            // the change may take effect after an expiry, and an add in doubt promises no content
            case IN_DOUBT -> List.of(before, effect.apply(before).promising(before.at(Instant.now().plus(PinChoice.SOON)).promised()));
        };
        changed = Instant.now();
        note(change + ": " + outcome);
    }

    /** Records what an audit has established. */
    void settle(Claims claims) {
        if (!possible().equals(List.of(claims))) {
            note("audit: " + claims);
        }
        possible = List.of(claims);
    }

    void note(String event) {
        history.add(Instant.now() + " " + event);
    }

    /** The blocks, the state and the history, in several lines. */
    String describe() {
        return "%s%n  blocks %s%n  promised %s, possible %s%n  %s".formatted(this, sample.blocks(), promised(), possible(),
                String.join("\n  ", history));
    }

    @Override
    public String toString() {
        return name + " " + cid();
    }
}
