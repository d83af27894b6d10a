package io.holdfast.itest.content;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Kubo's default store: one file for each block, in a folder that is named after the next-to-last two letters of its key. */
record FlatfsFiles(Path folder) implements BlockFiles {

    @Override
    public Set<Block> intact(Collection<Block> blocks) throws IOException {
        Set<Block> found = new HashSet<>();
        for (Block block : blocks) {
            try {
                if (Arrays.equals(Files.readAllBytes(file(block)), block.bytes())) {
                    found.add(block);
                }
            } catch (NoSuchFileException expected) {
                // kubo does not have it
            }
        }
        return found;
    }

    @Override
    public boolean alter(Block block) throws IOException {
        byte[] altered = block.bytes().clone();
        altered[altered.length / 2] ^= 1;
        try {
            Files.write(file(block), altered, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    @Override
    public boolean erase(Block block) throws IOException {
        return Files.deleteIfExists(file(block));
    }

    @Override
    public void deleteAll() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".data")).toList()) {
                Files.delete(file);
            }
        }
    }

    private Path file(Block block) {
        String key = block.datastoreKey();
        return folder.resolve(key.substring(key.length() - 3, key.length() - 1)).resolve(key + ".data");
    }
}
