package io.holdfast.web.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.model.Cid;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** A file of the web console, read from the bundle and compressed once. */
final class WebFile {
    private static final Pattern NAME = Pattern.compile("(?:/[\\w-]+)+(?:\\.\\w+)*\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private final String type;
    private final byte[] plain;
    private final byte[] compressed;
    private final String etag;

    private WebFile(String type, byte[] plain) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(plain);
        }
        this.type = type;
        this.plain = plain;
        this.compressed = bytes.toByteArray();
        this.etag = "W/\"" + Cid.ofRaw(plain) + "\"";
    }

    /** The file at a path such as {@code /ui/app.js}; null if there is none. */
    static @Nullable WebFile read(String path) {
        Matcher name = NAME.matcher(path);
        try (InputStream in = name.matches() ? WebFile.class.getResourceAsStream(path) : null) {
            return in == null ? null : new WebFile(TYPES.get(name.group(1)) + ";charset=utf-8", in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void send(Exchange x) {
        x.response.setHeader("ETag", etag);
        // The browser asks each time, so an updated bundle shows at the next load.
        x.response.setHeader("Cache-Control", "no-cache");
        x.response.addHeader("Vary", "Accept-Encoding");
        if (etag.equals(x.request.getHeader("If-None-Match"))) {
            x.bare(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        x.response.setContentType(type);
        boolean takesGzip = String.valueOf(x.request.getHeader("Accept-Encoding")).contains("gzip");
        if (takesGzip) {
            x.response.setHeader("Content-Encoding", "gzip");
        }
        x.body(takesGzip ? compressed : plain);
    }
}
