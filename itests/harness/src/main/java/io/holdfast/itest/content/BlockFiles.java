package io.holdfast.itest.content;

import java.io.IOException;
import java.util.Collection;
import java.util.Set;

/** The files in which an IPFS daemon keeps its blocks. A test reads and damages them without the daemon's knowledge. */
public interface BlockFiles {

    /** Returns those of these blocks whose bytes are in the files, unaltered. The daemon may regard some of them as garbage. */
    Set<Block> intact(Collection<Block> blocks) throws IOException;

    /** Flips one bit of the block. Returns false if the files do not have the block. */
    boolean alter(Block block) throws IOException;

    /** Deletes the block's file, or overwrites the block with zeros if it shares its file. Returns false as {@link #alter} does. */
    boolean erase(Block block) throws IOException;

    /** Deletes all files that hold blocks. The daemon must not run. */
    void deleteAll() throws IOException;
}
