package io.holdfast.unixfs.internal.scratch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An unbounded, zero-filled array of bytes. A direct-mapped cache holds its pages, and the first eviction opens a scratch file.
 * For one thread at a time. After an {@link UncheckedIOException}, the caller must close it.
 */
@NullMarked
public final class ScratchSpace implements AutoCloseable {
    private static final int PAGE = 1024;
    private static final int WRITES_PER_DISK_CHECK = 256;

    private static final class Page {
        final ByteBuffer bytes = ByteBuffer.allocate(PAGE);
        long number;
        boolean isDirty;

        Page(long number) {
            this.number = number;
        }
    }

    private final @Nullable Page[] cache;
    private final long diskReserve;
    private @Nullable FileChannel file;
    private long writes;
    private boolean isClosed;

    /**
     * Allocates no page yet.
     *
     * @param heapBytes   the size of the cache
     * @param diskReserve writing fails if the disk has fewer free bytes than this
     */
    public ScratchSpace(int heapBytes, long diskReserve) {
        this.cache = new Page[heapBytes / PAGE];
        this.diskReserve = diskReserve;
    }

    /** Reads at a position that is a multiple of 8. */
    public long getLong(long position) {
        return page(position, false).getLong(offset(position));
    }

    /** Writes at a position that is a multiple of 8. */
    public void putLong(long position, long value) {
        page(position, true).putLong(offset(position), value);
    }

    ByteBuffer get(long position, int length) {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length;) {
            int offset = offset(position + done);
            int count = Math.min(length - done, PAGE - offset);
            page(position + done, false).get(offset, bytes, done, count);
            done += count;
        }
        return ByteBuffer.wrap(bytes);
    }

    void put(long position, byte[] bytes) {
        for (int done = 0; done < bytes.length;) {
            int offset = offset(position + done);
            int count = Math.min(bytes.length - done, PAGE - offset);
            page(position + done, true).put(offset, bytes, done, count);
            done += count;
        }
    }

    private static int offset(long position) {
        return (int) (position % PAGE);
    }

    private ByteBuffer page(long position, boolean forWriting) {
        if (isClosed) {
            throw new IllegalStateException("the walk is closed");
        }
        long number = position / PAGE;
        int slot = (int) (number % cache.length);
        Page page = cache[slot];
        if (page == null) {
            page = new Page(number);
            cache[slot] = page;
        } else if (page.number != number) {
            replace(page, number);
        }
        page.isDirty |= forWriting;
        return page.bytes;
    }

    private void replace(Page page, long number) {
        try {
            if (file == null) {
                file = ScratchFiles.open();
            }
            if (page.isDirty) {
                write(file, page);
            }
            page.number = number;
            page.isDirty = false;
            read(file, page);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use a scratch file in " + ScratchFiles.folder() + ": " + e.getMessage(), e);
        }
    }

    private void write(FileChannel to, Page page) throws IOException {
        if (++writes % WRITES_PER_DISK_CHECK == 0) {
            long free = ScratchFiles.freeBytes();
            if (free < diskReserve) {
                throw new IOException("the disk has " + free + " free bytes, expected at least " + diskReserve);
            }
        }
        ByteBuffer bytes = page.bytes.clear();
        while (bytes.hasRemaining()) {
            to.write(bytes, page.number * PAGE + bytes.position());
        }
    }

    /** POSIX fills the gaps of a file with zeros. */
    private static void read(FileChannel from, Page page) throws IOException {
        ByteBuffer bytes = page.bytes.clear();
        while (bytes.hasRemaining()) {
            if (from.read(bytes, page.number * PAGE + bytes.position()) < 0) {
                bytes.put(new byte[bytes.remaining()]);
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
        Arrays.fill(cache, null);
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException ignored) {
            // nobody needs its content any more
        }
    }
}
