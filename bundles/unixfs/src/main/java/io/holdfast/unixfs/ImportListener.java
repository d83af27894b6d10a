package io.holdfast.unixfs;

import io.holdfast.model.Cid;

/** Is told of what an {@link Importer} makes, on the thread that feeds it: the lines of the answer to {@code POST /add}. */
public interface ImportListener {
    /**
     * A file, symbolic link or directory is complete.
     *
     * @param name           path with the top-level name; empty for the root that wraps all
     * @param cumulativeSize bytes of all blocks below, itself included, counted as often as they are linked
     */
    void node(String name, Cid cid, long cumulativeSize);

    /**
     * More of a file was read.
     *
     * @param name  path without the top-level name; empty for a single file
     * @param bytes of this file so far
     */
    void progress(String name, long bytes);

    /**
     * A CAR file has been read.
     *
     * @param bytes of all its blocks
     * @param size  of the file that its root is; 0 if it is none, or not in the CAR file
     */
    default void archive(String name, Cid root, long bytes, long size) {
        // most listeners are told of files only
    }

    /** A top-level entry of an upload that is not wrapped is complete. {@link #node} reports it too. */
    default void topLevel(Cid cid) {
        // most listeners need the last root only
    }

    /** A listener that does nothing. */
    ImportListener NONE = new ImportListener() {
        @Override
        public void node(String name, Cid cid, long cumulativeSize) {
            // nobody listens
        }

        @Override
        public void progress(String name, long bytes) {
            // nobody listens
        }
    };
}
