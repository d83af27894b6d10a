package io.holdfast.http.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.api.Api;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.parts.TestParts;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Source: CVE-2026-2332. */
class SmugglingTest {
    private static final String HEAD = " HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";

    @Test
    void aLineBreakInAQuotedChunkExtensionEndsTheConnection() throws Exception {
        List<String> complete = new CopyOnWriteArrayList<>();
        TestParts parts = new TestParts();
        parts.part(Api.class, "rest").set((request, response) -> {
            try {
                request.getInputStream().readAllBytes();
                complete.add(request.getRequestURI());
            } catch (IOException | RuntimeException e) {
                response.setStatus(400);
            }
            return CompletableFuture.completedFuture(null);
        });
        try (TestFront front = new TestFront(parts, "rest"); RawHttp http = RawHttp.to(front.address())) {
            assertThat(http.send("POST /valid" + HEAD + "1;a=\"b\"\r\nX\r\n0\r\n\r\n").answer().status()).isEqualTo(200);
            http.send("POST /broken" + HEAD + "1;a=\"\r\nX\r\n0\r\n\r\nGET /smuggled HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(http.answer().status()).isEqualTo(400);
            assertThat(http.read()).isEqualTo(-1);
        }
        assertThat(complete).containsExactly("/valid");
    }
}
