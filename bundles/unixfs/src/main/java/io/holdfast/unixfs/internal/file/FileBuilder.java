package io.holdfast.unixfs.internal.file;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportOptions;
import io.holdfast.unixfs.internal.chunk.Chunker;
import io.holdfast.unixfs.internal.chunk.ChunkerSpec;
import io.holdfast.unixfs.internal.node.BlockWriter;
import io.holdfast.unixfs.internal.node.DagNode;
import io.holdfast.unixfs.internal.node.LinkBuffer;
import io.holdfast.unixfs.internal.node.UnixFsMessage;
import io.holdfast.unixfs.internal.node.Wire;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** One file after the other into a DAG, at the memory of a few chunks and nodes. */
@NullMarked
public final class FileBuilder implements AutoCloseable {
    private static final int FIRST_BUFFER = 16 * 1024;
    private static final byte[] EMPTY = {};

    private final BlockWriter out;
    private final Chunker chunker;
    private final FileLayout layout;
    private final LeafQueue leaves;
    private final boolean trickle;
    private final boolean rawLeaves;
    /** The most bytes of a chunk, what stands before them in a block, and the length of such a block. */
    private final int longest;
    private final int head;
    private final int full;
    private byte[] buffer = EMPTY;
    private int filled;
    /** The chunk in the buffer is complete. It is written when more bytes come: as the only one it may need attributes. */
    private boolean complete;
    private boolean hasLeaves;

    /** Builds files as these options say. */
    public FileBuilder(ImportOptions options, BlockWriter out) {
        ChunkerSpec spec = ChunkerSpec.parse(options.chunker());
        this.out = out;
        this.chunker = spec.maker().get();
        this.trickle = options.shape().trickle();
        this.layout = trickle ? new TrickleLayout(out, options.shape().fileLinks()) : new BalancedLayout(out, options.shape().fileLinks());
        this.rawLeaves = options.rawLeaves();
        this.leaves = new LeafQueue(out, layout, rawLeaves ? Cid.RAW : Cid.DAG_PB);
        this.longest = spec.longest();
        this.head = rawLeaves ? 0 : headLength(longest);
        this.full = rawLeaves ? longest : head + longest + 1 + Wire.varintLength(longest);
    }

    /** Takes more bytes of the file. */
    public void write(ByteBuffer data) {
        while (data.hasRemaining()) {
            if (complete) {
                leaf(EntryAttributes.NONE);
            }
            int n = Math.min(longest - filled, data.remaining());
            reserve(filled + n);
            data.get(buffer, head + filled, n);
            int end = chunker.end(buffer, head, filled, filled + n);
            if (end > 0) {
                data.position(data.position() - (filled + n - end));
                filled = end;
                complete = true;
            } else {
                filled += n;
            }
        }
    }

    /** Over the first chunk the buffer grows with what comes: a client that sends one byte and then nothing holds no whole chunk. */
    private void reserve(int content) {
        int least = content == longest || hasLeaves ? full : head + content;
        if (buffer.length < least) {
            int length = Math.min(full, Math.max(least, Math.max(FIRST_BUFFER, 2 * buffer.length)));
            byte[] larger = length == full ? out.room(full) : new byte[length];
            System.arraycopy(buffer, 0, larger, 0, buffer.length);
            buffer = larger;
        }
    }

    /** The file has ended. The root carries the attributes, unless it is a bare leaf. */
    public DagNode end(EntryAttributes attributes) {
        if (filled > 0 || !hasLeaves && !trickle) {
            leaf(hasLeaves || trickle ? EntryAttributes.NONE : attributes);
        }
        leaves.flush();
        chunker.reset();
        hasLeaves = false;
        return layout.end(attributes);
    }

    @Override
    public void close() {
        leaves.close();
    }

    private void leaf(EntryAttributes attributes) {
        int bytes = filled;
        byte[] block;
        if (bytes == longest && attributes.isEmpty()) {
            // the buffer was laid out for a full chunk, so it is the block; a new one is made when more bytes come
            block = buffer;
            buffer = EMPTY;
            if (!rawLeaves) {
                frame(block, bytes);
            }
        } else if (rawLeaves) {
            block = Arrays.copyOf(buffer, bytes);
        } else {
            block = EMPTY;
        }
        filled = 0;
        complete = false;
        hasLeaves = true;
        if (rawLeaves || block.length > 0) {
            leaves.add(block, bytes);
        } else {
            leaves.flush();
            layout.add(new FilePart(shortLeaf(bytes, attributes), bytes));
        }
    }

    private DagNode shortLeaf(int bytes, EntryAttributes attributes) {
        UnixFsMessage message = new UnixFsMessage(leafType());
        if (bytes > 0) {
            message.data(Arrays.copyOfRange(buffer, head, head + bytes));
        }
        return message.fileSize(bytes).attributes(attributes).write(out);
    }

    private int leafType() {
        return trickle ? UnixFsMessage.RAW : UnixFsMessage.FILE;
    }

    /** Length of what stands before the bytes of a leaf. */
    private static int headLength(int n) {
        int data = 1 + Wire.varintLength(n);
        return 1 + Wire.varintLength(2 + data + n + data) + 2 + data;
    }

    /** Writes what stands around the bytes of a full chunk. */
    private void frame(byte[] block, int n) {
        block[0] = LinkBuffer.DATA;
        int at = Wire.putVarint(block, 1, 2 + Wire.bytesLength(n) + 1 + Wire.varintLength(n));
        block[at++] = UnixFsMessage.TYPE;
        block[at++] = (byte) leafType();
        block[at++] = UnixFsMessage.DATA;
        at = Wire.putVarint(block, at, n) + n;
        block[at++] = UnixFsMessage.FILE_SIZE;
        Wire.putVarint(block, at, n);
    }
}
