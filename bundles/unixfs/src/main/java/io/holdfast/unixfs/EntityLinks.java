package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The blocks that one file or directory consists of, without those that a directory's entries lead to. Source: {@code dag-scope=entity} of
 * the trustless gateway specification.
 */
@NullMarked
public final class EntityLinks {
    private EntityLinks() {}

    /**
     * A block below another one of the same file or directory.
     *
     * @param start  position of its first byte in the file; 0 in a directory
     * @param length how many bytes of the file are in it and below it; 0 in a directory
     */
    public record Part(Cid cid, long start, long length) {}

    /**
     * The next blocks below this one, in order. Content that is not UnixFS has none.
     *
     * @param block is left as it is
     * @param start position of the first byte of this block in the file
     * @throws MalformedBlockException when the block is not what dag-pb or UnixFS prescribe
     */
    public static List<Part> of(Cid cid, ByteBuffer block, long start) {
        List<Part> parts = new ArrayList<>();
        forEach(cid, block, start, parts::add);
        return parts;
    }

    /** As {@link #of}, but passes each part on and keeps none. */
    public static void forEach(Cid cid, ByteBuffer block, long start, Consumer<Part> parts) {
        if (cid.codec() != Cid.DAG_PB) {
            return;
        }
        DagPb pb = DagPb.read(block);
        if (pb.linkCount() == 0 || pb.data() == null) {
            return;
        }
        UnixFsData data = UnixFsData.read(pb.data());
        if (data.type() == UnixFsData.FILE || data.type() == UnixFsData.RAW) {
            forEachPiece(cid, pb, data, start, parts);
        } else if (data.type() == UnixFsData.HAMT) {
            int digits = Shards.digits(Shards.fanout(cid, pb));
            pb.links().filter(l -> l.name().length() == digits).forEach(l -> parts.accept(new Part(l.cid(), 0, 0)));
        }
    }

    static void forEachPiece(Cid cid, DagPb pb, UnixFsData data, long start, Consumer<Part> parts) {
        UnixFsData.Sizes sizes = data.blockSizes();
        if (sizes.count() != pb.linkCount()) {
            throw new MalformedBlockException("malformed file: block " + cid + " has " + pb.linkCount() + " links and " + sizes.count()
                    + " sizes");
        }
        long at = start + data.ownBytes();
        for (Iterator<DagPb.Link> links = pb.links().iterator(); links.hasNext();) {
            long length = sizes.next();
            parts.accept(new Part(links.next().cid(), at, length));
            at += length;
        }
    }
}
