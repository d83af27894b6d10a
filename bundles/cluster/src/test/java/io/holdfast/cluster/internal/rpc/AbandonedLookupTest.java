package io.holdfast.cluster.internal.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cluster.internal.listing.CatFeed;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.rpc.RpcEndpoint.UnaryHandler;
import io.holdfast.spi.rpc.RpcMethods;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The daemon stops looking for a block when nobody waits for it any more. */
class AbandonedLookupTest {
    private static final Cid CID = Cid.ofRaw(new byte[] {1});

    private final CompletableFuture<ByteBuffer> lookup = new CompletableFuture<>();
    private final IpfsConnector searching = (IpfsConnector) Proxy.newProxyInstance(IpfsConnector.class.getClassLoader(),
            new Class<?>[] {IpfsConnector.class}, (proxy, method, args) -> method.getName().equals("getBlock") ? lookup
                    : CompletableFuture.failedFuture(new ClusterException.NotFound("not stored")));
    private final Part<IpfsConnector> ipfs = new TestParts().with(IpfsConnector.class, searching).part(IpfsConnector.class);

    @Test
    @SuppressWarnings("unchecked")
    void endsWhenThePeerThatAskedHasLeft() {
        UnaryHandler<Cid, byte[]> handler = (UnaryHandler<Cid, byte[]>) new IpfsHandlers(ipfs).all().stream()
                .filter(h -> h.method() == RpcMethods.IPFS_BLOCK_GET).findFirst().orElseThrow();
        CompletionStage<byte[]> answer = handler.answer().apply(TestNode.PEER, CID);
        assertThat(lookup).isNotDone();
        answer.toCompletableFuture().cancel(true);
        assertThat(lookup).isCancelled();
    }

    @Test
    void endsWhenTheReaderOfAFileHasLeft() {
        AtomicInteger misses = new AtomicInteger();
        CatFeed file = new CatFeed(ipfs, CompletableFuture.completedFuture(CID), misses::incrementAndGet);
        CompletionStage<List<ByteBuffer>> first = file.next(1);
        assertThat(lookup).isNotDone();
        assertThat(misses).hasValue(1);
        file.close();
        assertThat(lookup).isCancelled();
        assertThat(first.toCompletableFuture()).isCompletedExceptionally();
    }
}
