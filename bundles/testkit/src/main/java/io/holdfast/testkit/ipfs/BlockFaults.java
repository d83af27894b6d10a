package io.holdfast.testkit.ipfs;

import io.holdfast.model.Cid;
import org.jspecify.annotations.NullMarked;

/** Damages the storage of an IPFS daemon behind its back, as a bad disk does. */
@NullMarked
public interface BlockFaults {
    /** Changes the stored bytes of this block. */
    void alter(Cid cid);

    /** Makes the stored bytes of this block vanish. The pins stay. */
    void delete(Cid cid);

    /** Puts a good copy where the connector looks for missing blocks, for example on another member. */
    void offerElsewhere(Cid cid, byte[] data);
}
