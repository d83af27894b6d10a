package io.holdfast.console.internal;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.felix.service.command.CommandSession;
import org.jspecify.annotations.NullMarked;

/** Resolves the paths in a command against the caller's folder, never against the node's working folder. */
@NullMarked
final class CallerPaths {
    /** The shell sets this variable to the caller's folder, and Gogo's {@code cd} changes it. */
    static final String FOLDER_VARIABLE = "_cwd";

    private CallerPaths() {}

    /**
     * Returns the absolute path for a path or a {@code file:} URI.
     *
     * @throws CommandException if the word is not a path, or if it is relative and the client has not named its folder
     */
    static Path resolve(CommandSession session, String command, String word) {
        if (word.isEmpty()) {
            throw new CommandException(command + ": found an empty word, expected a path");
        }
        try {
            Path path = word.startsWith("file:/") ? Path.of(URI.create(word)) : Path.of(word);
            if (path.isAbsolute()) {
                return withoutDots(path);
            }
            if (session.get(FOLDER_VARIABLE) instanceof File folder) {
                return withoutDots(folder.toPath().resolve(path));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandException(command + ": found " + word + ", expected a path: " + e);
        }
        throw new CommandException(command + ": found " + word + ", expected an absolute path, because the client did not name its folder");
    }

    /** Unlike {@link Path#normalize}, follows a link before {@code .} or {@code ..}, as the system does. */
    private static Path withoutDots(Path path) throws IOException {
        Path resolved = Objects.requireNonNull(path.getRoot());
        for (Path name : path) {
            boolean isDots = name.toString().equals(".") || name.toString().equals("..");
            resolved = (isDots && Files.isSymbolicLink(resolved) ? resolved.toRealPath() : resolved).resolve(name).normalize();
        }
        return resolved;
    }
}
