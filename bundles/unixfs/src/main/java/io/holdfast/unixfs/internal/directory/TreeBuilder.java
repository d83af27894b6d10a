package io.holdfast.unixfs.internal.directory;

import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportOptions;
import io.holdfast.unixfs.internal.node.BlockWriter;
import io.holdfast.unixfs.internal.node.DagNode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the entries of an upload in any order, then sorts them by path and writes the directories depth first. Entries beyond 64 KiB
 * wait in temporary files. One thread; the caller closes it.
 */
@NullMarked
public final class TreeBuilder implements AutoCloseable {
    /** Bytes in memory, for the unsorted entries and again for those of the open directories. */
    private static final int MAX_WEIGHT = 64 * 1024;
    /** What an entry takes on the heap besides its encoded length, roughly. */
    private static final int OVERHEAD = 128;
    /** Entries in one step. For a large directory, that makes some dozens of blocks. */
    private static final int STEP = 512;

    private final ImportOptions options;
    private final BlockWriter out;
    private final BiConsumer<String, DagNode> written;
    private final SortedRuns<TreeEntry> onDisk = new SortedRuns<>(TreeEntry.BY_PATH, TreeEntry::read);
    private final List<TreeEntry> unsorted = new ArrayList<>();
    /** The directories of the current path. The first is the wrapper, which stays empty if the upload is not wrapped. */
    private final List<DirectoryBuilder> open = new ArrayList<>();
    private long count;
    private int weight;
    private @Nullable Iterator<TreeEntry> sorted;
    private @Nullable TreeEntry next;
    private List<String> lastLeaf = List.of();

    /**
     * Begins an empty tree.
     *
     * @param written gets the path and node of each directory, children first; the wrapper has the empty path
     */
    public TreeBuilder(ImportOptions options, BlockWriter out, BiConsumer<String, DagNode> written) {
        this.options = options;
        this.out = out;
        this.written = written;
        open.add(new DirectoryBuilder("", "", options.shape(), options.all()));
    }

    /** Adds a directory. If it comes twice, the first attributes count. */
    public void directory(List<String> path, EntryAttributes attributes) {
        checkDirectory(path);
        add(TreeEntry.of(path, count, null, attributes));
    }

    /** Adds a file or symbolic link. */
    public void leaf(List<String> path, DagNode node) {
        checkDirectory(path.subList(0, path.size() - 1));
        lastLeaf = path;
        add(TreeEntry.of(path, count, node, EntryAttributes.NONE));
    }

    /** Finds every file that is used as a directory once the entries are sorted. Before that, it finds some early. */
    private void checkDirectory(List<String> path) {
        if (!lastLeaf.isEmpty() && path.size() >= lastLeaf.size() && path.subList(0, lastLeaf.size()).equals(lastLeaf)) {
            throw new IllegalArgumentException("'" + String.join("/", lastLeaf) + "' is a file: expected a directory at '"
                    + String.join("/", path) + "'");
        }
    }

    private void add(TreeEntry entry) {
        if (weight > MAX_WEIGHT) {
            spillUnsorted();
        }
        unsorted.add(entry);
        weight += OVERHEAD + entry.length();
        count++;
    }

    private void spillUnsorted() {
        unsorted.sort(TreeEntry.BY_PATH);
        onDisk.add(unsorted.iterator());
        unsorted.clear();
        weight = 0;
    }

    private Iterator<TreeEntry> sort() {
        if (count > unsorted.size()) {
            spillUnsorted();
            return onDisk.sorted();
        }
        unsorted.sort(TreeEntry.BY_PATH);
        return unsorted.iterator();
    }

    /**
     * Writes at most one directory, or a part of a large one. No entry may be added afterwards.
     *
     * @return whether more is left
     * @throws IllegalArgumentException if a name came twice, or a file is used as a directory
     */
    public boolean write() {
        if (sorted == null) {
            sorted = sort();
            next = sorted.hasNext() ? sorted.next() : null;
        }
        for (int i = 0; next != null; i++) {
            if (i == STEP || !place(next)) {
                return true;
            }
            next = sorted.hasNext() ? sorted.next() : null;
        }
        boolean hasMore = open.size() > (options.wrap() ? 0 : 1);
        if (hasMore) {
            writeInnermost();
        }
        return hasMore;
    }

    /** Puts the entry into its directory. If another directory must end first, it works on that one and returns false. */
    private boolean place(TreeEntry entry) {
        List<String> path = entry.path();
        DagNode node = entry.node();
        List<String> directory = node == null ? path : path.subList(0, path.size() - 1);
        checkDirectory(directory);
        for (int i = 1; i < open.size(); i++) {
            if (i > directory.size() || !open.get(i).name().equals(directory.get(i - 1))) {
                writeInnermost();
                return false;
            }
        }
        for (int i = open.size(); i <= directory.size(); i++) {
            open.add(new DirectoryBuilder(path.get(i - 1), String.join("/", path.subList(0, i)), options.shape(),
                    i == path.size() ? entry.attributes() : options.all()));
        }
        if (node != null) {
            lastLeaf = path;
            attach(path.get(path.size() - 1), node);
        }
        return true;
    }

    private void writeInnermost() {
        DirectoryBuilder directory = open.get(open.size() - 1);
        DagNode node = directory.write(out, STEP);
        if (node != null) {
            open.remove(open.size() - 1);
            written.accept(directory.path(), node);
            attach(directory.name(), node);
        }
    }

    /** Links a node into the innermost open directory, unless it is a root. */
    private void attach(String name, DagNode node) {
        if (open.size() <= (options.wrap() ? 0 : 1)) {
            return;
        }
        open.get(open.size() - 1).add(name, node);
        long total = 0;
        DirectoryBuilder largest = open.get(0);
        for (DirectoryBuilder directory : open) {
            total += directory.weight();
            largest = directory.weight() > largest.weight() ? directory : largest;
        }
        if (total > MAX_WEIGHT) {
            largest.spill();
        }
    }

    /** Gives the space on disk back. Idempotent. */
    @Override
    public void close() {
        open.forEach(DirectoryBuilder::close);
        onDisk.close();
    }
}
