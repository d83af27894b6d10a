package io.holdfast.ipfs.embedded.internal.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.BlockSource;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientLookupsTest {
    @Test
    void aClientThatLeavesEndsRunningAndLaterLookups() {
        CompletableFuture<Void> left = new CompletableFuture<>();
        HttpServletRequest request = (HttpServletRequest) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {HttpServletRequest.class}, (proxy, method, args) -> left);
        List<CompletableFuture<ByteBuffer>> atDaemon = new ArrayList<>();
        BlockSource blocks = ClientLookups.of(request, () -> true, cid -> {
            atDaemon.add(0, new CompletableFuture<>());
            return atDaemon.get(0);
        });
        var first = blocks.get(Cid.ofRaw(new byte[] {1}));
        assertThat(first).isNotDone();
        left.complete(null);
        assertThat(first).isCompletedExceptionally();
        blocks.get(Cid.ofRaw(new byte[] {2}));
        assertThat(atDaemon).hasSize(2).allMatch(CompletableFuture::isCancelled);
    }
}
