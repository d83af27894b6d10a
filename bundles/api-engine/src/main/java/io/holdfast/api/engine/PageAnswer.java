package io.holdfast.api.engine;

import io.holdfast.api.engine.StreamAnswer.Frame;
import io.holdfast.model.Cid;
import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Pin;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.spi.stream.HeapSize;
import io.holdfast.spi.stream.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A page of a listing: lines as ever, and where the next page begins. A short page is there as a whole before its first line goes out,
 * so a header can tell; a long one streams, and tells in the trailer. There is no next page where neither does.
 */
public final class PageAnswer<T> {
    public static final String NEXT = "X-Next-After";
    /** So many lines are about as much as a stream has under way. */
    private static final int SHORT = 1000;
    /** A short page ends early if its pins take this much heap. */
    private static final long MAX_BYTES = 4 << 20;

    private final Exchange exchange;
    private final Page<T> page;
    private final int limit;
    private final JsonLine<T> writer;
    private final Function<T, Cid> cid;
    private final List<T> lines = new ArrayList<>();
    private long bytes;

    public PageAnswer(Exchange exchange, Feed<T> feed, int limit, JsonLine<T> writer, Function<T, Cid> cid) {
        this.exchange = exchange;
        this.page = new Page<>(feed, limit);
        this.limit = limit;
        this.writer = writer;
        this.cid = cid;
    }

    public void start() {
        if (limit > SHORT) {
            new StreamAnswer<>(exchange, page, writer, Frame.NONE).endingWith(NEXT, this::next).start();
            return;
        }
        exchange.done.whenComplete((r, e) -> page.close());
        exchange.endWithClient();
        exchange.reserve(0);
        collect().whenComplete((next, e) -> {
            page.close();
            if (exchange.done.isDone()) {
                return;
            }
            if (e == null && !next.isEmpty()) {
                exchange.response.setHeader(NEXT, next);
            }
            exchange.lines(e == null ? Feeds.of(lines) : Feeds.failed(e), writer);
        });
    }

    /** Reads the page, and returns the CID after which the next one begins. */
    private CompletionStage<String> collect() {
        while (true) {
            CompletableFuture<String> next = page.next(SHORT + 1).thenApply(this::add).toCompletableFuture();
            if (!next.isDone() || next.isCompletedExceptionally() || next.join() != null) {
                return next.thenCompose(after -> after == null ? collect() : CompletableFuture.completedFuture(after));
            }
        }
    }

    /** Returns null until the page is complete. */
    private String add(List<T> batch) {
        if (batch.isEmpty()) {
            return next();
        }
        if (bytes > MAX_BYTES) {
            return cid.apply(lines.get(lines.size() - 1)).toString();
        }
        bytes += HeapSize.of(batch);
        exchange.reserve(bytes + bytes / 2);
        lines.addAll(batch);
        return null;
    }

    private String next() {
        T last = page.last();
        return last == null ? "" : cid.apply(last).toString();
    }

    /** The same of any page. */
    public static String next(Page<?> page) {
        return page.last() instanceof Pin pin ? pin.cid().toString() : page.last() instanceof GlobalPinInfo info ? info.cid().toString()
                : "";
    }
}
