package io.holdfast.unixfs.internal.directory;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.internal.node.DagNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.NullMarked;

/**
 * A name in a directory and what it stands for.
 *
 * @param hash of the name, which places it in a sharded directory
 */
@NullMarked
record DirectoryEntry(long hash, byte[] name, DagNode node) implements SortedRuns.Item {
    /** The order of a sharded directory. */
    static final Comparator<DirectoryEntry> BY_HASH = (a, b) -> {
        int order = Long.compareUnsigned(a.hash, b.hash);
        return order != 0 ? order : Arrays.compareUnsigned(a.name, b.name);
    };
    /** The order of a directory in one node. */
    static final Comparator<DirectoryEntry> BY_NAME = (a, b) -> Arrays.compareUnsigned(a.name, b.name);

    /** What an entry takes on the heap besides its name and its CID, roughly. */
    private static final int OVERHEAD = 128;
    private static final int HEAD = 20;

    static DirectoryEntry of(byte[] name, DagNode node) {
        return new DirectoryEntry(Murmur3.hash(name), name, node);
    }

    String text() {
        return new String(name, StandardCharsets.UTF_8);
    }

    /** Refuses the neighbour when it has the same name. */
    void checkOther(DirectoryEntry neighbour, String path) {
        if (Arrays.equals(name, neighbour.name)) {
            throw new IllegalArgumentException("'" + text() + "' comes twice in directory '" + path
                    + "': expected each name once");
        }
    }

    int weight() {
        return OVERHEAD + name.length + node.cid().size();
    }

    @Override
    public int length() {
        return HEAD + name.length + node.cid().size();
    }

    @Override
    public void write(ByteBuffer to) {
        to.putInt(length()).putLong(hash).putLong(node.cumulativeSize()).put(node.cid().toBytes()).put(name);
    }

    /** Reads what {@link #write} wrote, without the length before it. */
    static DirectoryEntry read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long hash = in.getLong();
        long size = in.getLong();
        Cid cid = Cid.ofPrefix(bytes, in.position());
        return new DirectoryEntry(hash, Arrays.copyOfRange(bytes, in.position() + cid.size(), bytes.length), new DagNode(cid, size));
    }
}
