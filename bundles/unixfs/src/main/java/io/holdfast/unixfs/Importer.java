package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.internal.directory.DirectoryBuilder;
import io.holdfast.unixfs.internal.file.FileBuilder;
import io.holdfast.unixfs.internal.node.BlockWriter;
import io.holdfast.unixfs.internal.node.DagNode;
import io.holdfast.unixfs.internal.node.UnixFsMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes blocks of entries pushed in depth first, at constant memory: the path being filled, a chunk, a node per level. When the entries of
 * the open directories take more than 64 KiB, those of the largest one are moved to a temporary file, so a directory may have any number
 * of them. Not thread-safe; blocks as long as its sink and the disk do. After an exception it is of no use. To be closed.
 *
 * <p>Bounds: paths of 4096 bytes and 256 components. Names and order are those of {@code POST /add}: files and links as they end, then the
 * directories of a top-level entry, deepest first, its root last.
 *
 * <p>Source: the roots are those of {@code ipfs add}; boxo, ipld/unixfs. Differs: when the lines of an entry's directories exceed a
 * megabyte, those that are complete are told before the last file rather than after it.
 */
public final class Importer implements BlockImporter {
    private static final int PROGRESS_STEP = 256 * 1024;
    /** Bytes of entries in memory. */
    private static final int MAX_OPEN = 64 * 1024;
    /** Bytes of names of top-level directories. */
    private static final long MAX_ROOTS = 16L << 20;
    /** So many entries of a large directory are written at a time: some dozens of blocks. */
    private static final int ENTRIES = 512;

    private final ImportOptions options;
    private final ImportListener listener;
    private final BlockWriter out;
    private final FileBuilder file;
    private final List<DirectoryBuilder> open = new ArrayList<>();
    /** The top-level directories that are complete, unless wrapped: their names, and what those weigh. */
    private final Set<String> roots = new HashSet<>();
    private long rootsWeight;
    private final DirectoryLines directories;
    private List<String> current;
    private EntryAttributes currentAttributes;
    private List<String> lastLeaf = List.of();
    private String currentName;
    private String progressName;
    private long bytes;
    private long told;
    private Cid root;
    private boolean finished;

    /** An importer of one upload. */
    public Importer(ImportOptions options, BlockSink sink, ImportListener listener) {
        this.options = options;
        this.listener = listener;
        this.directories = new DirectoryLines(listener);
        this.out = new BlockWriter(options.cids(), sink);
        this.file = new FileBuilder(options, out);
        open.add(new DirectoryBuilder("", "", options.shape(), options.all()));
    }

    @Override
    public boolean endDirectories(String next) {
        between();
        List<String> parts = next == null ? List.of() : EntryPath.split(next);
        int keep = next == null ? 0 : common(parts) + 1;
        if (open.size() <= keep) {
            return false;
        }
        boolean isWritten = open.size() == 1 && !options.wrap() || open.get(open.size() - 1).write(out, ENTRIES) != null;
        if (open.size() == 1) {
            // the root around all stays until finish() tells of it
            return !isWritten;
        }
        if (isWritten) {
            closeLast();
        }
        return !isWritten || open.size() > keep;
    }

    @Override
    public void directory(String path, EntryAttributes attributes) {
        between();
        enter(EntryPath.split(path), attributes.or(options.all()));
    }

    @Override
    public void symlink(String path, String target, EntryAttributes attributes) {
        between();
        EntryPath.check("target", target);
        List<String> parts = leaf(path);
        finishLeaf(parts, new UnixFsMessage(UnixFsMessage.SYMLINK).data(target.getBytes(StandardCharsets.UTF_8))
                .attributes(attributes.or(options.all()).withoutMode()).write(out));
    }

    @Override
    public void file(String path, EntryAttributes attributes) {
        between();
        current = leaf(path);
        currentAttributes = attributes.or(options.all());
        currentName = String.join("/", current);
        progressName = options.wrap() ? currentName : current.size() < 2 ? "" : currentName.substring(current.get(0).length() + 1);
        bytes = 0;
        told = 0;
    }

    @Override
    public void data(ByteBuffer data) {
        inFile();
        if (!options.progress()) {
            file.write(data);
            return;
        }
        int end = data.limit();
        while (data.position() < end) {
            int n = (int) Math.min(end - data.position(), told + PROGRESS_STEP - bytes);
            data.limit(data.position() + n);
            file.write(data);
            bytes += n;
            if (bytes - told >= PROGRESS_STEP) {
                progress();
            }
            data.limit(end);
        }
    }

    @Override
    public void endFile() {
        inFile();
        DagNode made = file.end(currentAttributes);
        if (options.progress()) {
            progress();
        }
        List<String> parts = current;
        current = null;
        finishLeaf(parts, made);
    }

    @Override
    public Cid finish() {
        between();
        closeTo(1);
        finished = true;
        if (options.wrap()) {
            DagNode made = open.get(0).write(out, Integer.MAX_VALUE);
            directories.tell();
            listener.node("", made.cid(), made.cumulativeSize());
            return made.cid();
        }
        if (root == null) {
            throw new IllegalArgumentException("the upload has no entries: expected at least one file or directory");
        }
        return root;
    }

    private void progress() {
        told = bytes;
        listener.progress(progressName, bytes);
    }

    private List<String> leaf(String path) {
        List<String> parts = EntryPath.split(path);
        if (parts.isEmpty() && options.wrap()) {
            throw new IllegalArgumentException("an entry without a name cannot be wrapped with a directory: expected a file name");
        }
        enter(parts.isEmpty() ? parts : parts.subList(0, parts.size() - 1), options.all());
        return parts;
    }

    private void finishLeaf(List<String> parts, DagNode made) {
        lastLeaf = parts;
        String name = parts.isEmpty() ? "" : parts.get(parts.size() - 1);
        listener.node(String.join("/", parts), made.cid(), made.cumulativeSize());
        attach(open.size(), name, made);
    }

    /** Makes this directory the open one: closes what lies beside it, opens what is absent. */
    private void enter(List<String> parts, EntryAttributes attributes) {
        if (!lastLeaf.isEmpty() && parts.size() >= lastLeaf.size() && parts.subList(0, lastLeaf.size()).equals(lastLeaf)) {
            throw new IllegalArgumentException("'" + String.join("/", lastLeaf) + "' is a file: expected a directory above '"
                    + String.join("/", parts) + "'");
        }
        int common = common(parts);
        closeTo(common + 1);
        for (int i = common; i < parts.size(); i++) {
            open.add(new DirectoryBuilder(parts.get(i), String.join("/", parts.subList(0, i + 1)), options.shape(),
                    i + 1 < parts.size() ? options.all() : attributes));
        }
    }

    /** How many components of this path are open directories. */
    private int common(List<String> parts) {
        int common = 0;
        while (common < parts.size() && common + 1 < open.size() && open.get(common + 1).name().equals(parts.get(common))) {
            common++;
        }
        return common;
    }

    private void closeTo(int size) {
        while (open.size() > size) {
            closeLast();
        }
    }

    private void closeLast() {
        DirectoryBuilder closed = open.get(open.size() - 1);
        DagNode made = closed.write(out, Integer.MAX_VALUE);
        open.remove(open.size() - 1);
        directories.add(closed.path(), made);
        if (open.size() == 1 && !options.wrap()) {
            checkRoot(closed.name());
        }
        attach(open.size(), closed.name(), made);
    }

    /** Each would be a root of its own, and only the last is pinned: the entries of the first would silently be missing there. */
    private void checkRoot(String name) {
        if (!roots.add(name)) {
            throw new IllegalArgumentException("directory '" + name + "' comes twice: expected entries depth first");
        }
        rootsWeight += 2L * name.length() + 64;
        if (rootsWeight > MAX_ROOTS) {
            throw new IllegalArgumentException("the upload has " + roots.size() + " directories at the top, '" + name
                    + "' is the last: expected fewer, or one directory around all");
        }
    }

    /** Links a finished node into its parent, the innermost of {@code depth} open directories. */
    private void attach(int depth, String name, DagNode made) {
        if (depth > 1 || options.wrap()) {
            open.get(depth - 1).add(name, made);
            spill();
        } else {
            root = made.cid();
            directories.tell();
        }
    }

    private void spill() {
        long weight = 0;
        DirectoryBuilder largest = open.get(0);
        for (DirectoryBuilder d : open) {
            weight += d.weight();
            largest = d.weight() > largest.weight() ? d : largest;
        }
        if (weight > MAX_OPEN) {
            largest.spill();
        }
    }

    @Override
    public void close() {
        file.close();
        open.forEach(DirectoryBuilder::close);
    }

    private void between() {
        if (finished || current != null) {
            throw new IllegalStateException(finished ? "the import is finished" : "file '" + currentName + "' has not ended");
        }
    }

    private void inFile() {
        if (current == null) {
            throw new IllegalStateException("no file is open");
        }
    }
}
