package io.holdfast.config.internal;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Map;

/** The two files in the data folder. */
public final class ConfigFiles {
    public static final String SERVICE = "service.json";
    private static final String NONE = "none";
    private static final Duration SOURCE_LIMIT = Duration.ofSeconds(30);

    private ConfigFiles() {
    }

    /**
     * Reads and checks {@code service.json} under this environment; without the file everything has its default.
     *
     * @throws ConfigException with all problems
     */
    static Settings settings(Path folder, Map<String, String> env) throws IOException {
        return Checker.check(SERVICE, tree(folder), env);
    }

    /** As {@link #settings}, but refuses a missing file. A running node must not fall back to the open defaults. */
    static Settings existingSettings(Path folder, Map<String, String> env) throws IOException {
        Map<String, Object> tree = tree(folder);
        if (tree == null) {
            throw new ConfigException(SERVICE + ": found no file, expected the configuration");
        }
        return Checker.check(SERVICE, tree, env);
    }

    /** What a check of the folder finds, as one line each; empty when a node can run with it. Writes nothing. */
    public static java.util.List<String> problems(Path folder, Map<String, String> env) {
        try {
            Settings settings = settings(folder, env);
            Identity.read(folder, settings, env);
            return java.util.List.of();
        } catch (ConfigException e) {
            return e.problems();
        } catch (IOException e) {
            return java.util.List.of(words(e));
        }
    }

    /** What went wrong with a file, for the one who can put it right. */
    static String words(IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return denied.getFile() + ": permission denied";
        }
        if (e instanceof NoSuchFileException missing) {
            return missing.getFile() + ": no such file or folder";
        }
        return e.getMessage() == null ? e.toString() : e.getMessage();
    }

    /** What the file says, or the one that it names; null = there is none. */
    static Map<String, Object> tree(Path folder) throws IOException {
        Map<String, Object> tree;
        try {
            tree = Json.read(folder.resolve(SERVICE));
        } catch (NoSuchFileException e) {
            if (Files.isSymbolicLink(folder.resolve(SERVICE))) {
                throw new ConfigException(SERVICE + ": found a broken link to " + Files.readSymbolicLink(folder.resolve(SERVICE))
                        + ", expected a file");
            }
            return null;
        }
        return said(tree) instanceof String url ? remote(url) : tree;
    }

    /** The URL that the configuration is to be read from; null = none. */
    private static Object said(Map<String, Object> tree) {
        Object source = Json.value(tree, Schema.SOURCE);
        if (source != null && !(source instanceof String)) {
            throw new ConfigException(SERVICE + ": source: found " + Values.shown(Schema.SOURCE, source) + ", expected a URL");
        }
        return "".equals(source) ? null : source;
    }

    private static Map<String, Object> remote(String url) {
        Map<String, Object> tree = new RemoteSource(SOURCE_LIMIT).read(url);
        if (said(tree) != null) {
            throw new ConfigException("source: " + url + " names a source itself, expected the configuration");
        }
        return tree;
    }

    /** Differs when the file does: time, size and inode; an editor may replace a file within its clock's resolution. */
    static String stamp(Path file) {
        try {
            BasicFileAttributes a = Files.readAttributes(file, BasicFileAttributes.class);
            return a.lastModifiedTime() + " " + a.size() + " " + a.fileKey();
        } catch (IOException e) {
            return NONE;
        }
    }

    static boolean isThere(String stamp) {
        return !NONE.equals(stamp);
    }
}
