package io.holdfast.consensus.raft.internal.snapshot;

/** What raft says about its log, and lets happen to it, for snapshots. Thread-safe; blocks for the log's disk. */
public interface SnapshotLog {
    /** The last entry that is committed and applied. */
    long commitIndex();

    /**
     * Notes a snapshot and removes entries that it makes unnecessary.
     *
     * @param durable a position below which the State will not be found, whatever happens
     * @param keep    entries from this one on stay, even if they are not needed
     * @return whether it could: not before something is committed, nor when it is stopped
     */
    boolean compact(long durable, long keep);

    /**
     * What goes with a State at this position; null when the log cannot say: another State is to be taken.
     */
    SnapshotRecord describe(long position);

    /**
     * Goes on from a State that another peer had at some time, and that has been staged here: log and State change together, or neither
     * does.
     *
     * @return false when it is not needed any more, and nothing was done
     */
    boolean install(SnapshotRecord snapshot);

    /** Why this peer's State may be wrong, and must not go to other peers; null = it is not suspended. */
    String suspension();

    /**
     * As {@link #install} for a suspended peer, whose log may have all entries of the snapshot already.
     *
     * @return false if it cannot be done now, and nothing was done
     */
    boolean replace(SnapshotRecord snapshot);
}
