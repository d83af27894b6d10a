package io.holdfast.simulation.world;

import io.holdfast.model.Cid;

/** Hears of the moments at which content can be lost. */
public interface Observer {

    /** A daemon has pinned something. */
    void pinned();

    /** An unpin that a peer sent at this time is about to take effect. */
    void unpinning(Machine machine, Cid cid, long sentAt);

    /** A daemon has deleted blocks. */
    void collected();

    /** The machine is no longer a member, and its blocks are gone. */
    void removed(Machine machine);
}
