package io.holdfast.cluster.internal.census;

import io.holdfast.model.ClusterException;
import io.holdfast.spi.stream.Feed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a feed element by element. Blocks, and ends with an exception if its thread is interrupted. For one thread. */
@NullMarked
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

    /** Passes the elements that pass this test, and returns the next one; null at the end. */
    @Nullable
    T skipWhile(Predicate<T> test) {
        T head = peek();
        while (head != null && test.test(head)) {
            skip();
            head = peek();
        }
        return head;
    }

    static void checkInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw stopped();
        }
    }

    private static ClusterException stopped() {
        return new ClusterException.NotReady("the count of copies was stopped", Duration.ofSeconds(1));
    }

    static <T> T await(CompletionStage<T> stage) {
        checkInterrupted();
        try {
            return stage.toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw stopped();
        } catch (ExecutionException e) {
            throw ClusterException.of(e.getCause());
        }
    }

    @Override
    public void close() {
        feed.close();
    }
}
