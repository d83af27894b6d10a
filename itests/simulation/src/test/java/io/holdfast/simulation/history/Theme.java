package io.holdfast.simulation.history;

/** What a history concentrates on. The narrow themes try to make peers release their copies against each other. */
enum Theme {
    /** A random subset of all operations and faults. */
    MIXED,
    /** One content moves to and fro, or leaves and returns, while peers lag, restart and unpin late. */
    MOVES,
    /** Peers join, and leave in pairs, while others cannot fetch. */
    DEPARTURES
}
