package io.holdfast.consensus.raft.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the folder of the log. A member that began a new log in another folder would found a cluster of its own, so it keeps the old
 * folder. The file {@code raft.folder} names the folder in use, unless that has always been the default.
 */
@NullMarked
final class LogLocation {
    static final Path DEFAULT = Path.of("raft");
    private static final Logger LOG = LoggerFactory.getLogger(LogLocation.class);

    private LogLocation() {}

    /** Returns the folder to use, and records it. */
    static Path choose(Path data, Path configured) throws IOException {
        Path record = data.resolve("raft.folder");
        Path last = data.resolve(Files.exists(record) ? Path.of(Files.readString(record).strip()) : DEFAULT);
        Path next = data.resolve(configured);
        if (next.equals(last)) {
            return next;
        }
        if (new PeersFile(last).listsSeveral() && !new PeersFile(next).listsSeveral()) {
            LOG.error("consensus.raft.data_folder: found {}, expected {}. Raft keeps its folder: a new log would split this peer off its"
                    + " cluster. To change the folder, stop the node and move the folder", next, last);
            return last;
        }
        // a relative path stays right if the data folder is moved or copied
        RaftFolder.write(record, (next.startsWith(data) ? data.relativize(next) : configured) + "\n");
        return next;
    }
}
