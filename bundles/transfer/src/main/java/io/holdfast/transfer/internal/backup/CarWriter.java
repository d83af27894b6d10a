package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.spi.store.Folders;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes blocks into new CAR files. A file gets its name when it is complete and durable, and never changes afterwards. For one thread.
 *
 * <p>Source: the CARv1 specification.
 */
final class CarWriter implements AutoCloseable {
    static final long FILE_BYTES = 256 << 20;
    /** Version 1 with the root {@code bafkqaaa}, the empty block. A file has no real root, because a DAG may span several files. */
    private static final byte[] HEADER = HexFormat.of().parseHex("19a265726f6f747381d82a4500015500006776657273696f6e01");
    static final int HEADER_BYTES = HEADER.length;

    private final BackupFolder folder;
    private final long fileBytes;
    private final List<BlockLocation> blocks = new ArrayList<>();
    private @Nullable OpenFile open;
    private int size;

    private record OpenFile(Path path, FileChannel channel, OutputStream out, WritableByteChannel data) {}

    CarWriter(BackupFolder folder, long fileBytes) {
        this.folder = folder;
        this.fileBytes = fileBytes;
    }

    void write(Cid cid, ByteBuffer block) throws IOException {
        OpenFile file = open == null ? begin() : open;
        int length = cid.size() + block.remaining();
        for (; length > 0x7f; length >>>= 7, size++) {
            file.out.write(length | 0x80);
        }
        file.out.write(length);
        file.out.write(cid.toBytes());
        size += 1 + cid.size();
        blocks.add(new BlockLocation(BlockLocation.keyOf(cid), size, block.remaining()));
        size += file.data.write(block.duplicate());
        if (size >= fileBytes || blocks.size() == CarIndex.MAX_BLOCKS) {
            finish();
        }
    }

    private OpenFile begin() throws IOException {
        Path path = folder.temporary();
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 18);
        open = new OpenFile(path, channel, out, Channels.newChannel(out));
        out.write(HEADER);
        size = HEADER.length;
        blocks.clear();
        return open;
    }

    /** Makes all blocks so far durable. */
    void finish() throws IOException {
        OpenFile file = open;
        if (file == null) {
            return;
        }
        file.out.flush();
        file.channel.force(true);
        file.channel.close();
        Path index = folder.temporary();
        Files.write(index, CarIndex.encode(blocks).array(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Path car = folder.newCar();
        Files.move(file.path, car);
        open = null;
        Files.move(index, BackupFolder.indexOf(car));
        Folders.force(car.getParent());
    }

    /** Leaves an unfinished file for {@link BackupFolder#close} to delete. */
    @Override
    public void close() throws IOException {
        if (open != null) {
            open.channel.close();
        }
    }
}
