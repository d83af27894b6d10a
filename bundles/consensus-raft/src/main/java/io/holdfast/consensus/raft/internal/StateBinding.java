package io.holdfast.consensus.raft.internal;

import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.NullMarked;

/**
 * Records which State a raft log belongs to: the file {@value #FILE} holds the log's incarnation and the State's history. This detects a
 * wrong folder {@code state} even on a lone peer or one of two, where a comparison cannot.
 */
@NullMarked
final class StateBinding {
    static final String FILE = "history";

    private final Path file;
    private final String prefix;

    /** The State is not the one that the log was applied to. Neither has been changed. */
    static final class ForeignStateException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        ForeignStateException(String message) {
            super(message);
        }
    }

    /** @param incarnation of the log; an older version leaves the file behind when it begins another log */
    StateBinding(Path folder, long incarnation) {
        file = folder.resolve(FILE);
        prefix = HexFormat.of().toHexDigits(incarnation) + " ";
    }

    /** @throws ForeignStateException if the log was applied to another State */
    void check(State state) throws IOException {
        String bound = read();
        if (bound.startsWith(prefix) && isBindable(state) && state.position() > 0 && !bound.equals(prefix + state.history())) {
            throw new ForeignStateException("the folder state does not belong to this peer's raft log: found the pinset "
                    + state.history() + ", expected " + bound.substring(prefix.length()) + ". Stop the node and put the right folder back,"
                    + " or run 'holdfast state refetch'. If this pinset is the right one, delete " + file + ". See docs/recovery.md");
        }
    }

    /** Records this State as the log's; durable on return. */
    void bind(State state) throws IOException {
        if (!isBindable(state)) {
            Files.deleteIfExists(file);
        } else if (!read().equals(prefix + state.history())) {
            RaftFolder.write(file, prefix + state.history() + "\n");
        }
    }

    /** A State without files of its own may not carry its history through a swap. */
    private static boolean isBindable(State state) {
        return !state.kind().equals(Checkpoint.PORTABLE);
    }

    private String read() throws IOException {
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1).strip() : "";
    }
}
