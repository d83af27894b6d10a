package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Reads DAGs: links for walks, paths, nodes. Nothing here blocks or keeps anything. */
public final class UnixFs {
    static final int CBOR = 0x51;
    static final int JSON = 0x0200;
    private static final int MAX_QUOTED_CID = 256;

    private UnixFs() {
    }

    /** A path leads nowhere: the message names the missing name. */
    public static final class NoSuchPathException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NoSuchPathException(String message) {
            super(message, null, false, false);
        }
    }

    /** The bytes of a whole DAG, as its root block states them; empty if its links carry no sizes, or impossible ones. */
    public static OptionalLong dagSize(Cid root, ByteBuffer block) {
        return statedSize(root, block).stream().filter(size -> size >= block.remaining()).findAny();
    }

    private static OptionalLong statedSize(Cid root, ByteBuffer block) {
        if (root.codec() == Cid.DAG_PB) {
            return OptionalLong.of(block.remaining() + DagPb.read(block.duplicate()).links().mapToLong(DagPb.Link::size).sum());
        }
        return root.codec() == Cid.RAW ? OptionalLong.of(block.remaining()) : OptionalLong.empty();
    }

    /** Whether {@link #links} can read this codec. */
    public static boolean canWalk(Cid cid) {
        return switch (cid.codec()) {
            case Cid.RAW, Cid.DAG_PB, Cid.DAG_CBOR, JsonLinks.DAG_JSON, CBOR, JSON -> true;
            default -> false;
        };
    }

    /**
     * The children of this block, in order, as often as they are linked. Blocks of the codecs raw, cbor and json have none.
     * The list can take six times the bytes of the block: prefer {@link #forEachLink} for foreign content.
     *
     * @param block is left as it is
     * @throws MalformedBlockException when the bytes are not what the codec prescribes, or the codec is not supported
     */
    public static List<Cid> links(Cid cid, ByteBuffer block) {
        List<Cid> links = new ArrayList<>();
        forEachLink(cid, block, links::add);
        return links;
    }

    /** As {@link #links}, but passes each link on and keeps none. Returns their number. */
    public static int forEachLink(Cid cid, ByteBuffer block, Consumer<Cid> links) {
        int[] count = {0};
        scanLinks(cid, block, link -> {
            links.accept(DagPb.cid(link));
            count[0]++;
        });
        return count[0];
    }

    static void scanLinks(Cid cid, ByteBuffer block, Consumer<ByteBuffer> links) {
        switch (cid.codec()) {
            case Cid.RAW, CBOR, JSON -> { }
            case JsonLinks.DAG_JSON -> JsonLinks.scan(block, links);
            case Cid.DAG_PB -> DagPb.scan(block, links);
            case Cid.DAG_CBOR -> CborLinks.scan(block, links);
            default -> throw unsupported(cid);
        }
    }

    /**
     * What this block is.
     *
     * @param block is left as it is
     * @throws MalformedBlockException when it is not what its codec or UnixFS prescribes
     */
    public static UnixFsNode node(Cid cid, ByteBuffer block) {
        if (cid.codec() == Cid.RAW) {
            return new UnixFsNode.File(cid, block.remaining());
        }
        if (cid.codec() != Cid.DAG_PB) {
            return new UnixFsNode.Other(cid, switch (cid.codec()) {
                case Cid.DAG_CBOR -> "dag-cbor";
                case JsonLinks.DAG_JSON -> "dag-json";
                case CBOR -> "cbor";
                case JSON -> "json";
                default -> "codec 0x" + Integer.toHexString(cid.codec());
            });
        }
        DagPb pb = DagPb.read(block);
        UnixFsData data = UnixFsData.read(pb.data());
        return switch (data.type()) {
            case UnixFsData.FILE, UnixFsData.RAW -> new UnixFsNode.File(cid, data.bytes());
            case UnixFsData.DIRECTORY -> new UnixFsNode.Directory(cid, new LazyEntries(block));
            case UnixFsData.SYMLINK -> new UnixFsNode.Symlink(cid, target(data));
            case UnixFsData.HAMT -> new UnixFsNode.ShardedDirectory(cid);
            default -> new UnixFsNode.Other(cid, "UnixFS metadata");
        };
    }

    /**
     * What this block says of itself besides its content; {@link EntryAttributes#NONE} when it is not UnixFS or says nothing.
     *
     * @param block is left as it is
     * @throws MalformedBlockException when it is not what its codec or UnixFS prescribes
     */
    public static EntryAttributes attributes(Cid cid, ByteBuffer block) {
        return AttributesReader.read(cid, block);
    }

    private static String target(UnixFsData data) {
        return data.data() == null ? "" : StandardCharsets.UTF_8.decode(data.data().slice()).toString();
    }

    /**
     * Follows a path through directories, dag-cbor and dag-json, and reads what it leads to.
     *
     * @param path names separated by {@code /}; empty ones are passed over; at most 4096 bytes and 256 names
     * @return fails with {@link NoSuchPathException} when a name is not there, with {@link MalformedBlockException} for a block that
     *     cannot be read, with {@link IllegalArgumentException} for a path beyond the bounds, or as the source does
     */
    public static CompletionStage<UnixFsNode> resolve(BlockSource source, Cid root, String path) {
        return lookup(source, root, path).thenCompose(at -> source.get(at).thenApply(block -> node(at, block)));
    }

    /** As {@link #resolve}, without reading what the path leads to: an empty path needs no block at all. */
    public static CompletionStage<Cid> lookup(BlockSource source, Cid root, String path) {
        return PathResolver.resolve(source, root, path).thenApply(found -> {
            if (!found.rest().isEmpty()) {
                throw new NoSuchPathException("'" + String.join("/", found.rest()) + "' under " + found.last() + " is not a link");
            }
            return found.last();
        });
    }

    /** A link can be as large as a block, so a message names only short CIDs. */
    static String quote(Cid cid) {
        return cid.size() > MAX_QUOTED_CID ? "a CID of " + cid.size() + " bytes" : cid.toString();
    }

    static MalformedBlockException unsupported(Cid cid) {
        return new MalformedBlockException("unsupported codec 0x" + Integer.toHexString(cid.codec()) + " of " + quote(cid)
                + ": expected raw, dag-pb, dag-cbor, dag-json, cbor or json");
    }
}
