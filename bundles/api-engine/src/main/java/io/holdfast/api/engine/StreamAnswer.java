package io.holdfast.api.engine;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.model.ClusterException;
import io.holdfast.model.json.Json;
import io.holdfast.spi.api.Unfinished;
import io.holdfast.spi.stream.Feed;
import io.holdfast.spi.stream.HeapSize;
import io.holdfast.spi.stream.Page;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A listing as it goes out: while one batch is written and taken by the client the next is made ready, and no more. What goes wrong
 * before the first object is an error answer, what goes wrong later is told in the trailer.
 */
public final class StreamAnswer<T> {
    public static final String TRAILER = "X-Stream-Error";
    /** The first batch is small, so that the first line leaves at once. */
    private static final int FIRST = 16;
    /** From this batch on a listing may last, and is handed on when the Api is exchanged. */
    private static final int LONG = 3;
    private static final String FEED = "feed";
    private static final String ARRAY = "array";
    private static final int BATCH = 512;
    /** What a batch should come to: a client that stops reading holds that much. */
    private static final int BATCH_BYTES = 128 * 1024;
    /** The memory of a long listing. The listing reserves it before it sends the status, so a busy node can still answer 503. */
    private static final long LONG_LISTING_BYTES = 768 * 1024;

    private final Exchange exchange;
    private final Feed<T> feed;
    private final JsonLine<T> writer;
    private final Frame frame;
    private final boolean array;
    private AsyncOutput output;
    /** Some of it has been sent, perhaps by another Api. */
    private boolean begun;
    private int batches;
    private volatile boolean leaving;
    private int batch = FIRST;
    private int lastSize = 4096;
    private volatile String trailer = "";
    private String endName = "";
    private Supplier<String> end = () -> "";

    /** A JSON document around the lines; {@link #NONE} = each is one of its own. */
    public record Frame(String before, String between, String after) {
        public static final Frame NONE = new Frame("", "", "");
        public static final Frame ARRAY = new Frame("[", ",", "]");
    }

    public StreamAnswer(Exchange exchange, Feed<T> feed, JsonLine<T> writer, Frame frame) {
        this.frame = frame;
        this.exchange = exchange;
        this.feed = feed;
        this.writer = writer;
        this.array = !frame.equals(Frame.NONE);
    }

    /** Tells in another trailer what is known at the end; empty = it is left out. Not of an array. */
    public StreamAnswer<T> endingWith(String name, Supplier<String> value) {
        endName = name;
        end = value;
        return this;
    }

    /** Goes on with the listing that another Api has begun; false when this is none. */
    public static boolean resume(Exchange exchange, Map<String, Object> state) {
        return resume(exchange, state, JsonLine.ANY, state.get(ARRAY) == Boolean.TRUE ? Frame.ARRAY : Frame.NONE);
    }

    /** As {@link #resume(Exchange, Map)}, in this form. */
    @SuppressWarnings("unchecked")
    public static <T> boolean resume(Exchange exchange, Map<String, Object> state, JsonLine<T> writer, Frame frame) {
        if (!(state.get(FEED) instanceof Feed<?> feed)) {
            return false;
        }
        StreamAnswer<T> answer = new StreamAnswer<>(exchange, (Feed<T>) feed, writer, frame);
        if (feed instanceof Page<?> page) {
            answer.endingWith(PageAnswer.NEXT, () -> PageAnswer.next(page));
        }
        answer.begun = true;
        answer.batches = LONG - 1;
        answer.start();
        return true;
    }

    public void start() {
        exchange.done.whenComplete((r, e) -> {
            if (!(e instanceof Unfinished)) {
                feed.close();
            }
        });
        exchange.endWithClient();
        try {
            exchange.reserve(0);
        } catch (ClusterException.NotReady busy) {
            failed(busy);
            return;
        }
        if (begun) {
            exchange.trailers(this::trailers);
            pull(onward());
            return;
        }
        exchange.handlerHeaders();
        if (!array) {
            exchange.response.setHeader("Trailer", endName.isEmpty() ? TRAILER : TRAILER + ", " + endName);
        }
        pull(onward());
    }

    private CompletableFuture<List<T>> next() {
        return feed.next(batch).thenApply(this::reserve).toCompletableFuture();
    }

    private List<T> reserve(List<T> elements) {
        long bytes = HeapSize.of(elements);
        exchange.reserve(bytes, !begun && elements.size() >= FIRST ? Math.max(bytes, LONG_LISTING_BYTES) : bytes);
        return elements;
    }

    /** The next batch, while none is asked for; null = another Api gives the rest. */
    private CompletableFuture<List<T>> onward() {
        if (leaving) {
            exchange.handOn(Map.of(FEED, feed, ARRAY, array), feed);
            return null;
        }
        return next();
    }

    // a loop where the feed and the client keep up, a callback where one of them has to be waited for
    private void pull(CompletableFuture<List<T>> first) {
        CompletableFuture<List<T>> next = first;
        while (next != null) {
            if (!next.isDone()) {
                next.whenComplete((elements, e) -> pull(take(elements, e)));
                return;
            }
            Throwable error = next.handle((r, e) -> e).join();
            next = take(error == null ? next.join() : null, error);
        }
    }

    /** The batch to go on with now; null = it is the end, or the client has to be waited for. */
    private CompletableFuture<List<T>> take(List<T> elements, Throwable error) {
        if (exchange.done.isDone()) {
            return null;
        }
        try {
            if (error != null) {
                failed(error);
                return null;
            }
            if (elements.isEmpty()) {
                ended();
                return null;
            }
            // not behind the first batch: that is to leave at once, and says how large the others may be
            CompletableFuture<List<T>> ahead = output == null || leaving ? null : next();
            CompletableFuture<Void> written = send(elements).toCompletableFuture();
            if (written.isDone() && !written.isCompletedExceptionally()) {
                return ahead == null ? onward() : ahead;
            }
            written.whenComplete((r, e) -> {
                if (e != null) {
                    exchange.done.completeExceptionally(e);
                } else {
                    pull(ahead == null ? onward() : ahead);
                }
            });
        } catch (IOException | RuntimeException e) {
            exchange.done.completeExceptionally(e);
        }
        return null;
    }

    private CompletionStage<Void> send(List<T> elements) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(lastSize + lastSize / 4);
        boolean first = !begun;
        if (first) {
            begun = true;
            exchange.response.setStatus(HttpServletResponse.SC_OK);
            if (!array) {
                exchange.lineType();
            }
            exchange.trailers(this::trailers);
        }
        // a StatusFeed is of this Api's own, and short: a request has room for few CIDs
        if (++batches == LONG && !(feed instanceof StatusFeed)) {
            exchange.whenLeaving(() -> leaving = true);
        }
        try (JsonGenerator to = Json.FACTORY.createGenerator(bytes)) {
            boolean opening = first;
            for (T element : elements) {
                if (array) {
                    to.writeRaw(opening ? frame.before : frame.between);
                    opening = false;
                }
                writer.write(to, element);
                to.writeRaw('\n');
            }
        }
        lastSize = bytes.size();
        batch = (int) Math.max(1, Math.min(BATCH, (long) BATCH_BYTES * elements.size() / lastSize));
        exchange.sent += bytes.size();
        return output().write(bytes.toByteArray());
    }

    private AsyncOutput output() throws IOException {
        if (output == null) {
            output = exchange.output();
        }
        return output;
    }

    private Map<String, String> trailers() {
        String last = trailer.isEmpty() ? end.get() : "";
        return array ? null : last.isEmpty() ? Map.of(TRAILER, trailer) : Map.of(TRAILER, trailer, endName, last);
    }

    private void failed(Throwable error) {
        Failure failure = Failure.of(error);
        if (!begun) {
            exchange.error(failure);
            return;
        }
        trailer = Texts.headerValue(failure.message());
        if (array) {
            // an array that is not closed is the only sign that its reader will notice
            exchange.done.completeExceptionally(error);
        } else {
            exchange.done.complete(null);
        }
    }

    private void ended() throws IOException {
        if (!begun) {
            if (array) {
                exchange.body((frame.before + frame.after + "\n").getBytes(StandardCharsets.US_ASCII));
            } else {
                exchange.response.setStatus(HttpServletResponse.SC_NO_CONTENT);
                exchange.done.complete(null);
            }
        } else if (array) {
            exchange.finishWith(output().write((frame.after + "\n").getBytes(StandardCharsets.US_ASCII)));
        } else {
            exchange.done.complete(null);
        }
    }
}
