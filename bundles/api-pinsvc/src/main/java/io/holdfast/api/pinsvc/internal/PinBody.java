package io.holdfast.api.pinsvc.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Quote;
import io.holdfast.model.json.Json;
import io.holdfast.spi.request.PinRequest;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The pin that a client asks for. Source: ipfs/pinning-services-api-spec, Pin. Unknown keys are skipped. */
final class PinBody {
    static final int MOST_NAME = 255;
    private static final int MOST_ORIGINS = 20;
    private static final int MOST_META = 1000;

    private @Nullable Cid cid;
    private String name = "";
    private final Set<Multiaddr> origins = new LinkedHashSet<>();
    private final Map<String, String> meta = new TreeMap<>();

    private PinBody() {}

    /** @throws ClusterException.Invalid names what was found and what was expected */
    static PinRequest read(byte[] json, Instant now) {
        try {
            return Json.parse(json, from -> new PinBody().read(from, now));
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid(String.valueOf(e.getMessage()));
        }
    }

    private PinRequest read(JsonParser from, Instant now) throws IOException {
        expect(from.nextToken() == JsonToken.START_OBJECT, "the body", from, "an object with the key cid");
        while (from.nextToken() == JsonToken.FIELD_NAME) {
            String key = from.currentName();
            if (from.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            switch (key) {
                case "cid" -> cid = Cid.parse(text(from, key));
                case "name" -> name = name(text(from, key));
                case "origins" -> readOrigins(from);
                case "meta" -> meta.putAll(texts(from, key));
                default -> from.skipChildren();
            }
        }
        Cid wanted = cid;
        if (wanted == null) {
            throw new IllegalArgumentException("cid: found none, expected the CID to pin");
        }
        return PinRequest.create(wanted, name, keptOrigins(), meta, now);
    }

    /** Checks the length, in characters. */
    static String name(String text) {
        int length = text.codePointCount(0, text.length());
        if (length > MOST_NAME) {
            throw new IllegalArgumentException("name: found " + length + " characters, expected at most " + MOST_NAME);
        }
        return text;
    }

    private void readOrigins(JsonParser from) throws IOException {
        expect(from.currentToken() == JsonToken.START_ARRAY, "origins", from, "a list of multiaddresses");
        while (from.nextToken() != JsonToken.END_ARRAY) {
            origins.add(Multiaddr.parse(text(from, "origins")));
        }
    }

    /** Kubo sends all its addresses, which may be more than the specification allows. Local addresses are dropped first. */
    private List<Multiaddr> keptOrigins() {
        return origins.size() <= MOST_ORIGINS ? List.copyOf(origins)
                : origins.stream().sorted(Comparator.comparing(Multiaddr::isLocal)).limit(MOST_ORIGINS).toList();
    }

    /** An object of texts; the parser stands on its start. */
    static Map<String, String> texts(JsonParser from, String what) throws IOException {
        expect(from.currentToken() == JsonToken.START_OBJECT, what, from, "an object with texts");
        Map<String, String> texts = new TreeMap<>();
        while (from.nextToken() == JsonToken.FIELD_NAME) {
            String key = from.currentName();
            from.nextToken();
            texts.put(key, text(from, what + "." + key));
        }
        if (texts.size() > MOST_META) {
            throw new IllegalArgumentException(what + ": found " + texts.size() + " keys, expected at most " + MOST_META);
        }
        return texts;
    }

    private static String text(JsonParser from, String what) throws IOException {
        expect(from.currentToken() == JsonToken.VALUE_STRING, what, from, "a text");
        return from.getText();
    }

    private static void expect(boolean isSo, String what, JsonParser from, String expected) throws IOException {
        if (!isSo) {
            String found = from.currentToken() == null ? "nothing" : Quote.of(from.getText());
            throw new IllegalArgumentException(what + ": found " + found + ", expected " + expected);
        }
    }
}
