package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.testkit.exchange.FakeExchange;
import io.holdfast.testkit.ipfs.BlockFaults;
import io.holdfast.testkit.ipfs.DagPb;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The blocks that the other members have. */
final class Members {
    private final Map<Cid, byte[]> blocks = new ConcurrentHashMap<>();

    void offer(Cid cid, byte[] data) {
        blocks.put(cid, data);
    }

    void offer(DagPb.Block... some) {
        Arrays.stream(some).forEach(block -> offer(block.cid(), block.data()));
    }

    /** Lets this connector ask the members. */
    HttpIpfsConnector serve(HttpIpfsConnector connector) {
        connector.addExchange(new FakeExchange(cid -> blocks.containsKey(cid)
                ? CompletableFuture.completedFuture(ByteBuffer.wrap(blocks.get(cid)))
                : CompletableFuture.failedFuture(new ClusterException.NotFound("no member has block " + cid))));
        return connector;
    }

    /** Faults for the contract, with these members as the other source. */
    BlockFaults faults(Consumer<Cid> alter, Consumer<Cid> delete) {
        return new BlockFaults() {
            @Override
            public void alter(Cid cid) {
                alter.accept(cid);
            }

            @Override
            public void delete(Cid cid) {
                delete.accept(cid);
            }

            @Override
            public void offerElsewhere(Cid cid, byte[] data) {
                offer(cid, data);
            }
        };
    }
}
