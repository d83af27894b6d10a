package io.holdfast.parts.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells whether this peer shares a raft cluster with others. Reads raft's files, because raft's bundle may be stopped or missing. */
@NullMarked
record RaftMembership(Path data) {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMembership.class);

    /** Also true if the files exist but cannot be read. */
    boolean hasOtherMembers() {
        try {
            Path location = data.resolve("raft.folder");
            Path peers = data.resolve(Files.exists(location) ? Files.readString(location).strip() : "raft").resolve("peers");
            return Files.exists(peers) && Files.readAllLines(peers).size() > 1;
        } catch (NoSuchFileException e) {
            // raft has just moved the folder aside
            return false;
        } catch (IOException | InvalidPathException e) {
            LOG.debug("cannot read the raft members in {}", data, e);
            return true;
        }
    }
}
