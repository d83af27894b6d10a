package io.holdfast.chaos.content;

import io.holdfast.itest.content.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** The items of a run. Thread-safe. */
final class Items {
    /** Few, so that each item gets many changes. */
    private static final int MAX_CLAIMED = 20;
    private static final int LEAF_SIZE = 16_384;

    private final List<Item> all = new CopyOnWriteArrayList<>();
    private final AtomicInteger names = new AtomicInteger();

    List<Item> all() {
        return List.copyOf(all);
    }

    boolean isFull() {
        return all.stream().filter(item -> !item.isInDoubt() && item.claims().isClaimed()).count() >= MAX_CLAIMED;
    }

    /** Returns a new item, locked. */
    Item create(Random random, boolean isSharded) {
        return add(Sample.random(random, isSharded ? 5 : 2 + random.nextInt(3), LEAF_SIZE), isSharded);
    }

    /** Returns a new item that shares a block with this one, locked. */
    Item successor(Item item, Random random) {
        Item next = add(item.sample.nextVersion(random), false);
        next.note("shares its first leaf with " + item.name);
        return next;
    }

    private Item add(Sample sample, boolean isSharded) {
        Item item = new Item(name("item"), sample, isSharded);
        item.lock.lock();
        all.add(item);
        return item;
    }

    /** Returns a name that no item or request has had. */
    String name(String kind) {
        return kind + names.incrementAndGet();
    }

    /** Locks and returns a random item that is not in doubt and fits. */
    Optional<Item> lockAny(Random random, Predicate<Item> fits) {
        List<Item> order = new ArrayList<>(all);
        Collections.shuffle(order, random);
        for (Item item : order) {
            if (item.lock.tryLock()) {
                if (!item.isInDoubt() && fits.test(item)) {
                    return Optional.of(item);
                }
                item.lock.unlock();
            }
        }
        return Optional.empty();
    }

    /** Forgets the items that nobody claims, except those whose blocks are not gone yet. */
    void dropUnclaimed(List<Item> stillStored) {
        all.removeIf(item -> !item.claims().isClaimed() && !stillStored.contains(item));
    }
}
