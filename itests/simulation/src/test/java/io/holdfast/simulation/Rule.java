package io.holdfast.simulation;

/** A rule of content safety, which a test can leave out of the simulated peers. See docs/durability.md. */
public enum Rule {
    /** Rule A: a peer releases a copy only after others confirm theirs. Without it, the trackers' unpins reach the daemon at once. */
    PROOF,
    /** Rule B: an add pins its blocks before it commits. Without it, the keeper pretends to protect them. */
    PROTECTION,
    /** Rule C: a pin is the strongest of its claims. Without it, the consensus says that it does not support claims. */
    CLAIMS
}
