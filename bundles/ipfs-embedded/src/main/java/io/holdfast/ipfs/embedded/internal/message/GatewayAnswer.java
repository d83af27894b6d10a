package io.holdfast.ipfs.embedded.internal.message;

import io.holdfast.ipfs.embedded.internal.archive.ByteStream;
import io.holdfast.model.ClusterException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Answers one request. Its headers are sent with the first bytes, so an error before them can still be told. */
@NullMarked
public final class GatewayAnswer {
    public static final String IMMUTABLE = "public, max-age=29030400, immutable";

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final DownloadMemory memory;
    private final boolean head;
    private final Map<String, String> headers = new LinkedHashMap<>();

    public GatewayAnswer(HttpServletRequest request, HttpServletResponse response, DownloadMemory memory) {
        this.memory = memory;
        this.request = request;
        this.response = response;
        this.head = request.getMethod().equals("HEAD");
    }

    /** What a stage failed with. */
    public static Throwable cause(Throwable e) {
        return e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    }

    public boolean isCommitted() {
        return response.isCommitted();
    }

    public GatewayAnswer header(String name, @Nullable String value) {
        if (value != null) {
            headers.put(name, value);
        }
        return this;
    }

    /** What the client gets is not to be taken for anything else than its type says. */
    public GatewayAnswer strictType(String type) {
        return header("Content-Type", type).header("X-Content-Type-Options", "nosniff");
    }

    /** Names the version of the content; gives whether the client has it already. */
    public boolean isKnown(String etag, String cacheControl) {
        header("Etag", etag).header("Cache-Control", cacheControl);
        String known = request.getHeader("If-None-Match");
        for (String tag : known == null ? new String[0] : known.split(",")) {
            if (tag.trim().equals("*") || strong(tag.trim()).equals(strong(etag))) {
                return true;
            }
        }
        return false;
    }

    /** Says when the content was modified, if that is known; gives whether the client has it as it is since then. */
    public boolean isUnmodified(@Nullable Instant modified) {
        if (modified == null) {
            return false;
        }
        header("Last-Modified", DATE.format(modified));
        String since = request.getHeader("If-Modified-Since");
        if (since == null || request.getHeader("If-None-Match") != null) {
            return false;
        }
        try {
            return modified.getEpochSecond() <= DateTimeFormatter.RFC_1123_DATE_TIME.parse(since, Instant::from).getEpochSecond();
        } catch (DateTimeException e) {
            // RFC 9110 wants a malformed date ignored
            return false;
        }
    }

    private static String strong(String etag) {
        return etag.startsWith("W/") ? etag.substring(2) : etag;
    }

    public CompletionStage<Void> error(int status, String message) {
        headers.clear();
        return text(status, message);
    }

    /** 503. */
    public CompletionStage<Void> unavailable(String message, Duration retryAfter) {
        headers.clear();
        header("Retry-After", Long.toString(Math.max(1, retryAfter.toSeconds())));
        return text(503, message);
    }

    private CompletionStage<Void> text(int status, String message) {
        strictType("text/plain; charset=utf-8");
        byte[] text = (message + "\n").getBytes(StandardCharsets.UTF_8);
        return begin(status, text.length, ByteBuffer.wrap(text), ByteStream.of());
    }

    public CompletionStage<Void> redirect(String location) {
        headers.clear();
        header("Location", location);
        return empty(301);
    }

    /** An answer without content. */
    public CompletionStage<Void> empty(int status) {
        return begin(status, status == 304 ? -1 : 0, null, ByteStream.of());
    }

    /** Sends content of unknown length. */
    public CompletionStage<Void> stream(ByteStream content) {
        return send(200, -1, content);
    }

    /** The part that the client asks for, or null for all. */
    public @Nullable ByteRange range(long size) {
        String condition = request.getHeader("If-Range");
        header("Accept-Ranges", "bytes");
        return condition == null || condition.equals(headers.get("Etag")) ? ByteRange.parse(request.getHeader("Range"), size) : null;
    }

    /**
     * Sends content, or a part of it.
     *
     * @param range   null for all
     * @param content gives the bytes of a part
     */
    public CompletionStage<Void> send(@Nullable ByteRange range, long size, Function<ByteRange, ByteStream> content) {
        if (range == null) {
            return send(200, size, content.apply(new ByteRange(0, size)));
        }
        if (range.length() == 0) {
            headers.clear();
            header("Content-Range", "bytes */" + size);
            return text(416, "the range asked for lies beyond the " + size + " bytes of the content");
        }
        header("Content-Range", "bytes " + range + "/" + size);
        return send(206, range.length(), content.apply(range));
    }

    private CompletionStage<Void> send(int status, long length, ByteStream content) {
        if (head) {
            return begin(status, length, null, content);
        }
        ByteStream charged;
        try {
            charged = memory.charged(content, length);
        } catch (ClusterException.NotReady busy) {
            return CompletableFuture.failedFuture(busy);
        }
        return charged.next().thenCompose(first -> begin(status, length, first, charged));
    }

    private CompletionStage<Void> begin(int status, long length, @Nullable ByteBuffer first, ByteStream content) {
        response.setStatus(status);
        headers.forEach(response::setHeader);
        if (length >= 0) {
            response.setContentLengthLong(length);
        }
        try {
            if (head && length < 0 && status == 200) {
                // at the end of the answer, the length would be taken for 0
                return write(BodyWriter.headers(response));
            }
            return head || first == null ? CompletableFuture.completedFuture(null)
                    : write(new BodyWriter(response.getOutputStream(), first, content));
        } catch (IOException | IllegalStateException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<Void> write(BodyWriter writer) throws IOException {
        response.getOutputStream().setWriteListener(writer);
        return writer.done();
    }
}
