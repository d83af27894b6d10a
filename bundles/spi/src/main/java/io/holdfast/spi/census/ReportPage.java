package io.holdfast.spi.census;

import io.holdfast.model.Cid;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One page of a search, ordered by CID.
 *
 * @param next the {@link CopyQuery#after} of the next page; null on the last page
 */
@NullMarked
public record ReportPage(List<PinReport> pins, @Nullable Cid next) {}
