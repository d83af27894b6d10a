package io.holdfast.console.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/** The files that {@code add} must not publish: the node's data folder and its keys, under any name. An instance serves one command. */
@NullMarked
final class ProtectedFiles {
    /** Entries of the data folder that may be links to another disk. */
    private static final List<String> LINKABLE = List.of("service.json", "state", "raft", "tracker", "blocks", "copies");
    private static final String TLS_KEY = "ssl_key_file";
    private static final Pattern SECRETS = Pattern.compile("secret|private_key|basic_auth_credentials");

    private final List<Path> keys;
    private final List<Path> roots;
    private final Map<Object, Path> inodes = new HashMap<>();
    private final Set<Long> keySizes = new HashSet<>();

    /** @param tlsKeys paths, absolute or relative to the data folder */
    ProtectedFiles(Path data, List<String> tlsKeys) throws IOException {
        keys = existing(data, Stream.concat(Stream.of("identity.json"), tlsKeys.stream()).toList());
        Path service = data.resolve("service.json");
        if (Files.isReadable(service) && SECRETS.matcher(Files.readString(service, StandardCharsets.ISO_8859_1)).find()) {
            keys.add(service);
        }
        roots = existing(data, Stream.concat(Stream.of("."), LINKABLE.stream()).toList());
        for (Path root : roots) {
            collectInodes(root);
        }
        for (Path key : keys) {
            keySizes.add(Files.size(key));
        }
    }

    /** Lists the TLS keys in the current configuration of all listeners. */
    static List<String> tlsKeys(ConfigurationAdmin admin) {
        try {
            Configuration[] found = admin.listConfigurations("(" + TLS_KEY + "=*)");
            return Stream.ofNullable(found).flatMap(Arrays::stream).map(c -> Objects.toString(c.getProperties().get(TLS_KEY), ""))
                    .filter(name -> !name.isEmpty()).toList();
        } catch (IOException | InvalidSyntaxException e) {
            throw new CommandException("add: cannot look up the node's key files: " + e);
        }
    }

    /** Refuses an argument that is, contains or links to a protected file. */
    void checkArgument(Path path) throws IOException {
        if (!Files.exists(path)) {
            // a broken link
            return;
        }
        Path real = path.toRealPath();
        for (Path root : roots) {
            if (real.startsWith(root) || root.startsWith(real)) {
                throw refusal(path, (real.startsWith(root) ? "belongs to" : "contains") + " the node's data folder (" + root + ")");
            }
        }
        checkEntry(real);
    }

    /** Refuses a key, a copy of one, and a hard link or mount of the node's data. A symbolic link passes: only its text is added. */
    void checkEntry(Path path) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isRegularFile() && keySizes.contains(attributes.size())) {
            for (Path key : keys) {
                if (Files.mismatch(path, key) < 0) {
                    throw refusal(path, "holds the node's private key or secret (" + key + ")");
                }
            }
        }
        Path own = inodes.get(attributes.fileKey());
        // the system reuses the inode of a deleted file
        if (own != null && Files.exists(own) && Files.isSameFile(own, path)) {
            throw refusal(path, "is a file of the node's data folder (" + own + ")");
        }
    }

    private static CommandException refusal(Path path, String reason) {
        return new CommandException("add: found " + path + ", which " + reason + ", expected files that may be published");
    }

    private static List<Path> existing(Path data, List<String> names) throws IOException {
        List<Path> paths = new ArrayList<>();
        for (String name : names) {
            if (Files.exists(data.resolve(name))) {
                paths.add(data.resolve(name).toRealPath());
            }
        }
        return paths;
    }

    private void collectInodes(Path root) throws IOException {
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.fileKey() != null) {
                    inodes.put(attributes.fileKey(), file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                // the stores delete files at any time
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
