package io.holdfast.transfer.internal.backup;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.CarImporter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The file beside a CAR file that lists its blocks: {@code magic 8 · (key 8 · offset 4 · length 4)* · CRC-32C 4}. It saves a scan of the
 * CAR file, and it finds the blocks behind a damaged length.
 */
final class CarIndex {
    static final int MAX_BLOCKS = 1 << 16;
    /** "HFCIDX", then the version of the format. */
    private static final long MAGIC = 0x4846_4349_4458_0001L;
    private static final int FRAME_BYTES = Long.BYTES + Integer.BYTES;
    private static final int SECTION_HEAD_BYTES = 1100;

    private CarIndex() {}

    static ByteBuffer encode(List<BlockLocation> blocks) {
        ByteBuffer bytes = ByteBuffer.allocate(FRAME_BYTES + blocks.size() * BlockLocation.BYTES).putLong(MAGIC);
        blocks.forEach(block -> block.write(bytes));
        return bytes.putInt(checksum(bytes.array())).flip();
    }

    /** Returns empty if the index is missing, unreadable or damaged. */
    static Optional<List<BlockLocation>> read(Path index) {
        ByteBuffer bytes;
        try {
            long size = Files.size(index);
            if (size < FRAME_BYTES || size > FRAME_BYTES + MAX_BLOCKS * BlockLocation.BYTES) {
                return Optional.empty();
            }
            bytes = ByteBuffer.wrap(Files.readAllBytes(index));
        } catch (IOException e) {
            return Optional.empty();
        }
        if (bytes.getLong() != MAGIC || bytes.getInt(bytes.limit() - Integer.BYTES) != checksum(bytes.array())) {
            return Optional.empty();
        }
        List<BlockLocation> blocks = new ArrayList<>();
        while (bytes.remaining() > BlockLocation.BYTES) {
            blocks.add(BlockLocation.read(bytes));
        }
        return Optional.of(blocks);
    }

    private static int checksum(byte[] file) {
        CRC32C crc = new CRC32C();
        crc.update(file, 0, file.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    /** Lists the blocks of a CAR file that has no index, up to the first damage. */
    static List<BlockLocation> scan(Path car) {
        List<BlockLocation> blocks = new ArrayList<>();
        try (FileChannel file = FileChannel.open(car)) {
            long size = Math.min(file.size(), Integer.MAX_VALUE);
            for (long at = CarWriter.HEADER_BYTES; at < size && blocks.size() < MAX_BLOCKS;) {
                ByteBuffer head = readAt(file, at, SECTION_HEAD_BYTES);
                int length = varint(head);
                Cid cid = Cid.ofPrefix(head.array(), head.position());
                if (length < cid.size() || length - cid.size() > CarImporter.MAX_BLOCK) {
                    break;
                }
                blocks.add(new BlockLocation(BlockLocation.keyOf(cid), (int) (at + head.position() + cid.size()), length - cid.size()));
                at += head.position() + length;
            }
        } catch (IOException | IllegalArgumentException expected) {
            // the pins that need a later block report it
        }
        return blocks;
    }

    /** The result is shorter if the file ends first. */
    static ByteBuffer readAt(FileChannel file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        for (int read = 0; read >= 0 && bytes.hasRemaining();) {
            read = file.read(bytes, position + bytes.position());
        }
        return bytes.flip();
    }

    /** Returns -1 unless a number of up to 28 bits follows. */
    private static int varint(ByteBuffer in) {
        int value = 0;
        for (int shift = 0; shift < 28 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }
}
