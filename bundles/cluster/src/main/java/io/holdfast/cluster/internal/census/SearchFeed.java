package io.holdfast.cluster.internal.census;

import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.stream.Feed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads a blocking search as a feed. It holds a thread only while it reads a batch. */
@NullMarked
final class SearchFeed<T> implements Feed<T> {
    private final PinSearch search;
    private final Function<List<PinCopies>, List<T>> mapper;
    private final Executor threads;

    /** @param mapper may block */
    SearchFeed(PinSearch search, Function<List<PinCopies>, List<T>> mapper, Executor threads) {
        this.search = search;
        this.mapper = mapper;
        this.threads = threads;
    }

    @Override
    public CompletionStage<List<T>> next(int max) {
        return CompletableFuture.completedFuture(Math.min(max, PinReporter.MAX_PINS))
                .thenApplyAsync(size -> mapper.apply(search.next(size, Long.MAX_VALUE)), threads);
    }

    @Override
    public void close() {
        search.close();
    }
}
