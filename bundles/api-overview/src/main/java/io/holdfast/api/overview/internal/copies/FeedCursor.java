package io.holdfast.api.overview.internal.copies;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.stream.Feed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Reads a feed element by element. Blocks, and ends with an exception if its thread is interrupted. For one thread. */
final class FeedCursor<T> implements AutoCloseable {
    private static final int BATCH = 256;

    private final Feed<T> feed;
    private CompletionStage<List<T>> coming;
    private List<T> batch = List.of();
    private int index;

    /** Asks for the first batch at once, so that all members work at the same time. */
    FeedCursor(Feed<T> feed) {
        this.feed = feed;
        this.coming = feed.next(BATCH);
    }

    /** The current element; null at the end. */
    @Nullable
    T peek() {
        if (index == batch.size()) {
            batch = await(index == 0 ? coming : (coming = feed.next(BATCH)));
            index = 0;
        }
        return batch.isEmpty() ? null : batch.get(index);
    }

    /** Passes the element that {@link #peek} gave. */
    void skip() {
        index++;
    }

    static <T> T await(CompletionStage<T> stage) {
        try {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return stage.toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException.NotReady("the search was stopped", Duration.ofSeconds(1));
        } catch (ExecutionException e) {
            throw ClusterException.of(e.getCause());
        }
    }

    @Override
    public void close() {
        feed.close();
    }
}
