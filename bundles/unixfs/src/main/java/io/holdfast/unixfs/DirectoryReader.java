package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists a directory of any size in small batches. One pull at a time. Close it if you stop before the end. */
@NullMarked
public final class DirectoryReader implements AutoCloseable {
    private static final int BATCH_ENTRIES = 256;
    private static final int BATCH_BYTES = 16 * 1024;

    private final TreeReader tree;

    /** @param directory sharded or not */
    public DirectoryReader(BlockSource source, Cid directory) {
        tree = new TreeReader(source);
        tree.enter(directory, "");
    }

    /**
     * The next entries. A pull reads at most one block.
     *
     * @return null at the end; an empty list does not mean the end; fails with {@link MalformedBlockException} when a block is not part of
     * a directory, or as the source does
     */
    public CompletionStage<@Nullable List<UnixFsNode.Entry>> next() {
        if (tree.depth() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        return tree.next().thenApply(first -> tree.depth() == 0 ? null : batch(first)).whenComplete((entries, e) -> {
            if (entries == null) {
                close();
            }
        });
    }

    private List<UnixFsNode.Entry> batch(UnixFsNode.@Nullable Entry first) {
        List<UnixFsNode.Entry> entries = new ArrayList<>();
        int bytes = 0;
        for (UnixFsNode.Entry entry = first == null ? readyEntry() : first; entry != null; entry = readyEntry()) {
            entries.add(entry);
            bytes += entry.name().length() + entry.cid().size();
            if (entries.size() == BATCH_ENTRIES || bytes >= BATCH_BYTES) {
                break;
            }
        }
        return entries;
    }

    private UnixFsNode.@Nullable Entry readyEntry() {
        return tree.hasEntryReady() ? tree.next().toCompletableFuture().join() : null;
    }

    /** Stops the listing and frees its scratch files. Any thread; idempotent. */
    @Override
    public void close() {
        tree.close();
    }
}
