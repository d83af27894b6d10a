package io.holdfast.unixfs.internal.directory;

import io.holdfast.unixfs.DagShape;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.internal.node.BlockWriter;
import io.holdfast.unixfs.internal.node.DagNode;
import io.holdfast.unixfs.internal.node.LinkBuffer;
import io.holdfast.unixfs.internal.node.UnixFsMessage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One directory being filled. Its entries are in memory until {@link #spill} moves them to disk. */
@NullMarked
public final class DirectoryBuilder implements AutoCloseable {
    /** Bytes of names and CIDs above which kubo shards a directory. */
    private static final int MAX_PLAIN = 256 * 1024;

    private final String name;
    private final String path;
    private final DagShape shape;
    private final EntryAttributes attributes;
    private List<DirectoryEntry> entries = new ArrayList<>();
    private int weight;
    private long count;
    private long plainSize;
    private @Nullable SortedRuns<DirectoryEntry> onDisk;
    private @Nullable ShardWriter shards;
    private @Nullable DagNode written;

    /**
     * Begins a directory.
     *
     * @param path as the listener is told it
     */
    public DirectoryBuilder(String name, String path, DagShape shape, EntryAttributes attributes) {
        this.name = name;
        this.path = path;
        this.shape = shape;
        this.attributes = attributes;
    }

    /** The last component of the path. */
    public String name() {
        return name;
    }

    /** The path as the listener is told it. */
    public String path() {
        return path;
    }

    /** Bytes that the entries take in memory, roughly. */
    public int weight() {
        return weight;
    }

    /** Adds an entry. */
    public void add(String childName, DagNode node) {
        DirectoryEntry entry = DirectoryEntry.of(childName.getBytes(StandardCharsets.UTF_8), node);
        entries.add(entry);
        weight += entry.weight();
        plainSize += entry.name().length + node.cid().size();
        count++;
    }

    /** Moves the entries to disk. */
    public void spill() {
        if (entries.isEmpty()) {
            return;
        }
        if (onDisk == null) {
            onDisk = new SortedRuns<>(DirectoryEntry.BY_HASH, DirectoryEntry::read);
        }
        entries.sort(DirectoryEntry.BY_HASH);
        onDisk.add(entries.iterator());
        entries = new ArrayList<>();
        weight = 0;
    }

    /**
     * Writes the directory, or a part of it.
     *
     * @param most so many entries go into its blocks at most, if it is sharded
     * @return null if more are left: call again
     * @throws IllegalArgumentException when a name came twice
     */
    public @Nullable DagNode write(BlockWriter out, int most) {
        if (written == null) {
            boolean isPlain = plainSize <= MAX_PLAIN && (shape.directoryLinks() == 0 || count <= shape.directoryLinks());
            written = isPlain ? plain(out) : sharded(out, most);
        }
        return written;
    }

    private DagNode plain(BlockWriter out) {
        List<DirectoryEntry> all = new ArrayList<>();
        byHash().forEachRemaining(all::add);
        all.sort(DirectoryEntry.BY_NAME);
        LinkBuffer links = new LinkBuffer();
        DirectoryEntry last = null;
        for (DirectoryEntry entry : all) {
            if (last != null) {
                last.checkOther(entry, path);
            }
            links.add(entry.name(), entry.node().cid(), entry.node().cumulativeSize());
            last = entry;
        }
        close();
        return links.write(out, new UnixFsMessage(UnixFsMessage.DIRECTORY).attributes(attributes).toBytes());
    }

    private Iterator<DirectoryEntry> byHash() {
        if (onDisk != null) {
            spill();
            return onDisk.sorted();
        }
        entries.sort(DirectoryEntry.BY_HASH);
        return entries.iterator();
    }

    private @Nullable DagNode sharded(BlockWriter out, int most) {
        if (shards == null) {
            shards = new ShardWriter(path, out, shape.fanout(), byHash());
        }
        if (shards.write(most)) {
            return null;
        }
        close();
        return shards.end(attributes);
    }

    /** Gives the space on disk back. Idempotent. */
    @Override
    public void close() {
        entries = List.of();
        weight = 0;
        if (onDisk != null) {
            onDisk.close();
            onDisk = null;
        }
    }
}
