package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.DagWalker.Step;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lists nested directories, sharded or not, depth first and in a fixed amount of heap. A shard that a directory links to several times
 * is listed once. One call at a time; the caller closes it.
 */
@NullMarked
public final class TreeReader implements AutoCloseable {
    // The depth of a step is one of these two kinds, or else the level of a block in its directory.
    private static final int ENTRY = -1;
    private static final int END_OF_DIRECTORY = -2;

    private final BlockSource source;
    private final DagWalker walker = new DagWalker(WalkScale.DAG);
    private String path = "";
    private int depth;
    /** Numbers the directories, because different directories may share a shard. The steps of blocks carry it as {@code from}. */
    private long entered;

    /** Creates a reader that has not entered a directory yet. */
    public TreeReader(BlockSource source) {
        this.source = source;
    }

    /** Lists this directory next. The rest of the current directory follows it. */
    public void enter(Cid directory, String directoryPath) {
        walker.push(new Step(directory, END_OF_DIRECTORY, 0, 0, path));
        walker.push(new Step(directory, 0, ++entered, 0, ""));
        path = directoryPath;
        depth++;
    }

    /** Returns the path with which the current directory was entered. */
    public String path() {
        return path;
    }

    /** Returns the number of unfinished directories: 0 at the end. */
    public int depth() {
        return depth;
    }

    /**
     * Takes one step, which reads at most one block.
     *
     * @return an entry of the current directory, or null if this step found none; fails with {@link MalformedBlockException} if a block is
     *     not part of a directory, or as the source does
     */
    public CompletionStage<UnixFsNode.@Nullable Entry> next() {
        try {
            Step step = walker.next();
            return step == null ? CompletableFuture.completedFuture(null) : take(step);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<UnixFsNode.@Nullable Entry> take(Step step) {
        if (step.depth() == ENTRY) {
            return CompletableFuture.completedFuture(new UnixFsNode.Entry(step.name(), step.cid(), step.to()));
        }
        if (step.depth() == END_OF_DIRECTORY) {
            path = step.name();
            depth--;
            return CompletableFuture.completedFuture(null);
        }
        return source.get(step.cid()).thenApply(block -> {
            expand(step, block);
            return null;
        });
    }

    /** Returns whether the next step gives an entry without reading a block. */
    boolean hasEntryReady() {
        return walker.siblings(1).stream().anyMatch(step -> step.depth() == ENTRY);
    }

    private void expand(Step step, ByteBuffer block) {
        if (step.cid().codec() != Cid.DAG_PB) {
            throw new MalformedBlockException("not a directory: " + step.cid());
        }
        DagPb pb = DagPb.read(block);
        if (step.depth() > 0 || UnixFsData.isSharded(pb.data())) {
            expandShard(step, pb);
        } else if (UnixFsData.read(pb.data()).type() == UnixFsData.DIRECTORY) {
            walker.pushAll(steps -> pb.links().map(link -> entry(link, 0)).forEach(steps));
        } else {
            throw new MalformedBlockException("not a directory: " + step.cid());
        }
    }

    private void expandShard(Step shard, DagPb pb) {
        int digits = Shards.digits(Shards.fanout(shard.cid(), pb));
        walker.pushAll(steps -> {
            pb.links().filter(link -> link.name().length() > digits).map(link -> entry(link, digits)).forEach(steps);
            if (shard.depth() + 1 < Shards.LEVELS) {
                pb.links().filter(link -> link.name().length() <= digits).map(DagPb.Link::cid)
                        .filter(cid -> walker.visit(new Step(cid, 0, shard.from(), 0, "")))
                        .map(cid -> new Step(cid, shard.depth() + 1, shard.from(), 0, "")).forEach(steps);
            }
        });
    }

    private static Step entry(DagPb.Link link, int digits) {
        int length = link.nameBytes().remaining() - digits;
        if (length > EntryPath.MAX_BYTES) {
            throw new MalformedBlockException("unsupported directory: a name has " + length + " bytes, expected at most "
                    + EntryPath.MAX_BYTES);
        }
        return new Step(link.cid(), ENTRY, 0, link.size(), link.name().substring(digits));
    }

    /** Stops the listing and frees its scratch files. Any thread; idempotent. */
    @Override
    public void close() {
        walker.close();
    }
}
