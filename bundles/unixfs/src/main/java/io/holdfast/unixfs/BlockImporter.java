package io.holdfast.unixfs;

import io.holdfast.model.Cid;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Takes the entries of an upload, in any order, and makes blocks of them. Not thread-safe. After an exception it is of no use. */
@NullMarked
public interface BlockImporter extends AutoCloseable {
    /**
     * Writes some blocks of the directories, after the last entry. A caller that repeats it while it returns true bounds how many blocks
     * come from one call. Otherwise {@link #finish} writes all that is left.
     *
     * @return whether more are left
     * @throws IllegalArgumentException if a name came twice, or a file is used as a directory
     */
    default boolean endDirectories() {
        return false;
    }

    /**
     * A directory, before or after its children. Missing parents are made. If it comes twice, the first attributes count.
     *
     * @throws IllegalArgumentException when the path is not acceptable or lies below a file
     */
    void directory(String path, EntryAttributes attributes);

    /** A directory without attributes of its own. */
    default void directory(String path) {
        directory(path, EntryAttributes.NONE);
    }

    /**
     * A symbolic link.
     *
     * @throws IllegalArgumentException when the path or the target is not acceptable
     */
    void symlink(String path, String target, EntryAttributes attributes);

    /** A symbolic link without attributes of its own. */
    default void symlink(String path, String target) {
        symlink(path, target, EntryAttributes.NONE);
    }

    /**
     * A file begins; its bytes follow. An empty path is a file without a name; a wrapper lists it under its CID.
     *
     * @throws IllegalArgumentException when the path is not acceptable or lies below a file
     */
    void file(String path, EntryAttributes attributes);

    /** A file without attributes of its own begins. */
    default void file(String path) {
        file(path, EntryAttributes.NONE);
    }

    /** More bytes of the file; all are taken. */
    void data(ByteBuffer data);

    /** The file has ended. */
    void endFile();

    /**
     * Everything has come.
     *
     * @return the root: the directory around all if wrapped, else the top-level entry of the last path
     * @throws IllegalArgumentException when there was no entry at all, or a name came twice
     */
    Cid finish();

    /** Gives back what is held, also after an exception. Idempotent. */
    @Override
    void close();
}
