package io.holdfast.cluster.internal.add;

import io.holdfast.model.AddedOutput;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.unixfs.BlockImporter;
import io.holdfast.unixfs.BlockSink;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportListener;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Builds blocks from what is pushed in and hands them to those that put them into the daemons, a bounded number of bytes at a time. */
public final class ContentAdder implements Adder {
    /** Source: the Bitswap specification. */
    private static final int MAX_BLOCK = 2 << 20;
    /** Blocks put at a time, before it is looked whether there is room for more. */
    private static final long STEP = 32;

    private final CompletableFuture<? extends BlockOutput> opening;
    private final RootPins pin;
    private final Lines lines;
    private final BlockImporter importer;
    private final AddBudget budget;
    private final int stepBytes;
    private final int chunk;
    private BlockOutput blocks;
    private EntryAttributes attributes = EntryAttributes.NONE;
    private Supplier<CompletionStage<Void>> outputRoom = () -> CompletableFuture.completedFuture(null);
    private long reserved;
    private boolean working;
    private boolean closed;

    /** Makes what turns the entries into blocks. */
    @FunctionalInterface
    public interface ImporterFactory {
        /** An importer that puts blocks there and tells of them here. */
        BlockImporter create(BlockSink sink, ImportListener listener);
    }

    /**
     * Begins.
     *
     * @param chunk   the most bytes of an entry that are held back to make a block
     * @param opening where the blocks go
     * @param pin     at the end
     * @param budget  told here when this one has ended
     */
    public ContentAdder(ImporterFactory importers, int chunk, CompletionStage<? extends BlockOutput> opening, RootPins pin,
            Consumer<AddedOutput> output, AddBudget budget) {
        this.opening = opening.toCompletableFuture();
        this.pin = pin;
        this.lines = new Lines(output);
        this.importer = importers.create(new Blocks(), lines);
        this.budget = budget;
        this.chunk = chunk;
        this.stepBytes = (int) Math.min(Integer.MAX_VALUE, STEP * chunk);
    }

    private final class Blocks implements BlockSink {
        @Override
        public void put(Cid cid, byte[] data) {
            if (data.length > MAX_BLOCK) {
                throw new IllegalArgumentException("block " + cid + " has " + data.length + " bytes: expected at most " + MAX_BLOCK
                        + ", because peers cannot exchange a larger block");
            }
            blocks.put(cid, data);
        }

        @Override
        public byte[] room(int length) {
            return budget.spares().take(length);
        }
    }

    /**
     * Tells of nodes and progress in the API's words. The last line, which is the root's, waits until all is stored: it says by whom not.
     */
    private final class Lines implements ImportListener {
        private final Consumer<AddedOutput> output;
        private AddedOutput last;

        Lines(Consumer<AddedOutput> output) {
            this.output = output;
        }

        @Override
        public void node(String name, Cid cid, long cumulativeSize) {
            tell(List.of());
            last = new AddedOutput(name, cid, 0, cumulativeSize, blocks.allocations());
        }

        @Override
        public void topLevel(Cid cid) {
            pin.add(cid);
        }

        @Override
        public void progress(String name, long bytes) {
            tell(List.of());
            output.accept(new AddedOutput(name, null, bytes, 0, null));
        }

        @Override
        public void archive(String name, Cid root, long bytes, long size) {
            last = new AddedOutput(name, root, bytes, size, blocks.allocations());
        }

        void tell(List<PeerId> pending) {
            if (last != null) {
                output.accept(new AddedOutput(last.name(), last.cid(), last.bytes(), last.size(), last.allocations(), pending));
                last = null;
            }
        }
    }

    @Override
    public void attributes(int mode, Instant modified) {
        try {
            attributes = new EntryAttributes(mode, modified);
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid(e.getMessage());
        }
    }

    private EntryAttributes takeAttributes() {
        EntryAttributes about = attributes;
        attributes = EntryAttributes.NONE;
        return about;
    }

    @Override
    public CompletionStage<Void> directory(String path) {
        EntryAttributes about = takeAttributes();
        return step(() -> importer.directory(path, about));
    }

    @Override
    public CompletionStage<Void> symlink(String path, String target) {
        EntryAttributes about = takeAttributes();
        return step(() -> importer.symlink(path, target, about));
    }

    @Override
    public CompletionStage<Void> file(String path) {
        return file(path, "");
    }

    @Override
    public CompletionStage<Void> file(String path, String location) {
        EntryAttributes about = takeAttributes();
        return step(() -> {
            importer.file(path, about);
            blocks.beginFile(path, location);
        });
    }

    @Override
    public CompletionStage<Void> data(ByteBuffer bytes) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        while (bytes.hasRemaining()) {
            if (!done.isDone() || done.isCompletedExceptionally()) {
                return done.thenCompose(v -> data(bytes));
            }
            int n = Math.min(stepBytes, bytes.remaining());
            ByteBuffer part = bytes.slice(bytes.position(), n);
            bytes.position(bytes.position() + n);
            done = step(() -> {
                reserveFor(n);
                importer.data(part);
            }).toCompletableFuture();
        }
        return done;
    }

    @Override
    public CompletionStage<Void> endFile() {
        return step(importer::endFile).thenCompose(v -> blocks.endFile());
    }

    @Override
    public CompletionStage<Cid> finish() {
        Cid[] root = new Cid[1];
        return endDirectories()
                .thenCompose(v -> step(() -> root[0] = importer.finish()))
                .thenCompose(v -> blocks.finish())
                .thenRun(this::requireOpen)
                .thenCompose(v -> pin.pin(root[0], blocks, this::requireOpen))
                .thenAccept(lines::tell)
                .handle((v, e) -> {
                    close();
                    if (e != null) {
                        throw ClusterException.of(e);
                    }
                    return root[0];
                });
    }

    @Override
    public void paceOutput(Supplier<CompletionStage<Void>> room) {
        outputRoom = room;
    }

    /** Writes the directories a few blocks at a time, as fast as the daemons take the blocks and the client takes the lines. */
    private CompletionStage<Void> endDirectories() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        continueDirectories(ended);
        return ended;
    }

    private void continueDirectories(CompletableFuture<Void> ended) {
        boolean[] more = {true};
        while (more[0]) {
            CompletableFuture<Void> done = step(() -> more[0] = importer.endDirectories()).thenCompose(v -> outputRoom.get())
                    .toCompletableFuture();
            if (!done.isDone() || done.isCompletedExceptionally()) {
                // not composed: the chain of stages would grow with the number of directories
                done.whenComplete((v, e) -> {
                    if (e != null) {
                        ended.completeExceptionally(e);
                    } else if (more[0]) {
                        continueDirectories(ended);
                    } else {
                        ended.complete(null);
                    }
                });
                return;
            }
        }
        ended.complete(null);
    }

    private CompletionStage<Void> step(Runnable work) {
        if (!opening.isDone()) {
            return opening.thenCompose(b -> now(work));
        }
        return opening.isCompletedExceptionally() ? opening.thenApply(b -> null) : now(work);
    }

    private CompletionStage<Void> now(Runnable work) {
        try {
            blocks = opening.join();
            work(work);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new ClusterException.Invalid(e.getMessage()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(ClusterException.of(e));
        }
        return blocks.room(budget.window());
    }

    /** The importer's buffer doubles as data arrives, up to one chunk. A small add therefore pays little. */
    private synchronized void reserveFor(int dataBytes) {
        requireOpen();
        long more = Math.min(chunk - reserved, 2L * dataBytes);
        if (more > 0) {
            budget.reserve(more);
            reserved += more;
        }
    }

    private synchronized void requireOpen() {
        if (closed) {
            throw new ClusterException.Refused("the add was given up");
        }
    }

    /** The importer is closed between two pieces of work only: whoever gives up an add is on another thread. */
    private void work(Runnable work) {
        synchronized (this) {
            requireOpen();
            working = true;
        }
        try {
            work.run();
        } finally {
            boolean over;
            synchronized (this) {
                working = false;
                over = closed;
            }
            if (over) {
                importer.close();
            }
        }
    }

    @Override
    public void close() {
        boolean idle;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            idle = !working;
        }
        if (idle) {
            importer.close();
        }
        budget.ended(reserved);
        opening.thenAccept(BlockOutput::close);
    }
}
