package io.holdfast.fuzz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Assertions for targets. They run for every input, so they avoid the cost of an assertion library. */
final class Checks {
    private Checks() {}

    static void require(boolean holds, String property) {
        if (!holds) {
            throw new AssertionError("expected that " + property);
        }
    }

    static void requireEqual(@Nullable Object found, @Nullable Object expected) {
        if (!Objects.deepEquals(found, expected)) {
            throw new AssertionError("found " + found + ", expected " + expected);
        }
    }

    /** Returns the parser's result; empty if it returns null or throws the documented exception. Any other exception is a finding. */
    static <T> Optional<T> unlessRefused(Class<? extends Exception> documented, Callable<@Nullable T> parser) {
        try {
            return Optional.ofNullable(parser.call());
        } catch (Exception e) {
            Throwable cause = e instanceof CompletionException ? e.getCause() : e;
            if (!documented.isInstance(cause) || cause.getMessage() == null || cause.getMessage().isBlank()) {
                throw new AssertionError("expected a " + documented.getSimpleName() + " with a message", cause);
            }
            return Optional.empty();
        }
    }

    /** Parses the input whole, byte by byte and in random pieces. Returns the result; empty if the parser refuses all three. */
    static <T> Optional<T> requireSameForAnySplit(byte[] input, Function<List<byte[]>, T> parser) {
        Optional<T> whole = unlessRefused(IllegalArgumentException.class, () -> parser.apply(List.of(input)));
        for (int longest : new int[] {1, 100}) {
            requireEqual(unlessRefused(IllegalArgumentException.class, () -> parser.apply(split(input, longest))), whole);
        }
        return whole;
    }

    /** The same input always gives the same pieces, so a finding can be repeated. */
    static List<byte[]> split(byte[] input, int longest) {
        Random random = new Random(Arrays.hashCode(input));
        List<byte[]> pieces = new ArrayList<>();
        for (int from = 0; from < input.length;) {
            int to = Math.min(input.length, from + 1 + random.nextInt(longest));
            pieces.add(Arrays.copyOfRange(input, from, to));
            from = to;
        }
        return pieces;
    }
}
