package io.holdfast.ipfs.embedded.internal.message;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The media type of a file: by its name, else by its first bytes. HTML and XML name their charset themselves, so it is not said here.
 * Source: the path gateway specification, "Content-Type"; the WHATWG MIME sniffing standard.
 */
@NullMarked
public final class ContentTypes {
    /** So many bytes tell the type. */
    public static final int SNIFFED = 3072;
    public static final String UNKNOWN = "application/octet-stream";

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final int CUT = 8;
    private static final Map<String, String> BY_EXTENSION = Map.ofEntries(
            Map.entry("html", "text/html"), Map.entry("htm", "text/html"), Map.entry("xhtml", "application/xhtml+xml"),
            Map.entry("css", "text/css; charset=utf-8"), Map.entry("js", "text/javascript; charset=utf-8"),
            Map.entry("mjs", "text/javascript; charset=utf-8"), Map.entry("json", "application/json"),
            Map.entry("map", "application/json"), Map.entry("webmanifest", "application/manifest+json"),
            Map.entry("txt", TEXT), Map.entry("md", "text/markdown; charset=utf-8"), Map.entry("csv", "text/csv; charset=utf-8"),
            Map.entry("xml", "text/xml"), Map.entry("svg", "image/svg+xml"), Map.entry("png", "image/png"),
            Map.entry("jpg", "image/jpeg"), Map.entry("jpeg", "image/jpeg"), Map.entry("gif", "image/gif"),
            Map.entry("webp", "image/webp"), Map.entry("avif", "image/avif"), Map.entry("ico", "image/x-icon"),
            Map.entry("pdf", "application/pdf"), Map.entry("wasm", "application/wasm"), Map.entry("zip", "application/zip"),
            Map.entry("gz", "application/gzip"), Map.entry("tar", "application/x-tar"), Map.entry("car", "application/vnd.ipld.car"),
            Map.entry("mp3", "audio/mpeg"), Map.entry("ogg", "audio/ogg"), Map.entry("wav", "audio/wav"),
            Map.entry("flac", "audio/flac"), Map.entry("mp4", "video/mp4"), Map.entry("webm", "video/webm"),
            Map.entry("woff", "font/woff"), Map.entry("woff2", "font/woff2"), Map.entry("ttf", "font/ttf"), Map.entry("otf", "font/otf"));

    /** How files begin; {@code ?} stands for any byte. */
    private static final String[][] BY_BEGINNING = {
            {"\u0089PNG\r\n\u001a\n", "image/png"}, {"\u00ff\u00d8\u00ff", "image/jpeg"}, {"GIF87a", "image/gif"}, {"GIF89a", "image/gif"},
            {"RIFF????WEBP", "image/webp"}, {"RIFF????WAVE", "audio/wav"}, {"????ftypavif", "image/avif"}, {"????ftypM4A", "audio/mp4"},
            {"????ftypqt", "video/quicktime"}, {"????ftyp", "video/mp4"}, {"\u001aE\u00df\u00a3", "video/webm"},
            {"OggS", "application/ogg"},
            {"fLaC", "audio/flac"}, {"ID3", "audio/mpeg"}, {"\u00ff\u00fb", "audio/mpeg"}, {"%PDF-", "application/pdf"},
            {"PK\3\4", "application/zip"},
            {"\u001f\u008b", "application/gzip"}, {"\0asm", "application/wasm"}, {"wOFF", "font/woff"}, {"wOF2", "font/woff2"},
            {"OTTO", "font/otf"}};

    private ContentTypes() {}

    /** Null when the name says nothing. */
    public static @Nullable String byName(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? null : BY_EXTENSION.get(name.substring(dot + 1).toLowerCase(Locale.ROOT));
    }

    /**
     * The type of a file without a telling name.
     *
     * @param beginning its first bytes, at least one
     * @param whole     whether these are all
     */
    public static String sniff(ByteBuffer beginning, boolean whole) {
        String bytes = StandardCharsets.ISO_8859_1.decode(beginning.slice(beginning.position(), Math.min(SNIFFED, beginning.remaining())))
                .toString();
        for (String[] type : BY_BEGINNING) {
            if (begins(bytes, type[0])) {
                return type[1];
            }
        }
        if (bytes.chars().anyMatch(b -> b < 0x20 && "\t\n\r\f\u001b".indexOf(b) < 0)) {
            return UNKNOWN;
        }
        String text = bytes.stripLeading().toLowerCase(Locale.ROOT);
        if (text.startsWith("<!doctype html") || text.startsWith("<html") || text.startsWith("<head") || text.startsWith("<body")) {
            return "text/html";
        }
        if (text.startsWith("<svg") || text.startsWith("<?xml")) {
            return text.contains("<svg") ? "image/svg+xml" : "text/xml";
        }
        if ((text.startsWith("{") || text.startsWith("[")) && isJson(bytes, whole && beginning.remaining() <= SNIFFED)) {
            return "application/json";
        }
        return isUtf8(bytes) ? TEXT : "text/plain";
    }

    private static boolean begins(String bytes, String pattern) {
        for (int i = 0; i < pattern.length(); i++) {
            if (i >= bytes.length() || pattern.charAt(i) != '?' && pattern.charAt(i) != bytes.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** The last character may be cut. */
    private static boolean isUtf8(String bytes) {
        CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
        return !utf8.decode(ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1)), CharBuffer.allocate(bytes.length()), false)
                .isError();
    }

    private static boolean isJson(String bytes, boolean whole) {
        // A shared factory would keep the keys of all documents.
        try (JsonParser parser = new JsonFactory().createParser(bytes)) {
            while (parser.nextToken() != null) {
                // only whether it can be read matters
            }
            return true;
        } catch (JsonProcessingException e) {
            // a value that is cut looks wrong at its end
            return !whole && e.getLocation().getCharOffset() >= bytes.length() - CUT;
        } catch (IOException e) {
            return false;
        }
    }
}
