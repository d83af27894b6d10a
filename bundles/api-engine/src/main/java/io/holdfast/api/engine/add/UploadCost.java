package io.holdfast.api.engine.add;

import io.holdfast.spi.cluster.AddParams;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Estimates the memory of an upload before its body is read. */
@NullMarked
final class UploadCost {
    /** Input, lines of output, and the links of unfinished nodes. */
    private static final long BUFFERS = 192 << 10;
    private static final long LARGEST_CAR_BLOCK = 4 << 20;
    private static final long LARGEST_CHUNK = 2 << 20;
    /** The largest chunk of rabin and buzhash without parameters. */
    private static final long CONTENT_DEFINED_CHUNK = 512 << 10;
    private static final Pattern FIXED_SIZE = Pattern.compile("size-(\\d{1,7})");

    private UploadCost() {}

    /** An upload holds one block. A chunker that looks for boundaries holds a copy too. */
    static long of(AddParams params) {
        if (params.format().equals("car")) {
            return BUFFERS + LARGEST_CAR_BLOCK;
        }
        Matcher fixed = FIXED_SIZE.matcher(params.chunker());
        if (fixed.matches()) {
            return BUFFERS + Math.min(LARGEST_CHUNK, Long.parseLong(fixed.group(1)));
        }
        return BUFFERS + 2 * (params.chunker().contains("-") ? LARGEST_CHUNK : CONTENT_DEFINED_CHUNK);
    }
}
