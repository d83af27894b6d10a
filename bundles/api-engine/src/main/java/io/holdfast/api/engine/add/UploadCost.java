package io.holdfast.api.engine.add;

import io.holdfast.spi.cluster.AddParams;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Estimates the memory of an upload from the length of its body. */
@NullMarked
final class UploadCost {
    /** Input, lines of output, and the links of unfinished nodes. */
    private static final long BUFFERS = 192 << 10;
    /** The buffers of a short body: they start at this size, and grow with it. */
    private static final long FIRST_BUFFERS = 40 << 10;
    private static final long BUFFERS_PER_BYTE = 8;
    private static final long LARGEST_CAR_BLOCK = 4 << 20;
    private static final long LARGEST_CHUNK = 2 << 20;
    /** The largest chunk of rabin and buzhash without parameters. */
    private static final long CONTENT_DEFINED_CHUNK = 512 << 10;
    private static final Pattern FIXED_SIZE = Pattern.compile("size-(\\d{1,7})");

    private final long block;
    /** The bytes by which the block's buffer may grow for each byte of the body. */
    private final long growth;

    /** An upload holds one block. A chunker that looks for boundaries holds a copy too, and may take its whole buffer at once. */
    UploadCost(AddParams params) {
        Matcher fixed = FIXED_SIZE.matcher(params.chunker());
        if (params.format().equals("car")) {
            block = LARGEST_CAR_BLOCK;
            growth = 2;
        } else if (fixed.matches()) {
            block = Math.min(LARGEST_CHUNK, Long.parseLong(fixed.group(1)));
            growth = 2;
        } else if (params.chunker().contains("-")) {
            block = 2 * LARGEST_CHUNK;
            growth = block;
        } else {
            block = 2 * CONTENT_DEFINED_CHUNK;
            growth = BUFFERS_PER_BYTE;
        }
    }

    long of(long bodyBytes) {
        long bytes = Math.min(bodyBytes, LARGEST_CAR_BLOCK);
        return Math.min(BUFFERS, FIRST_BUFFERS + BUFFERS_PER_BYTE * bytes) + Math.min(block, growth * bytes);
    }
}
