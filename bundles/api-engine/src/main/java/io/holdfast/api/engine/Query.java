package io.holdfast.api.engine;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The parameters of a request; of several values of one name the first counts, as in Go. */
public final class Query {
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, List<String>> all = new LinkedHashMap<>();

    private Query() {}

    /** @throws ClusterException.Invalid for bad escapes and bytes that are not UTF-8 */
    public static Query parse(String raw) {
        Query query = new Query();
        if (raw != null) {
            for (int at = 0; at < raw.length();) {
                int end = raw.indexOf('&', at);
                end = end < 0 ? raw.length() : end;
                query.put(raw.substring(at, end));
                at = end + 1;
            }
        }
        return query;
    }

    private void put(String pair) {
        if (pair.isEmpty()) {
            return;
        }
        int eq = pair.indexOf('=');
        try {
            String name = Texts.unescape(eq < 0 ? pair : pair.substring(0, eq), true);
            String value = eq < 0 ? "" : Texts.unescape(pair.substring(eq + 1), true);
            values.putIfAbsent(name, value);
            all.computeIfAbsent(name, n -> new ArrayList<>()).add(value);
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid("error parsing the query: " + e.getMessage());
        }
    }

    /** The value, {@code ""} when absent. */
    public String get(String name) {
        return values.getOrDefault(name, "");
    }

    public Map<String, String> all() {
        return values;
    }

    /** All values of this name, in their order. */
    public List<String> every(String name) {
        return all.getOrDefault(name, List.of());
    }

    /** Whether this parameter is exactly {@code true}. */
    public boolean isTrue(String name) {
        return get(name).equals("true");
    }

    /** An integer; 0 when absent or empty. */
    public int integer(String name) {
        String text = get(name);
        if (text.isEmpty()) {
            return 0;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw invalid(name);
        }
    }

    /** A boolean as Go's ParseBool reads it; the default when absent or empty. */
    public boolean bool(String name, boolean absent) {
        return switch (get(name)) {
            case "" -> absent;
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            case "0", "f", "F", "FALSE", "false", "False" -> false;
            default -> throw invalid(name);
        };
    }

    /** A parameter as {@code parse} reads it; null if it is absent or empty. */
    public <T> @Nullable T value(String name, String expected, Function<String, T> parse) {
        String text = get(name);
        try {
            return text.isEmpty() ? null : parse.apply(text);
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid("parameter " + name + ": expected " + expected + ": " + e.getMessage());
        }
    }

    /** Reads a CID of a request, with IPFS Cluster's message for a wrong one. */
    public static Cid cid(String text) {
        try {
            return Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid("error decoding Cid: " + e.getMessage());
        }
    }

    private static ClusterException invalid(String name) {
        return new ClusterException.Invalid("parameter " + name + " invalid");
    }
}
