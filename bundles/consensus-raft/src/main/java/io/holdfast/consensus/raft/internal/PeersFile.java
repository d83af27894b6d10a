package io.holdfast.consensus.raft.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the current members in the text file {@code peers} beside the log. The parts bundle reads it, also while raft is stopped, and lets
 * no other consensus serve while it lists several peers. The file moves aside with the log, which ends that rule.
 */
@NullMarked
final class PeersFile {
    static final String NAME = "peers";
    private static final Logger LOG = LoggerFactory.getLogger(PeersFile.class);

    private final Path file;
    private @Nullable List<String> written;
    private boolean failing;

    PeersFile(Path logFolder) {
        file = logFolder.resolve(NAME);
    }

    boolean exists() {
        return Files.exists(file);
    }

    boolean listsSeveral() throws IOException {
        return exists() && Files.readAllLines(file, StandardCharsets.ISO_8859_1).size() > 1;
    }

    /** Writes the file if the members have changed. After a failure, the next call tries again. */
    synchronized void update(List<String> peers) {
        if (peers.equals(written)) {
            return;
        }
        try {
            RaftFolder.write(file, peers.stream().map(peer -> peer + "\n").collect(Collectors.joining()));
            written = peers;
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn("cannot write the members to {}: {}", file, e.toString());
            }
            failing = true;
        }
    }
}
