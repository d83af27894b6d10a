package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.BlockSource;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Where a gateway reads blocks. A block that is not to be had fails with {@code ClusterException.NotFound}. */
@NullMarked
public interface GatewayContent extends BlockSource {
    /** As {@link #get}, but only what is held here: no other node is asked. */
    CompletionStage<ByteBuffer> getLocal(Cid cid);

    /** Hears that a block of a request for this root is missing here, or damaged. Must not block. */
    void missed(Cid root);
}
