package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.internal.car.CarReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Takes the blocks of one CAR file, each checked against its CID as it comes, at the memory of one block. The root need not be in the file,
 * nor all that lies below it: whoever pins it fetches the rest.
 *
 * <p>Source: IPFS Cluster 1.1.6, adder. Differs: version 2 is read too, and a second file is refused.
 */
@NullMarked
public final class CarImporter implements BlockImporter {
    /** The most bytes in memory. */
    public static final int MAX_BLOCK = CarReader.MAX_BLOCK;

    private static final byte[] VERSION_1 = {0x67, 'v', 'e', 'r', 's', 'i', 'o', 'n', 1};

    private final BlockSink sink;
    private final ImportListener listener;
    private final CarReader reader = new CarReader(new CarReader.Receiver() {
        @Override
        public void header(byte[] header) {
            root = root(header);
        }

        @Override
        public void block(Cid cid, byte[] data) {
            take(cid, data);
        }
    });
    private @Nullable String name;
    private @Nullable Cid root;
    private boolean ended;
    private long bytes;
    private long size;

    /** An importer of one upload. */
    public CarImporter(BlockSink sink, ImportListener listener) {
        this.sink = sink;
        this.listener = listener;
    }

    @Override
    public void directory(String path, EntryAttributes attributes) {
        throw new IllegalArgumentException("found directory '" + path + "': expected a CAR file");
    }

    @Override
    public void symlink(String path, String target, EntryAttributes attributes) {
        throw new IllegalArgumentException("found symbolic link '" + path + "': expected a CAR file");
    }

    @Override
    public void file(String path, EntryAttributes attributes) {
        if (name != null) {
            throw new IllegalArgumentException("found a second file, '" + path + "': expected one CAR file");
        }
        name = path;
    }

    @Override
    public void data(ByteBuffer data) {
        try {
            reader.write(data);
        } catch (MalformedBlockException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static Cid root(byte[] header) {
        List<Cid> roots = CborLinks.of(ByteBuffer.wrap(header));
        int version = header.length - VERSION_1.length;
        if (version < 0 || !Arrays.equals(header, version, header.length, VERSION_1, 0, VERSION_1.length)) {
            throw new IllegalArgumentException("malformed CAR file: its header does not end with version 1 or 2");
        }
        if (roots.size() != 1) {
            throw new IllegalArgumentException("only CAR files with a single root are supported: found " + roots.size());
        }
        return roots.get(0);
    }

    private void take(Cid cid, byte[] data) {
        Multihash hash = cid.multihash();
        switch (hash.verify(data)) {
            case MATCHES -> {
            }
            case DIFFERS -> throw new IllegalArgumentException("the bytes of block " + cid + " do not match its hash");
            case CANNOT_VERIFY ->
                throw new IllegalArgumentException("block " + cid + " cannot be checked: hash function " + hash.name() + " with "
                        + hash.length() + " bytes is not supported");
        }
        // a block that cannot be read could not be pinned
        UnixFs.forEachLink(cid, ByteBuffer.wrap(data), link -> {});
        if (cid.equals(root) && cid.codec() == Cid.DAG_PB) {
            size = size(cid, data);
        }
        bytes += data.length;
        if (hash.code() != Multihash.IDENTITY) {
            sink.put(cid, data);
        }
    }

    private static long size(Cid cid, byte[] data) {
        try {
            return UnixFs.node(cid, ByteBuffer.wrap(data)) instanceof UnixFsNode.File file ? file.size() : 0;
        } catch (MalformedBlockException e) {
            // dag-pb without UnixFS: it has no size
            return 0;
        }
    }

    @Override
    public void endFile() {
        reader.end();
        ended = true;
    }

    @Override
    public Cid finish() {
        if (name == null || root == null || !ended) {
            throw new IllegalArgumentException("the upload has no entries: expected one CAR file");
        }
        listener.archive(name, root, bytes, size);
        return root;
    }

    @Override
    public void close() {
        // holds nothing but memory
    }
}
