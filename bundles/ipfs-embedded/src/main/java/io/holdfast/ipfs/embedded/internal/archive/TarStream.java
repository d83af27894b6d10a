package io.holdfast.ipfs.embedded.internal.archive;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.FileReader;
import io.holdfast.unixfs.TreeReader;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory as a TAR. Its top entry is named after the CID. An entry that would lie outside of it ends the stream with an error.
 * Close it if you stop before the end. Source: IPIP-288 and the pax format of POSIX.
 */
@NullMarked
public final class TarStream implements ByteStream, AutoCloseable {
    private static final int BLOCK = 512;
    private static final int MAX_DEPTH = 256;
    /** The most characters of a path or of the target of a symbolic link. */
    private static final int MAX_PATH = 8192;

    private final BlockSource source;
    private final Cid root;
    private final TreeReader tree;
    private volatile @Nullable FileReader file;
    private int padding;
    private boolean begun;
    private boolean ended;

    public TarStream(BlockSource source, Cid root) {
        this.source = source;
        this.root = root;
        this.tree = new TreeReader(source);
    }

    @Override
    public CompletionStage<@Nullable ByteBuffer> next() {
        if (!begun) {
            begun = true;
            return entry(root.toString(), root);
        }
        FileReader current = file;
        if (current != null) {
            return current.next().thenApply(bytes -> bytes == null ? endOfFile() : bytes);
        }
        if (tree.depth() == 0) {
            close();
            ByteBuffer end = ended ? null : ByteBuffer.allocate(2 * BLOCK);
            ended = true;
            return CompletableFuture.completedFuture(end);
        }
        return tree.next().thenCompose(next -> next == null ? CompletableFuture.completedFuture(ByteBuffer.allocate(0))
                : entry(limited("path", TarHeader.path(tree.path(), next.name())), next.cid()));
    }

    private static String limited(String what, String text) {
        if (text.length() > MAX_PATH) {
            throw new NotArchivableException("no TAR can hold the " + what + " '" + text.substring(0, 100) + "...': it has " + text.length()
                    + " characters, expected at most " + MAX_PATH);
        }
        return text;
    }

    /** Stops the stream and frees its scratch files. Any thread; idempotent. */
    @Override
    public void close() {
        tree.close();
        FileReader current = file;
        if (current != null) {
            current.close();
        }
    }

    private ByteBuffer endOfFile() {
        file = null;
        return ByteBuffer.allocate(padding);
    }

    private CompletionStage<@Nullable ByteBuffer> entry(String path, Cid cid) {
        return source.get(cid).thenApply(block -> {
            UnixFsNode node = UnixFs.node(cid, block);
            EntryAttributes attributes = UnixFs.attributes(cid, block);
            if (node instanceof UnixFsNode.File found) {
                file = new FileReader(source, found, 0, found.size());
                padding = (int) (-found.size() & BLOCK - 1);
                return TarHeader.file(path, found.size(), attributes);
            }
            if (node instanceof UnixFsNode.Symlink link) {
                return TarHeader.symlink(path, limited("link target", link.target()), attributes);
            }
            if (node instanceof UnixFsNode.Other || tree.depth() == MAX_DEPTH) {
                throw new NotArchivableException("no TAR can hold " + path + ": "
                        + (node instanceof UnixFsNode.Other ? "it is " + node.kind() : "it is deeper than " + MAX_DEPTH + " directories"));
            }
            tree.enter(cid, path);
            return TarHeader.directory(path, attributes);
        });
    }
}
