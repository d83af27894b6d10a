package io.holdfast.unixfs.internal.directory;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.internal.node.DagNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An entry of an upload that waits for its directory to be written.
 *
 * @param key        the components of the path, joined by NUL: a directory then sorts directly before its children
 * @param number     position in the upload
 * @param node       the file or symbolic link; null for a directory
 * @param attributes of a directory
 */
@NullMarked
record TreeEntry(byte[] key, long number, @Nullable DagNode node, EntryAttributes attributes) implements SortedRuns.Item {
    /** Depth first. A file sorts before a directory of the same path. */
    static final Comparator<TreeEntry> BY_PATH = Comparator.comparing(TreeEntry::key, Arrays::compareUnsigned)
            .thenComparing(entry -> entry.node == null).thenComparingLong(TreeEntry::number);
    private static final int HEAD = 17;
    private static final int ATTRIBUTES = 16;
    private static final int NO_TIME = -1;

    static TreeEntry of(List<String> path, long number, @Nullable DagNode node, EntryAttributes attributes) {
        return new TreeEntry(String.join("\0", path).getBytes(StandardCharsets.UTF_8), number, node, attributes);
    }

    List<String> path() {
        return List.of(new String(key, StandardCharsets.UTF_8).split("\0", -1));
    }

    @Override
    public int length() {
        return HEAD + key.length + (node == null ? ATTRIBUTES : Long.BYTES + node.cid().size());
    }

    @Override
    public void write(ByteBuffer to) {
        to.putInt(length()).putInt(key.length).put(key).putLong(number);
        if (node == null) {
            to.put((byte) 0).putInt(attributes.mode()).putLong(attributes.seconds());
            to.putInt(attributes.hasTime() ? attributes.nanos() : NO_TIME);
        } else {
            to.put((byte) 1).putLong(node.cumulativeSize()).put(node.cid().toBytes());
        }
    }

    /** Reads what {@link #write} wrote, without the length before it. */
    static TreeEntry read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        byte[] key = new byte[in.getInt()];
        long number = in.get(key).getLong();
        if (in.get() == 1) {
            long size = in.getLong();
            return new TreeEntry(key, number, new DagNode(Cid.ofPrefix(bytes, in.position()), size), EntryAttributes.NONE);
        }
        int mode = in.getInt();
        long seconds = in.getLong();
        int nanos = in.getInt();
        return new TreeEntry(key, number, null, new EntryAttributes(mode, nanos == NO_TIME ? null : Instant.ofEpochSecond(seconds, nanos)));
    }
}
