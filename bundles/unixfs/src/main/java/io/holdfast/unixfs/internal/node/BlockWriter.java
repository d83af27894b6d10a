package io.holdfast.unixfs.internal.node;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.BlockSink;
import io.holdfast.unixfs.CidForm;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Names blocks and hands them to the sink. A block that its CID contains is not handed over. One thread. */
@NullMarked
public final class BlockWriter {
    private final CidForm form;
    private final BlockSink sink;

    /** Writes to this sink. */
    public BlockWriter(CidForm form, BlockSink sink) {
        this.form = form;
        this.sink = sink;
    }

    /** An array of exactly this length for a block to be written; its content is anything. */
    public byte[] room(int length) {
        return sink.room(length);
    }

    /** Writes a dag-pb block. */
    public Cid pb(byte[] block) {
        Cid cid = name(Cid.DAG_PB, block);
        put(cid, block);
        return cid;
    }

    /** Whether CIDs hold a hash. If not, {@link #name} refuses a large block. */
    public boolean hashes() {
        return form.hash() != Multihash.IDENTITY;
    }

    /** Computes the CID of a block. Any thread may call this. */
    public Cid name(int codec, byte[] block) {
        if (block.length <= form.inlineLimit()) {
            return Cid.v1(codec, Multihash.of(Multihash.IDENTITY, block));
        }
        if (!hashes()) {
            throw new IllegalArgumentException(
                    "a block of " + block.length + " bytes does not fit into a CID of hash identity: expected at most "
                            + CidForm.MAX_INLINE);
        }
        Multihash hash = Multihash.hash(form.hash(), -1, ByteBuffer.wrap(block));
        return form.version() == 0 && codec == Cid.DAG_PB ? Cid.v0(hash.digest()) : Cid.v1(codec, hash);
    }

    /** Writes a block under the CID that {@link #name} gave. */
    public void put(Cid cid, byte[] block) {
        if (block.length > form.inlineLimit()) {
            sink.put(cid, block);
        }
    }
}
