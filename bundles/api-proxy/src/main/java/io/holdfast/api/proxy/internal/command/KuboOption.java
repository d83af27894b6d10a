package io.holdfast.api.proxy.internal.command;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Quote;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * An option of a kubo command. Source: go-ipfs-cmds 0.16, option.go.
 *
 * @param shortName empty if it has none
 * @param isRefused tests a normalized value
 * @param expected  what the error says about a refused value
 */
@NullMarked
record KuboOption(String name, String shortName, Type type, Predicate<String> isRefused, String expected) {
    enum Type {
        FLAG, NUMBER, TEXT
    }

    static KuboOption flag(String name) {
        return of(name, Type.FLAG);
    }

    static KuboOption number(String name) {
        return of(name, Type.NUMBER);
    }

    static KuboOption text(String name) {
        return of(name, Type.TEXT);
    }

    private static KuboOption of(String name, Type type) {
        return new KuboOption(name, "", type, value -> false, "");
    }

    KuboOption or(String alias) {
        return new KuboOption(name, alias, type, isRefused, expected);
    }

    KuboOption refusing(Predicate<String> values, String instead) {
        return new KuboOption(name, shortName, type, values, instead);
    }

    /** A flag that the cluster supports with this value only. */
    KuboOption only(boolean value, String reason) {
        return refusing(given -> Boolean.parseBoolean(given) != value, value + ": " + reason);
    }

    boolean hasName(String given) {
        return name.equals(given) || !shortName.isEmpty() && shortName.equals(given);
    }

    /** Returns a flag as {@code true} or {@code false}, and a number in decimal. */
    String normalize(String value) {
        return switch (type) {
            case FLAG -> normalizeFlag(value);
            case NUMBER -> normalizeNumber(value);
            case TEXT -> value;
        };
    }

    private String normalizeFlag(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "", "1", "t", "true" -> "true";
            case "0", "f", "false" -> "false";
            default -> throw invalid(value, "true or false");
        };
    }

    private String normalizeNumber(String value) {
        try {
            return Long.decode(value).toString();
        } catch (NumberFormatException e) {
            throw invalid(value, "an integer");
        }
    }

    void requireSupported(String normalized) {
        if (isRefused.test(normalized)) {
            throw invalid(normalized, expected);
        }
    }

    ClusterException invalid(String value, String instead) {
        boolean isPlain = value.equals("true") || value.equals("false");
        return new ClusterException.Invalid(name + ": found " + (isPlain ? value : Quote.of(value)) + ", expected " + instead);
    }
}
