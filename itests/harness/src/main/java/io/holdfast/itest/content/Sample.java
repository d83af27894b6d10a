package io.holdfast.itest.content;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A file of random bytes, and the blocks that an add with {@link #layout} makes of it. Source: the UnixFS and DAG-PB specifications. */
public final class Sample {
    /** A larger file would need a second level of links. */
    private static final int MAX_LEAVES = 174;
    private static final int UNIXFS_FILE = 2;

    private final List<Block> leaves;
    private final Block root;

    private Sample(List<Block> leaves) {
        if (leaves.size() < 2 || leaves.size() > MAX_LEAVES) {
            throw new IllegalArgumentException("found " + leaves.size() + " leaves, expected 2 to " + MAX_LEAVES);
        }
        this.leaves = List.copyOf(leaves);
        root = new Block(Block.DAG_PB, node(leaves));
    }

    /** Returns a new file of this many leaves. */
    public static Sample random(Random random, int leaves, int leafSize) {
        List<Block> blocks = new ArrayList<>();
        for (int i = 0; i < leaves; i++) {
            blocks.add(leaf(random, leafSize));
        }
        return new Sample(blocks);
    }

    /** Returns a new file that shares only its first leaf with this one. */
    public Sample nextVersion(Random random) {
        List<Block> blocks = new ArrayList<>(leaves);
        for (int i = 1; i < blocks.size(); i++) {
            blocks.set(i, leaf(random, leafSize()));
        }
        return new Sample(blocks);
    }

    public String cid() {
        return root.cid();
    }

    public Block root() {
        return root;
    }

    public List<Block> leaves() {
        return leaves;
    }

    /** The leaves and the root. */
    public List<Block> blocks() {
        List<Block> all = new ArrayList<>(leaves);
        all.add(root);
        return all;
    }

    public byte[] bytes() {
        return Block.concat(leaves.stream().map(Block::bytes).toArray(byte[][]::new));
    }

    public int leafSize() {
        return leaves.get(0).bytes().length;
    }

    /** The parameters of an add that gives {@link #cid}. */
    public String layout() {
        return "cid-version=1&raw-leaves=true&chunker=size-" + leafSize();
    }

    private static Block leaf(Random random, int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return new Block(Block.RAW, bytes);
    }

    private static byte[] node(List<Block> leaves) {
        ByteArrayOutputStream node = new ByteArrayOutputStream();
        ByteArrayOutputStream sizes = new ByteArrayOutputStream();
        long total = 0;
        for (Block leaf : leaves) {
            int size = leaf.bytes().length;
            node.writeBytes(field(2, Block.concat(field(1, leaf.binaryCid()), field(2, new byte[0]), field(3, size))));
            sizes.writeBytes(field(4, size));
            total += size;
        }
        node.writeBytes(field(1, Block.concat(field(1, UNIXFS_FILE), field(3, total), sizes.toByteArray())));
        return node.toByteArray();
    }

    private static byte[] field(int number, byte[] value) {
        return Block.concat(varint(number << 3 | 2), varint(value.length), value);
    }

    private static byte[] field(int number, long value) {
        return Block.concat(varint(number << 3), varint(value));
    }

    private static byte[] varint(long value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        long rest = value;
        for (; rest > 0x7f; rest >>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
        return out.toByteArray();
    }
}
