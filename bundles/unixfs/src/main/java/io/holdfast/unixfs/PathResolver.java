package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows a path from block to block: through directories, sharded or not, and through the links of dag-cbor and dag-json. It reads each
 * block on the way once, in the order of the path, and not the one at its end. Source: the path gateway specification, "Traversing
 * remaining path".
 */
@NullMarked
public final class PathResolver {
    /** A dag-cbor block can be nothing but a link, so a path may have more links than names. */
    private static final int MAX_LINKS = 1024;
    /** Callers keep the CIDs of a path, and an identity CID can be as large as a block. */
    private static final int MAX_CID_BYTES = 256 * 1024;

    private final BlockSource source;
    private final List<String> names;
    private final List<Cid> cids = new ArrayList<>();
    /** The block to read next: the last of {@link #cids}, or one of its shards. */
    private Cid at;
    private int namesFound;
    private int hashBitsUsed;
    private int cidBytes;

    /**
     * Where a path leads.
     *
     * @param cids the root, then what each link on the path leads to; the last one is the end
     * @param rest names that lead on inside the last block, to a value that is not a link; mostly none
     */
    public record Resolved(List<Cid> cids, List<String> rest) {
        public Resolved {
            cids = List.copyOf(cids);
            rest = List.copyOf(rest);
        }

        /** The end of the path. */
        public Cid last() {
            return cids.get(cids.size() - 1);
        }
    }

    private PathResolver(BlockSource source, Cid root, List<String> names) {
        this.source = source;
        this.names = names;
        this.at = root;
        cids.add(root);
    }

    /**
     * Follows a path.
     *
     * @param path names separated by {@code /}; empty ones are passed over; at most 4096 bytes and 256 names
     * @return fails with {@link UnixFs.NoSuchPathException} when a name is not there, with {@link MalformedBlockException} for a block that
     *     cannot be read, with {@link IllegalArgumentException} for a path beyond the bounds, or as the source does
     */
    public static CompletionStage<Resolved> resolve(BlockSource source, Cid root, String path) {
        try {
            return AsyncLoop.untilValue(new PathResolver(source, root, EntryPath.split(path))::step);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Reads one block, and returns null if the path continues. */
    private CompletionStage<@Nullable Resolved> step() {
        cidBytes += at.size();
        if (cidBytes > MAX_CID_BYTES) {
            throw new MalformedBlockException("path with " + cidBytes + " bytes of CIDs under " + cids.get(0) + ": expected at most "
                    + MAX_CID_BYTES);
        }
        List<String> rest = names.subList(namesFound, names.size());
        if (rest.isEmpty()) {
            return CompletableFuture.completedFuture(new Resolved(cids, rest));
        }
        if (cids.size() > MAX_LINKS) {
            throw new MalformedBlockException("path with more than " + MAX_LINKS + " links under " + cids.get(0));
        }
        return source.get(at).thenApply(block -> switch (hashBitsUsed > 0 ? Cid.DAG_PB : at.codec()) {
            case Cid.DAG_CBOR -> inDocument(CborPath.follow(block, rest), rest);
            case JsonLinks.DAG_JSON -> inDocument(JsonLinks.follow(block, rest), rest);
            case Cid.DAG_PB -> {
                inDirectory(DagPb.read(block), rest.get(0));
                yield null;
            }
            default -> throw missing(rest.get(0));
        });
    }

    private @Nullable Resolved inDocument(IpldPlace place, List<String> rest) {
        if (place.isMissing()) {
            throw missing(rest.get(place.names()));
        }
        if (place.link() == null) {
            return new Resolved(cids, rest);
        }
        follow(place.link(), place.names());
        return null;
    }

    private void inDirectory(DagPb pb, String name) {
        if (hashBitsUsed > 0 || UnixFsData.isSharded(pb.data())) {
            inShard(pb, name);
        } else {
            // a dag-pb node that is not UnixFS has names too
            follow(pb.links().filter(link -> link.name().equals(name)).findFirst().orElseThrow(() -> missing(name)).cid(), 1);
        }
    }

    private void inShard(DagPb pb, String name) {
        int fanout = Shards.fanout(at, pb);
        String slot = Shards.slot(name, fanout, hashBitsUsed);
        if (slot == null) {
            throw missing(name);
        }
        List<String> wanted = List.of(slot, slot + name);
        DagPb.Link found = pb.links().filter(link -> wanted.contains(link.name())).findFirst().orElseThrow(() -> missing(name));
        if (found.name().equals(slot)) {
            at = found.cid();
            hashBitsUsed += Integer.numberOfTrailingZeros(fanout);
        } else {
            follow(found.cid(), 1);
        }
    }

    private void follow(Cid link, int namesUsed) {
        cids.add(link);
        at = link;
        namesFound += namesUsed;
        hashBitsUsed = 0;
    }

    private UnixFs.NoSuchPathException missing(String name) {
        return new UnixFs.NoSuchPathException("no link named '" + name + "' under " + cids.get(cids.size() - 1));
    }
}
