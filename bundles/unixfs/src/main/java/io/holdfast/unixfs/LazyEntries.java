package io.holdfast.unixfs;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The immutable entries of a directory block, decoded at their first use. Most callers only ask whether a block is a directory. */
@NullMarked
final class LazyEntries extends AbstractList<UnixFsNode.Entry> {
    private final ByteBuffer block;
    private @Nullable List<UnixFsNode.Entry> entries;

    LazyEntries(ByteBuffer block) {
        this.block = ByteBuffer.allocate(block.remaining()).put(block.slice()).flip();
    }

    private synchronized List<UnixFsNode.Entry> entries() {
        if (entries == null) {
            entries = DagPb.read(block).links().map(l -> new UnixFsNode.Entry(l.name(), DagPb.cid(l.hash()), l.size())).toList();
        }
        return entries;
    }

    @Override
    public UnixFsNode.Entry get(int index) {
        return entries().get(index);
    }

    @Override
    public int size() {
        return entries().size();
    }
}
