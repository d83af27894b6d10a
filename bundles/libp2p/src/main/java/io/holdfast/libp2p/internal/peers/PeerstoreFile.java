package io.holdfast.libp2p.internal.peers;

import io.holdfast.model.Multiaddr;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * IPFS Cluster's file {@code peerstore}: a multiaddr with {@code /p2p} a line, the best first; lines that do not begin with a slash are
 * comments. The comment {@code # kept for <n> hours} says for how long the addresses below it are kept if they are of no use.
 */
public final class PeerstoreFile {
    private static final Logger LOG = LoggerFactory.getLogger(PeerstoreFile.class);

    private static final Pattern HOURS = Pattern.compile("# kept for (\\d{1,9}) hours\\s*");

    private final Path file;

    public PeerstoreFile(Path file) {
        this.file = file;
    }

    /** What the file says. A line that cannot be read is named in the log and left out; a missing file is empty. */
    List<StoredAddress> read() throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        List<StoredAddress> out = new ArrayList<>();
        long hours = Long.MAX_VALUE;
        int number = 0;
        for (String line : new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", -1)) {
            number++;
            if (line.startsWith("/")) {
                try {
                    Multiaddr address = Multiaddr.parse(line.strip());
                    if (address.peer().isEmpty()) {
                        throw new IllegalArgumentException("it does not end with /p2p/<peer ID>");
                    }
                    out.add(new StoredAddress(address, hours));
                } catch (IllegalArgumentException e) {
                    LOG.warn("{}, line {}: {}; left out", file, number, e.getMessage());
                }
            } else {
                Matcher comment = HOURS.matcher(line);
                hours = comment.matches() ? Long.parseLong(comment.group(1)) : hours;
            }
        }
        return out;
    }

    /** Adds what the file says to this store. */
    void into(LivePeerStore store) throws IOException {
        read().forEach(store::restore);
    }

    @Override
    public String toString() {
        return file.toString();
    }

    /** Replaces the file, atomically. Refuses if {@code peerstore_file} names a file with other content. */
    void write(List<StoredAddress> addresses) throws IOException {
        if (isForeign()) {
            throw new IOException("found other content, expected peer addresses: set peerstore_file to another file");
        }
        StringBuilder text = new StringBuilder();
        long hours = -1;
        for (StoredAddress a : addresses) {
            if (a.hours() != hours) {
                hours = a.hours();
                text.append("# kept for ").append(hours).append(" hours\n");
            }
            text.append(a.address()).append('\n');
        }
        Path next = file.resolveSibling(".holdfast-" + UUID.randomUUID() + ".part");
        try {
            Files.writeString(next, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** A regular file with the default name is ours even if it is damaged. */
    private boolean isForeign() throws IOException {
        if (!Files.isRegularFile(file)) {
            return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        }
        return !file.endsWith("peerstore") && Files.size(file) > 0 && read().isEmpty();
    }
}
