package io.holdfast.ipfs.http.internal;

import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One {@code add?nocopy=true} of a file whose bytes come while it runs. Kubo does not compare them with the file. One caller at a time. */
@NullMarked
final class FilestoreAdd {
    private static final String ADD = "add?nocopy=true&pin=false&raw-leaves=true&cid-version=1&progress=false&fast-provide-root=false"
            + "&fast-provide-dag=false";

    /** Begins an add with more query parameters, each after an ampersand. */
    interface Factory {
        FilestoreAdd begin(String options, String location);
    }

    /** Random, because content that contains the boundary could name another path. */
    private final String boundary = UUID.randomUUID().toString();
    private final GrowingBody body = new GrowingBody();
    private final Set<CompletableFuture<@Nullable Void>> pending = ConcurrentHashMap.newKeySet();
    private final Executor executor;
    private final CompletableFuture<?> answer;

    FilestoreAdd(HttpIpfsConnector kubo, String options, String location, Executor executor, Duration limit) {
        this.executor = executor;
        text("--" + boundary + "\r\nContent-Disposition: form-data; name=\"file\"; filename=\"file\"\r\n"
                + "Content-Type: application/octet-stream\r\nAbspath-Encoded: " + URLEncoder.encode(location, StandardCharsets.UTF_8)
                + "\r\n\r\n");
        String type = "multipart/form-data; boundary=" + boundary;
        this.answer = kubo.call(new Call.Request(ADD + options, type, List.of(), body, CallKind.LONG, true, limit), lines -> lines);
        failPendingAtEnd();
    }

    /** Completes when the bytes may change. */
    CompletableFuture<@Nullable Void> write(ByteBuffer data) {
        CompletableFuture<@Nullable Void> sent = new CompletableFuture<>();
        pending.add(sent);
        body.add(List.of(data.duplicate()), () -> {
            pending.remove(sent);
            executor.execute(() -> sent.complete(null));
        });
        if (answer.isDone()) {
            failPendingAtEnd();
        }
        return sent;
    }

    /** Completes when kubo has made all references. */
    CompletableFuture<?> end() {
        text("\r\n--" + boundary + "--\r\n");
        body.end();
        return answer;
    }

    private void text(String text) {
        body.add(List.of(StandardCharsets.US_ASCII.encode(text)), () -> {});
    }

    private void failPendingAtEnd() {
        answer.whenComplete((lines, e) -> pending.forEach(
                sent -> sent.completeExceptionally(e != null ? e : KuboErrors.notUnderstood(ADD, "it came before the end of the file"))));
    }
}
