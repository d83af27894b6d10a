package io.holdfast.web.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.http.internal.FrontApiContract;
import io.holdfast.spi.api.Api;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebApiTest extends FrontApiContract {
    @Override
    protected Api open() throws IOException {
        return new WebApi(new TestParts(), TestNode.in(null));
    }

    @Override
    protected void close(Api api) {
        ((WebApi) api).stop();
    }

    @Override
    protected String good() {
        return "/ui/";
    }

    @Override
    protected String large() {
        return "/ui/style.css";
    }

    @Test
    void servesItsFilesAndNothingElse() throws IOException {
        TestParts parts = new TestParts();
        Api api = open();
        parts.part(Api.class, slot()).set(api);
        try (Front front = front(parts)) {
            String at = front.address();
            RawHttp.Answer page = RawHttp.ask(at, "GET", "/ui/");
            assertThat(page.header("Content-Security-Policy")).startsWith("default-src 'none'").doesNotContain("unsafe");
            assertThat(RawHttp.ask(at, "GET", "/ui/", "If-None-Match: " + page.header("ETag")).status()).isEqualTo(304);
            assertThat(RawHttp.ask(at, "GET", "/ui").header("Location")).isEqualTo("ui/");
            assertThat(RawHttp.ask(at, "POST", "/ui/").status()).isEqualTo(405);
            for (String path : List.of("/ui/none.js", "/ui/core", "/ui/../ui/app.js", "/ui" + "/a".repeat(1500) + ".js")) {
                assertThat(RawHttp.ask(at, "GET", path).status()).as(path).isEqualTo(404);
            }
        } finally {
            close(api);
        }
    }
}
