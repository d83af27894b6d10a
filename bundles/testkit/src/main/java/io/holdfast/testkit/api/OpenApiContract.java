package io.holdfast.testkit.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.testkit.api.RawHttp.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What an Api with an OpenAPI document owes its clients: the document has each route, and each route answers as it says. */
@NullMarked
public abstract class OpenApiContract {
    private final Set<String> asked = new TreeSet<>();
    private @Nullable OpenApiDocument document;

    /** Where the Api serves. Everybody may ask it until {@link #lock}. */
    protected abstract String address();

    /** Its routes, each as {@code GET /pins/{hash}}. */
    protected abstract List<String> routes();

    /** Asks each route, by {@link #ask}. */
    protected abstract void askAll() throws IOException;

    /** From now on the Api wants credentials. */
    protected abstract void lock();

    /** Where the Api serves its document. */
    protected String documentPath() {
        return "/openapi.json";
    }

    private OpenApiDocument document() throws IOException {
        OpenApiDocument known = document != null ? document : new OpenApiDocument(RawHttp.ask(address(), "GET", documentPath()).body());
        document = known;
        return known;
    }

    private Answer send(String method, String target, String body, String... headers) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        List<String> head = new ArrayList<>(List.of(method + " " + target + " HTTP/1.1", "Host: test", "Connection: close",
                "Accept: application/x-ndjson", "Content-Length: " + bytes.length));
        head.addAll(List.of(headers));
        try (RawHttp http = RawHttp.to(address())) {
            return http.send(String.join("\r\n", head) + "\r\n\r\n").send(bytes).answer();
        }
    }

    /** Makes a request, which must succeed as the document says. */
    protected final Answer ask(String method, String target, String body, String... headers) throws IOException {
        Answer answer = send(method, target, body, headers);
        assertThat(answer.status()).as("%s %s: %s", method, target, answer.body()).isBetween(200, 299);
        String operation = document().operation(method, target).orElseThrow();
        document().check(operation, answer);
        asked.add(operation);
        return answer;
    }

    /** Makes a request without a body. */
    protected final Answer ask(String method, String target) throws IOException {
        return ask(method, target, "");
    }

    @Test
    void theDocumentHasEachRoute() throws IOException {
        assertThat(document().operations()).containsExactlyInAnyOrderElementsOf(routes());
    }

    @Test
    void eachRouteAnswersAsTheDocumentSays() throws IOException {
        askAll();
        assertThat(asked).containsExactlyInAnyOrderElementsOf(routes());
    }

    @Test
    void credentialsAreNeededWhereTheDocumentSaysSo() throws IOException {
        OpenApiDocument document = document();
        lock();
        for (String operation : document.operations()) {
            String[] parts = operation.replaceAll("\\{[^}]+}", "x").split(" ");
            boolean isRefused = send(parts[0], parts[1], "").status() == 401;
            assertThat(isRefused).as(operation).isNotEqualTo(document.isOpen(operation));
        }
    }
}
