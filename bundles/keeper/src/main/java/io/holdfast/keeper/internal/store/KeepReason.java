package io.holdfast.keeper.internal.store;

import org.jspecify.annotations.NullMarked;

/** Why a peer keeps a copy. The store holds the ordinal, so new reasons go at the end. */
@NullMarked
public enum KeepReason {
    /** The keeper has not looked at the copy since something changed. */
    UNDECIDED,
    /** An add has pinned the copy, and this peer does not know the outcome of its commit yet. */
    ADD,
    /** This peer's pinset may be old or wrong. */
    PINSET,
    /** The pin is allocated to other peers, and too few of them have confirmed their copies. */
    PROOF,
    /** Another pin has replaced this one, and lacks its copies. */
    REPLACED,
    /** This peer is leaving, and too few other members have confirmed their copies. */
    LEAVING,
    /** The pin is in the trash, and its retention time has not ended. */
    RETENTION,
    /** The copy may go, but the daemon did not unpin it. */
    UNPIN_FAILED;

    /** Whether a copy that is kept for this reason may be the last copy of content that is still needed. */
    public boolean preventsLeaving() {
        return this != RETENTION && this != UNPIN_FAILED;
    }
}
