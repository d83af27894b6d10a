package io.holdfast.cluster.internal.add;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.ipfs.ReferenceUpload;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** The blocks of an add with {@code nocopy}. The daemon beside this peer refers to the files, and the add fails if that daemon fails. */
@NullMarked
final class ReferencedBlocks implements BlockOutput {
    private final BlockStreamer blocks;
    private final PeerId self;
    private final ReferenceUpload upload;

    /** The streamer puts the blocks for this peer into the upload, and closes it. */
    ReferencedBlocks(BlockStreamer blocks, PeerId self, ReferenceUpload upload) {
        this.blocks = blocks;
        this.self = self;
        this.upload = upload;
    }

    @Override
    public void beginFile(String path, String location) {
        if (location.isEmpty()) {
            throw new ClusterException.Invalid(
                    "nocopy: the file '" + path + "' comes without its path: expected the header abspath-encoded or abspath in its part");
        }
        upload.beginFile(location);
    }

    @Override
    public CompletionStage<Void> endFile() {
        return upload.endFile();
    }

    @Override
    public List<PeerId> allocations() {
        return blocks.allocations();
    }

    @Override
    public void put(Cid cid, byte[] block) {
        blocks.put(cid, block);
    }

    @Override
    public CompletionStage<Void> room(long limit) {
        return blocks.room(limit).thenRun(() -> blocks.require(self));
    }

    @Override
    public CompletionStage<Void> finish() {
        return blocks.finish().thenRun(() -> blocks.require(self));
    }

    @Override
    public List<PeerId> without() {
        return blocks.without();
    }

    @Override
    public List<FirstCopy.Holder> holders() {
        return blocks.holders();
    }

    @Override
    public void close() {
        blocks.close();
    }
}
