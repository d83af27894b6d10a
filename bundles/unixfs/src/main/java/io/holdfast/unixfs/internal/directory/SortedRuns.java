package io.holdfast.unixfs.internal.directory;

import io.holdfast.unixfs.internal.scratch.ScratchFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Entries on disk, in runs that are each sorted. 64 runs become one in the file of the next tier, so that any number of entries
 * is read back in order through a few hundred small buffers. The files are {@link ScratchFiles}.
 */
@NullMarked
final class SortedRuns<T extends SortedRuns.Item> implements AutoCloseable {
    private static final int RUNS = 64;
    private static final int BUFFER = 8 * 1024;

    private record Tier(FileChannel file, List<Run> runs) {}

    private record Run(long from, long to) {}

    private final List<Tier> tiers = new ArrayList<>();
    private final Comparator<T> order;
    private final Function<byte[], T> decoder;

    /** An entry that takes at most 8 KiB on disk. */
    interface Item {
        /** Bytes that {@link #write} writes. */
        int length();

        /** Writes the length as an int, then the bytes that the decoder gets. */
        void write(ByteBuffer to);
    }

    SortedRuns(Comparator<T> order, Function<byte[], T> decoder) {
        this.order = order;
        this.decoder = decoder;
    }

    /** Writes a run of these entries, which are sorted. */
    void add(Iterator<T> sorted) {
        try {
            add(0, sorted);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the entries of a large directory in " + ScratchFiles.folder() + ": "
                    + e.getMessage(), e);
        }
    }

    private void add(int level, Iterator<T> sorted) throws IOException {
        if (level == tiers.size()) {
            tiers.add(new Tier(ScratchFiles.open(), new ArrayList<>()));
        }
        Tier tier = tiers.get(level);
        tier.runs.add(write(tier.file, sorted));
        if (tier.runs.size() == RUNS) {
            add(level + 1, merged(List.of(tier)));
            tier.runs.clear();
            tier.file.truncate(0);
        }
    }

    private Run write(FileChannel file, Iterator<T> sorted) throws IOException {
        long from = file.size();
        file.position(from);
        ByteBuffer buffer = ByteBuffer.allocate(8 * BUFFER);
        while (sorted.hasNext()) {
            T entry = sorted.next();
            if (entry.length() > buffer.remaining()) {
                flush(file, buffer);
            }
            entry.write(buffer);
        }
        flush(file, buffer);
        return new Run(from, file.position());
    }

    private static void flush(FileChannel file, ByteBuffer buffer) throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            file.write(buffer);
        }
        buffer.clear();
    }

    /** All entries in order. Nothing is added any more. */
    Iterator<T> sorted() {
        return merged(tiers);
    }

    private Iterator<T> merged(List<Tier> tiers) {
        PriorityQueue<RunReader> readers = new PriorityQueue<>((a, b) -> order.compare(a.next(), b.next()));
        tiers.forEach(tier -> tier.runs.forEach(run -> readers.add(new RunReader(tier.file, run))));
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !readers.isEmpty();
            }

            @Override
            public T next() {
                RunReader least = readers.remove();
                T entry = least.next();
                if (least.advance()) {
                    readers.add(least);
                }
                return entry;
            }
        };
    }

    /** Reads one run. */
    private final class RunReader {
        private final FileChannel file;
        private final long end;
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).limit(0);
        private long position;
        private @Nullable T next;

        RunReader(FileChannel file, Run run) {
            this.file = file;
            this.position = run.from;
            this.end = run.to;
            advance();
        }

        T next() {
            if (next == null) {
                throw new NoSuchElementException();
            }
            return next;
        }

        boolean advance() {
            try {
                if (!fill(Integer.BYTES)) {
                    next = null;
                    return false;
                }
                byte[] entry = new byte[buffer.getInt() - Integer.BYTES];
                fill(entry.length);
                buffer.get(entry);
                next = decoder.apply(entry);
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the entries of a large directory back: " + e.getMessage(), e);
            }
        }

        /** Makes so many bytes available; false at the end of the run. */
        private boolean fill(int bytes) throws IOException {
            if (buffer.remaining() >= bytes) {
                return true;
            }
            buffer.compact();
            buffer.limit((int) Math.min(buffer.capacity(), buffer.position() + end - position));
            while (buffer.hasRemaining()) {
                int read = file.read(buffer, position);
                if (read < 0) {
                    throw new IOException("the file ends at byte " + position + ", expected " + end);
                }
                position += read;
            }
            buffer.flip();
            return buffer.hasRemaining();
        }
    }

    @Override
    public void close() {
        for (Tier tier : tiers) {
            try {
                tier.file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
