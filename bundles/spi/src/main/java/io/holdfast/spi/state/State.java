package io.holdfast.spi.state;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinFilter;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * The pinset as the consensus has applied it, ordered by the CIDs' bytes. Thread-safe; calls are short and block for the disk.
 * Pins come back as the store keeps them: whole seconds, no user allocations (the protobuf of IPFS Cluster).
 *
 * <p>All calls throw {@link io.holdfast.model.ClusterException.Internal} when the store fails. After a failed {@link #apply} every
 * later one fails too, until the part is opened again.
 */
@ConsumerType
public interface State {
    /** Which store this is: a random text made when it was created. Two States with the same id are the same data. */
    String storeId();

    /**
     * A text that stays the same while the pinset changes by one change after another, also if many of them come at once with
     * {@link #install}. It is another one after {@link #clear}, which begins a pinset anew. By default the {@link #storeId()}, for a State that
     * does not tell.
     */
    default String history() {
        return storeId();
    }

    /**
     * From the next change on this State has the {@link #history} of another one, whose pins it has been given. By default it keeps its own.
     */
    default void continueHistory(String of) {
        // a State that does not tell its history has none to continue
    }

    /** The position of the consensus that this pinset stands at; 0 when nothing was ever applied. */
    long position();

    /** The number of pins. */
    long count();

    /** The pin of this CID. */
    Optional<Pin> get(Cid cid);

    /** The pins of these CIDs, in their order: cheaper for some States than one by one. */
    default List<Optional<Pin>> get(List<Cid> cids) {
        return cids.stream().map(this::get).toList();
    }

    /**
     * Applies these changes and the position in one atomic write. One caller at a time.
     *
     * @param position the new position, not below the present one; an equal one is a repetition and is applied again, which is harmless
     * @param sync     whether it must be durable on return
     * @throws IllegalArgumentException when the position is below the present one
     * @throws io.holdfast.model.ClusterException.NotReady when an earlier change failed, so that nothing is done until the State is
     *     opened again
     * @throws io.holdfast.model.ClusterException.Internal when it fails now: whether it was done is unknown
     */
    void apply(List<PinChange> changes, long position, boolean sync);

    /**
     * The same, with changes of the {@link #records}. By default for a State that keeps none.
     *
     * @throws IllegalArgumentException also when there are changes of records and this State keeps none
     */
    default void apply(List<PinChange> changes, WriteBatch records, long position, boolean sync) {
        if (!records.isEmpty()) {
            throw new IllegalArgumentException("found " + records.changes().size() + " changes of records, expected none: this state keeps pins only");
        }
        apply(changes, position, sync);
    }

    /**
     * What the consensus keeps beside the pins, such as {@link io.holdfast.spi.request.PinRequests}: keys and values as they are now. Checkpoints
     * hold them, {@link #clear} removes them, {@link #install} replaces them. By default for a State that keeps none: empty.
     *
     * @return must be closed
     */
    default Optional<OrderedStore.Snapshot> records() {
        return Optional.empty();
    }

    /**
     * The pins whose CID is after this one, ascending, as they are now: later changes are not seen, and writers are not held up.
     *
     * @param after null = from the first
     */
    Pins list(Cid after);

    /**
     * A listing as {@link #list} that leaves out what an index tells to be of no use to this filter. Every pin that passes is in it, others
     * may be: the caller looks at each, which keeps every step of it short. By default all pins.
     */
    default Pins candidates(PinFilter filter, Cid after) {
        return list(after);
    }

    /**
     * The pins that expire, in the order of their times, at most so many. By default, without an index, every pin is looked at.
     *
     * @param after only what comes after this one in that order; null = from the first
     */
    default List<Expiry> expiring(Expiry after, int max) {
        return Expiries.scan(this, after, max);
    }

    /** The peers that pins are allocated to, by name. By default, without an index, every pin is looked at. */
    default Set<PeerId> allocated() {
        Set<PeerId> peers = new HashSet<>();
        try (Pins all = list(null)) {
            while (all.next()) {
                List<PeerId> some = all.pin().allocations();
                peers.addAll(some == null ? List.of() : some);
            }
        }
        return peers;
    }

    /** Forgets everything, the position included; the {@link #storeId()} stays. */
    void clear();

    /**
     * Makes durable what has been applied by now, while others go on applying.
     *
     * @return the position that is durable; there may be more
     */
    long sync();

    /**
     * The end of the change feed: the changes that {@link #apply} has made, in order. It holds the newest changes only. A State that was
     * cleared, replaced or filled from another one begins another feed.
     *
     * <p>A power cut may take back changes that are not synced, and their numbers are then used again. So a reader calls {@link #sync}
     * between this and storing the cursor.
     *
     * @return empty for a State without a feed, which is the default
     */
    default Optional<ChangeCursor> lastChange() {
        return Optional.empty();
    }

    /**
     * The changes after this cursor, about so many of them. Each is in the State by then, and so may later ones be.
     *
     * @return empty if they are not known: the cursor is of another feed, or the oldest of them were dropped
     */
    default Optional<ChangePage> changesAfter(ChangeCursor cursor, int max) {
        return Optional.empty();
    }

    /**
     * The digest of the pins at the present position. Quick: the State updates it with each change.
     *
     * @return empty if the State keeps none, which is the default, or does not know it before {@link #recomputeDigest} has run
     */
    default Optional<PinsetDigest> digest() {
        return Optional.empty();
    }

    /**
     * Computes the digest from the pins themselves, and corrects the one that the State keeps. Blocks until it has read all pins. Does
     * not hold up changes, and its memory does not depend on the number of pins.
     *
     * @return the new {@link #digest}; empty if the State keeps none, which is the default
     * @throws io.holdfast.model.ClusterException also if the pinset is cleared or replaced meanwhile; safe to repeat
     */
    default Optional<PinsetDigest> recomputeDigest() {
        return Optional.empty();
    }

    /** What reads and writes its checkpoints, such as {@code rocksdb/1}; {@link Checkpoint#PORTABLE} when it has none of its own. */
    String kind();

    /**
     * Writes this State, as it is now, into this folder, which is made. Whoever applies is not held up, and memory does not depend on
     * the number of pins. The folder is the caller's from then on.
     *
     * @param portable in the form that any State can become, instead of its own, which is much cheaper for some
     * @throws io.holdfast.model.ClusterException.Internal and the folder is gone again
     */
    Checkpoint checkpoint(Path folder, boolean portable);

    /**
     * Gets ready to become what a checkpoint holds, of its own kind or portable; takes as long as that takes, durable on return. Nothing
     * changes yet. What was staged before is forgotten.
     *
     * @param folder that {@link #checkpoint} has written, or a copy of it; its files may be gone afterwards, whatever the outcome
     * @throws IllegalArgumentException when it is of another kind, or does not hold what it says
     */
    void stage(Path folder);

    /** The position of what has been staged, also by an earlier owner of this store; empty when nothing is. */
    OptionalLong staged();

    /** Forgets what has been staged. */
    void discard();

    /**
     * Becomes what has been staged; the {@link #storeId()} stays. A crash leaves the old pinset or the new one, the position with it.
     * Takes a moment, in which others wait; listings that are open fail.
     *
     * @param commit run first, when nothing else can be in the way any more; when it throws, so does this, and nothing has changed
     * @throws IllegalStateException when nothing is staged, or what is staged is older than what is here
     */
    void install(Runnable commit);

    /**
     * When a pin expires, in whole seconds. In the order of the times, of equal ones in that of the CIDs' bytes.
     */
    record Expiry(Instant at, Cid cid) implements Comparable<Expiry> {
        @Override
        public int compareTo(Expiry other) {
            int order = at.compareTo(other.at);
            return order != 0 ? order : cid.compareTo(other.cid);
        }
    }

    /** An open listing; one thread at a time; must be closed. */
    @ConsumerType
    interface Pins extends AutoCloseable {
        /** Moves to the next pin; must be called before the first. */
        boolean next();

        /** The CID of the pin here, without decoding the pin. */
        Cid cid();

        /** The pin here. */
        Pin pin();

        @Override
        void close();
    }
}
