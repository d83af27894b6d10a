package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.internal.directory.Murmur3;
import java.nio.charset.StandardCharsets;

/** The layout of a sharded directory. Source: the UnixFS specification. */
final class Shards {
    private static final int MURMUR3 = 0x22;
    private static final int MIN_FANOUT = 8;
    private static final int MAX_FANOUT = 1024;
    /** So many levels of 8 links tell all hashes apart. */
    static final int LEVELS = Long.SIZE / 3;

    private Shards() {
    }

    /**
     * Returns the digits with which the link for this name begins; null if the name's hash has too few bits left.
     *
     * @param used the bits of the hash that the levels above have used
     */
    static String slot(String name, int fanout, int used) {
        int bits = Integer.numberOfTrailingZeros(fanout);
        long hash = Murmur3.hash(name.getBytes(StandardCharsets.UTF_8));
        return used + bits > Long.SIZE ? null : String.format("%0" + digits(fanout) + "X", hash << used >>> Long.SIZE - bits);
    }

    /**
     * How many links this node of a sharded directory can have.
     *
     * @throws MalformedBlockException when it is none
     */
    static int fanout(Cid shard, DagPb pb) {
        UnixFsData data = UnixFsData.read(pb.data());
        long fanout = data.fanout();
        if (data.type() != UnixFsData.HAMT || data.hashType() != MURMUR3 || Long.bitCount(fanout) != 1 || fanout < MIN_FANOUT
                || fanout > MAX_FANOUT) {
            throw new MalformedBlockException("sharded directory " + shard + " is of an unknown kind: type " + data.type() + ", fanout " + fanout
                    + ", hash 0x" + Long.toHexString(data.hashType()) + ", expected type 5, a power of 2 from 8 to 1024 and hash 0x22 (murmur3)");
        }
        return (int) fanout;
    }

    /** How many digits of each link's name tell its place. What follows is the name of an entry; nothing = another node. */
    static int digits(int fanout) {
        return Integer.toHexString(fanout - 1).length();
    }
}
