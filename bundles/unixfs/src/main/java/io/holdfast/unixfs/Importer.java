package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.internal.directory.TreeBuilder;
import io.holdfast.unixfs.internal.file.FileBuilder;
import io.holdfast.unixfs.internal.node.BlockWriter;
import io.holdfast.unixfs.internal.node.DagNode;
import io.holdfast.unixfs.internal.node.UnixFsMessage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Makes blocks of entries that come in any order, at constant memory. It writes files as they come, and directories after the last entry.
 * Not thread-safe; blocks as long as its sink and the disk do. After an exception it is of no use. The caller closes it.
 *
 * <p>Bounds: paths of 4096 bytes and 256 components. The listener gets files and links in the order of the upload, then the directories by
 * name, children first. The root is always last.
 *
 * <p>Source: the roots are those of {@code ipfs add}; boxo, ipld/unixfs.
 */
public final class Importer implements BlockImporter {
    private static final int PROGRESS_STEP = 256 * 1024;

    private final ImportOptions options;
    private final ImportListener listener;
    private final BlockWriter out;
    private final FileBuilder file;
    private final TreeBuilder tree;
    private List<String> current;
    private EntryAttributes currentAttributes;
    private String currentName;
    private String progressName;
    private long bytes;
    private long told;
    /** The top-level name of the latest entry; empty if the upload is wrapped. */
    private String rootName = "";
    /** The node of that name, once it is written. Its line waits, because clients take the last line for the root. */
    private DagNode root;
    private boolean entriesEnded;
    private boolean finished;

    /** An importer of one upload. */
    public Importer(ImportOptions options, BlockSink sink, ImportListener listener) {
        this.options = options;
        this.listener = listener;
        this.out = new BlockWriter(options.cids(), sink);
        this.file = new FileBuilder(options, out);
        this.tree = new TreeBuilder(options, out, this::written);
    }

    @Override
    public boolean endDirectories() {
        between();
        entriesEnded = true;
        return tree.write();
    }

    @Override
    public void directory(String path, EntryAttributes attributes) {
        between();
        List<String> parts = EntryPath.split(path);
        if (!parts.isEmpty()) {
            tree.directory(begin(parts), attributes.or(options.all()));
        }
    }

    @Override
    public void symlink(String path, String target, EntryAttributes attributes) {
        between();
        EntryPath.check("target", target);
        List<String> parts = begin(EntryPath.split(path));
        finishLeaf(parts, new UnixFsMessage(UnixFsMessage.SYMLINK).data(target.getBytes(StandardCharsets.UTF_8))
                .attributes(attributes.or(options.all()).withoutMode()).write(out));
    }

    @Override
    public void file(String path, EntryAttributes attributes) {
        between();
        current = begin(EntryPath.split(path));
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
        boolean hasMore = true;
        while (hasMore) {
            hasMore = endDirectories();
        }
        finished = true;
        if (root == null) {
            throw new IllegalArgumentException("the upload has no entries: expected at least one file or directory");
        }
        listener.node(rootName, root.cid(), root.cumulativeSize());
        return root.cid();
    }

    private void progress() {
        told = bytes;
        listener.progress(progressName, bytes);
    }

    private List<String> begin(List<String> parts) {
        if (entriesEnded) {
            throw new IllegalStateException("the entries have ended");
        }
        if (root != null) {
            listener.node(rootName, root.cid(), root.cumulativeSize());
            root = null;
        }
        rootName = options.wrap() || parts.isEmpty() ? "" : parts.get(0);
        return parts;
    }

    private void finishLeaf(List<String> parts, DagNode made) {
        List<String> path = parts.isEmpty() && options.wrap() ? List.of(made.cid().toString()) : parts;
        if (!path.isEmpty()) {
            tree.leaf(path, made);
        }
        written(String.join("/", path), made);
    }

    private void written(String path, DagNode made) {
        if (!options.wrap() && path.indexOf('/') < 0) {
            listener.topLevel(made.cid());
        }
        if (path.equals(rootName)) {
            root = made;
        } else {
            listener.node(path, made.cid(), made.cumulativeSize());
        }
    }

    @Override
    public void close() {
        file.close();
        tree.close();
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
