package io.holdfast.simulation.history;

import io.holdfast.model.Cid;
import io.holdfast.simulation.world.Blocks;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportListener;
import io.holdfast.unixfs.ImportOptions;
import io.holdfast.unixfs.Importer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A small file that clients add and pin. Its chunks come from a small alphabet, so the files of a history share blocks and shards.
 *
 * @param blocks    all blocks of its DAG
 * @param isSharded whether clients usually add it in shards
 */
record Content(String name, byte[] bytes, Cid root, Set<Cid> blocks, boolean isSharded) {
    static final int CHUNK = 100;
    static final String CHUNKER = "size-" + CHUNK;
    /** Room for two chunks, or for the root. */
    static final int SHARD_SIZE = 250;

    /** @param chunks one letter for each chunk */
    static Content of(String name, String chunks, boolean isSharded, Blocks known) {
        byte[] bytes = chunks.chars().mapToObj(letter -> Character.toString(letter).repeat(CHUNK)).collect(Collectors.joining())
                .getBytes(StandardCharsets.US_ASCII);
        try (Importer importer = new Importer(new ImportOptions(CHUNKER, 1, true, false, false), known::learn, ImportListener.NONE)) {
            importer.file("file", EntryAttributes.NONE);
            importer.data(ByteBuffer.wrap(bytes));
            importer.endFile();
            Cid root = importer.finish();
            known.name(root, name);
            chunks.chars().forEach(letter -> known.name(
                    Cid.ofRaw(Character.toString(letter).repeat(CHUNK).getBytes(StandardCharsets.US_ASCII)), "'" + (char) letter + "'"));
            return new Content(name, bytes, root, known.below(root, -1), isSharded);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
