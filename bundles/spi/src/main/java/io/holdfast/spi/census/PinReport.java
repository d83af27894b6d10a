package io.holdfast.spi.census;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A pin's copies, with its names, size and last verification.
 *
 * @param names      the name of the pin and those of its pinning-service requests. A shard without a copy has the name of its root
 * @param size       in bytes; -1 if it is unknown
 * @param verifiedAt the latest verification of a whole copy; for a sharded root the earliest of its shards. Null if there was none: the
 *                   size is then only what the content declares, or what a copy had before it was damaged
 */
@NullMarked
public record PinReport(PinCopies copies, List<String> names, long size, @Nullable Instant verifiedAt) {}
