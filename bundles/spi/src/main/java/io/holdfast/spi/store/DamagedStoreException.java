package io.holdfast.spi.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A store that has lost data, or may have. It was left as it was found. */
public final class DamagedStoreException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Path folder;

    /**
     * Names the folder in the message.
     *
     * @param folder the store's
     * @param what   is wrong, without the folder
     * @param cause  null if nothing failed
     */
    public DamagedStoreException(Path folder, String what, Throwable cause) {
        super(folder + " is damaged: " + what + ". Nothing in it was changed", cause);
        this.folder = folder;
    }

    /** The store's folder, which may be moved away to begin with an empty store. */
    public Path folder() {
        return folder;
    }

    /** Moves the folder to {@code <name>.damaged}, replacing an earlier one, and returns that path. The store then opens empty. */
    public Path setAside() throws IOException {
        Path aside = folder.resolveSibling(folder.getFileName() + ".damaged");
        Folders.delete(aside);
        return Files.move(folder, aside);
    }
}
