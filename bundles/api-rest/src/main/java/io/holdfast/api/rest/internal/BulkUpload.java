package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Failure;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.json.PinsetText;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Changes that come as lines of a body of any length: as many as have come are handed to the cluster together, and answered when they are
 * durable. Only so many are under way, and the body is read on only while the client takes its answers. No thread waits.
 */
final class BulkUpload implements ReadListener {
    /** The memory of a request with short lines: its buffers, and the batches under way. */
    static final long RESERVED = 3 << 20;
    /** A longer line reserves more before it is parsed: metadata with many short keys takes many times its size. */
    private static final int SHORT_LINE = 512;
    private static final int PARSED = 16;
    private static final int BUFFER = 64 * 1024;
    /** Lines that are handed over together, and their bytes, roughly. */
    private static final int BATCH = 1024;
    private static final int BATCH_BYTES = 256 << 10;
    /** Batches under way: one is being written while the next is judged and others are read. */
    private static final int MOST_BATCHES = 4;
    /** Answers that the client has not taken: above this the body is not read on. */
    private static final long MOST_PENDING = 256 << 10;

    private final Exchange exchange;
    private final Reader reader;
    private final Function<List<BulkLine>, CompletionStage<List<Optional<ClusterException>>>> changes;
    private final BulkAnswer answer;
    private final PinsetText text;
    private final byte[] buffer = new byte[BUFFER];
    private final Queue<Batch> underWay = new ArrayDeque<>();
    private final AtomicInteger work = new AtomicInteger();
    private List<BulkLine> batch = new ArrayList<>();
    private int batchBytes;
    /** The bytes of long lines: in the open batch, and in those under way. */
    private int longInBatch;
    private int longUnderWay;
    /** There may be lines in what was read last. */
    private boolean unread;
    private boolean lastTaken;
    private ServletInputStream in;
    /** Input must not be touched: the container will call back. */
    private volatile boolean waiting;
    private volatile boolean inputEnded;
    private volatile boolean awaitingClient;
    private volatile boolean over;
    /** Another Api is to go on. */
    private volatile boolean leaving;

    /** Where the Api before this one has stopped. */
    private record Position(long line, boolean tooLong, byte[] read, long done, long failed) {
        static final String NAME = "bulk";
        private static final Position BEGIN = new Position(0, false, new byte[0], 0, 0);

        static Position of(Map<String, Object> state) {
            return !(state.get(NAME) instanceof List<?> p) ? BEGIN
                    : new Position((long) p.get(0), (boolean) p.get(1), (byte[]) p.get(2), (long) p.get(3), (long) p.get(4));
        }

        Map<String, Object> state() {
            return Map.of(NAME, List.of(line, tooLong, read, done, failed));
        }
    }

    /** Reads one line. */
    private interface Reader {
        BulkLine read(long number, byte[] bytes, int from, int length);
    }

    private record Batch(List<BulkLine> lines, CompletableFuture<List<Optional<ClusterException>>> outcomes, int longBytes) {
    }

    private BulkUpload(Exchange exchange, boolean quiet, Position from, Reader reader,
            Function<List<BulkLine>, CompletionStage<List<Optional<ClusterException>>>> changes) {
        this.exchange = exchange;
        this.reader = reader;
        this.changes = changes;
        this.answer = new BulkAnswer(exchange, quiet, from.done, from.failed);
        this.text = new PinsetText(BulkLine.MOST_BYTES, from.line, from.tooLong);
        text.feed(from.read, from.read.length);
        unread = from.read.length > 0;
    }

    /**
     * Lines that are pins.
     *
     * @param state of the Api that has begun; empty = none has
     */
    static void pins(Exchange exchange, boolean quiet, Map<String, Object> state,
            Function<List<Pin>, CompletionStage<List<Optional<ClusterException>>>> pinAll) {
        new BulkUpload(exchange, quiet, Position.of(state), BulkLine::pin, lines -> pinAll.apply(lines.stream().map(BulkLine::pin).toList())).start();
    }

    /** Lines that are CIDs. */
    static void cids(Exchange exchange, boolean quiet, Map<String, Object> state,
            Function<List<Cid>, CompletionStage<List<Optional<ClusterException>>>> unpinAll) {
        new BulkUpload(exchange, quiet, Position.of(state), BulkLine::cid, lines -> unpinAll.apply(lines.stream().map(BulkLine::cid).toList())).start();
    }

    private void start() {
        // also when somebody else ends it: the response must not be touched then
        exchange.done.whenComplete((r, e) -> over = true);
        try {
            in = exchange.request.getInputStream();
            waiting = true;
            in.setReadListener(this);
        } catch (IOException e) {
            exchange.done.completeExceptionally(e);
        }
        exchange.whenLeaving(() -> {
            leaving = true;
            drive();
        });
    }

    @Override
    public void onDataAvailable() {
        waiting = false;
        drive();
    }

    @Override
    public void onAllDataRead() {
        inputEnded = true;
        waiting = false;
        drive();
    }

    /** What is under way is carried out, though nobody hears of it; the line that was cut off was not meant so. */
    @Override
    public void onError(Throwable error) {
        exchange.done.completeExceptionally(error);
    }

    // one thread at a time, without a lock, as in AsyncOutput
    private void drive() {
        if (work.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            try {
                run();
            } catch (IOException | RuntimeException e) {
                exchange.done.completeExceptionally(e);
            }
            seen = work.addAndGet(-seen);
        } while (seen != 0);
    }

    private void run() throws IOException {
        if (over) {
            return;
        }
        tell();
        // a body that has ended is brought to its end here
        boolean stay = !leaving || inputEnded;
        while (stay && underWay.size() < MOST_BATCHES && longUnderWay < BATCH_BYTES
                && clientKeepsUp() && (unread || !inputEnded && !waiting && read())) {
            cut();
            tell();
        }
        if (inputEnded && !unread && !lastTaken) {
            lastTaken = true;
            text.end(this::take);
        }
        if (!batch.isEmpty() && (underWay.isEmpty() || lastTaken || !stay) && underWay.size() < MOST_BATCHES) {
            submit();
            tell();
        }
        if (lastTaken && batch.isEmpty() && underWay.isEmpty()) {
            over = true;
            exchange.finishWith(answer.end());
        } else if (!stay && batch.isEmpty() && underWay.isEmpty() && clientHas(0)) {
            over = true;
            exchange.handOn(new Position(text.line(), text.isTooLong(), text.rest(), answer.done(), answer.failed()).state(), null);
        }
    }

    /** Gets more input; false when there is none now. */
    private boolean read() throws IOException {
        // set before asking: the container may call back on another thread before isReady() has even returned
        waiting = true;
        if (!in.isReady()) {
            return false;
        }
        waiting = false;
        int n = in.read(buffer);
        inputEnded |= n < 0;
        if (n > 0) {
            text.feed(buffer, n);
            unread = true;
        }
        return n > 0;
    }

    /** Takes lines until there are no more or the batch is full. */
    private void cut() {
        while (batch.size() < BATCH && batchBytes < BATCH_BYTES) {
            if (!text.next(this::take)) {
                unread = false;
                return;
            }
        }
        submit();
    }

    private void take(long number, byte[] bytes, int from, int length) {
        if (bytes == null) {
            batch.add(BulkLine.tooLong(number));
            return;
        }
        if (length > SHORT_LINE) {
            try {
                exchange.reserve(RESERVED + (long) PARSED * (longUnderWay + longInBatch + length));
            } catch (ClusterException.NotReady busy) {
                batch.add(new BulkLine(number, null, null, Failure.of(busy)));
                return;
            }
        }
        BulkLine line = reader.read(number, bytes, from, length);
        if (line != null) {
            batch.add(line);
            batchBytes += length;
            longInBatch += length > SHORT_LINE ? length : 0;
        }
    }

    private void submit() {
        List<BulkLine> all = batch;
        batch = new ArrayList<>(BATCH);
        batchBytes = 0;
        List<BulkLine> good = all.stream().filter(l -> l.error() == null).toList();
        CompletableFuture<List<Optional<ClusterException>>> outcomes = changes.apply(good).toCompletableFuture();
        underWay.add(new Batch(all, outcomes, longInBatch));
        longUnderWay += longInBatch;
        longInBatch = 0;
        outcomes.whenComplete((v, e) -> drive());
    }

    /** Answers what is done, in the order of the lines. */
    private void tell() throws IOException {
        while (!underWay.isEmpty() && underWay.peek().outcomes.isDone()) {
            Batch first = underWay.remove();
            longUnderWay -= first.longBytes;
            answer.lines(first.lines, first.outcomes.join());
        }
    }

    private boolean clientKeepsUp() {
        return clientHas(MOST_PENDING);
    }

    /** Whether the client has taken its answers but for so many bytes; when not, it is waited for. */
    private boolean clientHas(long rest) {
        if (answer.pending() <= rest) {
            return true;
        }
        if (!awaitingClient) {
            awaitingClient = true;
            answer.taken().whenComplete((v, e) -> {
                awaitingClient = false;
                if (e != null) {
                    exchange.done.completeExceptionally(e);
                }
                drive();
            });
        }
        return false;
    }
}
