package io.holdfast.ipfs.http.internal;

import io.holdfast.model.Cid;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Holds any number of CIDs of one length: a batch in memory, the others in a temporary file. One caller at a time. */
@NullMarked
final class CidSpool implements AutoCloseable {
    static final int BATCH = 64;

    private final List<Cid> batch = new ArrayList<>();
    private @Nullable FileChannel file;
    private int cidLength;
    private long spilled;

    void add(Cid cid) throws IOException {
        if (batch.size() == BATCH) {
            if (file == null) {
                file = FileChannel.open(Files.createTempFile("holdfast-cids", null), StandardOpenOption.READ, StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            cidLength = cid.size();
            ByteBuffer bytes = ByteBuffer.allocate(BATCH * cidLength);
            batch.forEach(one -> bytes.put(one.toBytes()));
            bytes.flip();
            while (bytes.hasRemaining()) {
                file.write(bytes, spilled + bytes.position());
            }
            spilled += bytes.limit();
            batch.clear();
        }
        batch.add(cid);
    }

    /** Removes the latest batch and returns it; empty if none is left. */
    List<Cid> take() throws IOException {
        if (!batch.isEmpty() || file == null || spilled == 0) {
            List<Cid> taken = List.copyOf(batch);
            batch.clear();
            return taken;
        }
        ByteBuffer bytes = ByteBuffer.allocate(BATCH * cidLength);
        spilled -= bytes.limit();
        while (bytes.hasRemaining()) {
            if (file.read(bytes, spilled + bytes.position()) < 0) {
                throw new EOFException("the temporary file of CIDs was cut");
            }
        }
        return IntStream.range(0, BATCH).mapToObj(i -> Cid.ofBytes(bytes.array(), i * cidLength, cidLength)).toList();
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException ignored) {
            // nobody needs its content any more
        }
    }
}
