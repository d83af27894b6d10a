package io.holdfast.itest.content;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The embedded node's store. A record ends with the multihash and the bytes of its block. A block can have several records, of which the
 * last one is in use.
 */
record SegmentFiles(Path folder) implements BlockFiles {

    @Override
    public Set<Block> intact(Collection<Block> blocks) throws IOException {
        Set<Block> found = new HashSet<>();
        for (Path file : files()) {
            String content = read(file);
            for (Block block : blocks) {
                if (content.contains(record(block))) {
                    found.add(block);
                }
            }
        }
        return found;
    }

    @Override
    public boolean alter(Block block) throws IOException {
        byte[] altered = block.bytes().clone();
        altered[altered.length / 2] ^= 1;
        return overwrite(block, altered);
    }

    @Override
    public boolean erase(Block block) throws IOException {
        return overwrite(block, new byte[block.bytes().length]);
    }

    @Override
    public void deleteAll() throws IOException {
        for (Path file : files()) {
            Files.delete(file);
        }
    }

    /** Overwrites all records of the block, so that {@link #intact} does not find a stale one. */
    private boolean overwrite(Block block, byte[] replacement) throws IOException {
        boolean found = false;
        for (Path file : files()) {
            String content = read(file);
            for (int at = content.indexOf(record(block)); at >= 0; at = content.indexOf(record(block), at + 1)) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.SYNC)) {
                    channel.write(ByteBuffer.wrap(replacement), at + block.multihash().length);
                    found = true;
                } catch (NoSuchFileException expected) {
                    // a garbage collection has deleted the file
                }
            }
        }
        return found;
    }

    private static String record(Block block) {
        return Block.text(block.multihash()) + Block.text(block.bytes());
    }

    private static String read(Path file) throws IOException {
        try {
            return Block.text(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(f -> f.toString().endsWith(".blocks")).sorted().toList();
        }
    }
}
