package io.holdfast.config.internal;

import io.holdfast.model.Multiaddr;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * What a new data folder holds, whole before any of it is written.
 *
 * @param isNew      whether the identity is
 * @param peerstore  the file's name; where the host looks for other peers' addresses
 * @param others     these addresses; empty = no such file
 */
@NullMarked
record PeerFiles(Path folder, Identity identity, boolean isNew, String service, String peerstore, List<Multiaddr> others) {
    static final String PEERSTORE = "peerstore";

    /** The name of the file with other peers' addresses. */
    static String peerstore(Settings settings) {
        String name = settings.text(Schema.CLUSTER, "peerstore_file");
        return name == null || name.isEmpty() ? PEERSTORE : name;
    }

    /** {@code service.json} last: a folder that has one is whole. */
    void write() throws IOException {
        if (!others.isEmpty() && !holdsAddresses(folder.resolve(peerstore))) {
            PrivateFiles.requireFreeOrSame(folder.resolve(peerstore), "");
        }
        PrivateFiles.folder(folder);
        if (isNew) {
            identity.write(folder.resolve(Identity.FILE));
        }
        if (!others.isEmpty()) {
            PrivateFiles.write(folder.resolve(peerstore), others.stream().map(a -> a + "\n").collect(Collectors.joining()));
        }
        PrivateFiles.write(folder.resolve(ConfigFiles.SERVICE), service);
    }

    private static boolean holdsAddresses(Path file) throws IOException {
        return Files.isRegularFile(file)
                && Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream().anyMatch(line -> line.matches("/.*(p2p|ipfs)/.+"));
    }

    boolean hasIdentityFile() {
        return isNew || Files.exists(folder.resolve(Identity.FILE));
    }
}
