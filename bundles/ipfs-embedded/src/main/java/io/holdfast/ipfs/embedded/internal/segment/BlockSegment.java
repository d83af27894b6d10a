package io.holdfast.ipfs.embedded.internal.segment;

import io.holdfast.model.Multihash;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file of blocks. A record has the length of its body, a CRC-32C of length and body, and the body: flags, the length of the
 * multihash, the multihash, and the block. One thread at a time appends, and any thread reads.
 */
@NullMarked
public final class BlockSegment implements Closeable {
    public static final int MAX_BLOCK = 4 << 20;
    /** A record has one byte for the length of its multihash. */
    public static final int MAX_HASH = 255;
    public static final int HEADER = 8;
    static final int FRAME = 8;
    static final int MIN_BODY = 2;
    /** "HFBLKS", then the version of the format. */
    private static final long MAGIC = 0x4846_424c_4b53_0001L;
    private static final long VERSION = 0xffff;

    private final int id;
    private final Path path;
    private final FileChannel channel;
    private final @Nullable Object fileKey;
    private final boolean hasValidHeader;
    private final AtomicBoolean hasShownDamage = new AtomicBoolean();
    private volatile int end;

    private BlockSegment(int id, Path path, FileChannel channel, boolean hasValidHeader) throws IOException {
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
        this.id = id;
        this.path = path;
        this.channel = channel;
        this.fileKey = file.fileKey();
        this.hasValidHeader = hasValidHeader;
        this.end = (int) Math.min(file.size(), Integer.MAX_VALUE);
    }

    /** Fails if the file exists, because another owner of the folder may have begun it. */
    public static BlockSegment create(Path folder, int id) throws IOException {
        Path path = path(folder, id);
        FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            ByteBuffer head = ByteBuffer.allocate(HEADER).putLong(MAGIC).flip();
            while (head.hasRemaining()) {
                channel.write(head, head.position());
            }
            return new BlockSegment(id, path, channel, true);
        } catch (IOException e) {
            channel.close();
            Files.delete(path);
            throw e;
        }
    }

    /** Opens a file, even if its header is damaged. Refuses a later format. */
    static BlockSegment open(Path folder, int id) throws IOException {
        Path path = path(folder, id);
        FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            long found = header(channel);
            // one flipped bit is damage, so a later version must differ in two bits
            if ((found | VERSION) == (MAGIC | VERSION) && Long.bitCount(found ^ MAGIC) > 1) {
                throw new IOException(path + " has format " + (found & VERSION) + ", this version of Holdfast reads " + (MAGIC & VERSION)
                        + ": use the version that wrote it");
            }
            return new BlockSegment(id, path, channel, found == MAGIC);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns 0 if the header is unreadable. */
    private static long header(FileChannel channel) {
        ByteBuffer head = ByteBuffer.allocate(HEADER);
        try {
            return channel.read(head, 0) == HEADER ? head.getLong(0) : 0;
        } catch (IOException badSector) {
            return 0;
        }
    }

    public static Path path(Path folder, int id) {
        return folder.resolve(String.format("%08d.blocks", id));
    }

    public Path path() {
        return path;
    }

    public int id() {
        return id;
    }

    /** The offset behind the last append. */
    public int end() {
        return end;
    }

    public boolean hasValidHeader() {
        return hasValidHeader;
    }

    /** Returns true once. A bad file can hold a million blocks, and the log needs only one of them. */
    public boolean isFirstDamage() {
        return !hasShownDamage.getAndSet(true);
    }

    /** The bytes that a restart would find: 0 if the file was deleted or replaced. The open channel does not notice that. */
    long sizeInFolder() throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return Objects.equals(file.fileKey(), fileKey) ? file.size() : 0;
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    Location append(Multihash hash, byte flags, ByteBuffer data, int stamp) throws IOException {
        ByteBuffer[] parts = {head(hash, flags, data), data.duplicate()};
        Location location = new Location(id, end + parts[0].remaining(), data.remaining(), flags, stamp, false);
        try {
            channel.position(end);
            while (parts[1].hasRemaining() || parts[0].hasRemaining()) {
                channel.write(parts);
            }
        } catch (IOException e) {
            channel.truncate(end);
            throw e;
        }
        end = location.end();
        return location;
    }

    /** The part of a record that precedes the block. */
    private static ByteBuffer head(Multihash hash, byte flags, ByteBuffer data) {
        byte[] multihash = hash.toBytes();
        ByteBuffer head = ByteBuffer.allocate(FRAME + MIN_BODY + multihash.length);
        head.putInt(MIN_BODY + multihash.length + data.remaining()).putInt(0).put(flags).put((byte) multihash.length).put(multihash).flip();
        CRC32C crc = new CRC32C();
        crc.update(head.duplicate().limit(Integer.BYTES));
        crc.update(head.duplicate().position(FRAME));
        crc.update(data.duplicate());
        return head.putInt(Integer.BYTES, (int) crc.getValue());
    }

    /** Whether the file has an undamaged record of exactly these bytes at this location. */
    boolean hasRecord(Location location, Multihash hash, ByteBuffer data) throws IOException {
        int headBytes = FRAME + MIN_BODY + hash.toBytes().length;
        if (location.length() != data.remaining() || location.at() < headBytes || location.end() > sizeInFolder()) {
            return false;
        }
        byte[] record = read(location.at() - headBytes, headBytes + location.length());
        return ByteBuffer.wrap(record, headBytes, location.length()).equals(data)
                && ByteBuffer.wrap(record, 0, headBytes).equals(head(hash, record[FRAME], data));
    }

    /** The block's bytes, unchecked. Throws {@link EOFException} if the file does not reach that far. */
    public byte[] read(Location location) throws IOException {
        return read(location.at(), location.length());
    }

    byte[] read(int at, int length) throws IOException {
        if (at < 0 || length < 0 || length > end - at) {
            throw new EOFException(path + " ends at " + end + ", expected " + length + " bytes at " + at);
        }
        ByteBuffer to = ByteBuffer.allocate(length);
        while (to.hasRemaining()) {
            if (channel.read(to, at + to.position()) < 0) {
                throw new EOFException(path + " ends at " + channel.size() + ", expected " + length + " bytes at " + at);
            }
        }
        return to.array();
    }

    public void truncate(int to) throws IOException {
        channel.truncate(to);
        end = to;
    }

    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
