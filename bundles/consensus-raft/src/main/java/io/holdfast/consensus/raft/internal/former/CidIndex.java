package io.holdfast.consensus.raft.internal.former;

import io.holdfast.model.Cid;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * A set of CIDs in a file, which is searched by bisection. It holds the first {@value #WIDTH} bytes of each CID, so longer CIDs that
 * begin alike count as one. Thread-safe.
 */
@NullMarked
final class CidIndex implements Closeable {
    private static final int WIDTH = 48;

    private final RandomAccessFile file;
    private final long size;

    /** @param path holds the {@link #entry} of each CID, in the order of the CIDs */
    CidIndex(Path path) throws IOException {
        size = Files.size(path) / WIDTH;
        file = new RandomAccessFile(path.toFile(), "r");
    }

    static byte[] entry(Cid cid) {
        return Arrays.copyOf(cid.toBytes(), WIDTH);
    }

    long size() {
        return size;
    }

    synchronized boolean contains(Cid cid) throws IOException {
        byte[] wanted = entry(cid);
        byte[] found = new byte[WIDTH];
        long from = 0;
        long to = size;
        while (from < to) {
            long middle = (from + to) >>> 1;
            file.seek(middle * WIDTH);
            file.readFully(found);
            int order = Arrays.compareUnsigned(found, wanted);
            if (order == 0) {
                return true;
            }
            from = order < 0 ? middle + 1 : from;
            to = order < 0 ? to : middle;
        }
        return false;
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
