package io.holdfast.transfer.internal.switching;

import io.holdfast.model.Cid;
import io.holdfast.spi.store.Folders;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says which connector served last, and which earlier ones still have content to copy. On disk it is a text file:
 *
 * <pre>
 * holdfast connectors 1
 * serving VARIANT DAEMON
 * old VARIANT DAEMON AFTER VISITED COPIED BYTES FAILED
 * </pre>
 *
 * @param daemon the ID of the serving connector's daemon, or {@link #UNKNOWN} if it has never answered
 */
record SwitchRecord(String serving, String daemon, List<Old> olds) {
    static final String UNKNOWN = "-";
    private static final String FORMAT_PREFIX = "holdfast connectors ";

    /**
     * An earlier connector, and how far the current pass over its content has come.
     *
     * @param after the pins up to this CID are done; null at the beginning
     */
    record Old(String daemon, @Nullable Cid after, Transfer progress) {
        static Old of(String variant, String daemon) {
            return new Old(daemon, null, new Transfer(variant, Phase.COPYING, 0, 0, 0, 0, 0, ""));
        }

        String variant() {
            return progress.name();
        }

        Old restarted() {
            return of(variant(), daemon);
        }
    }

    /** A file of a later version, which this one must leave alone. */
    static final class NewerFormatException extends IOException {
        private static final long serialVersionUID = 1L;

        NewerFormatException(String message) {
            super(message);
        }
    }

    SwitchRecord {
        olds = List.copyOf(olds);
    }

    /** Every pass begins again, because its target has changed. */
    SwitchRecord switchedTo(String variant) {
        List<Old> next = new ArrayList<>(without(variant).olds.stream().map(Old::restarted).toList());
        next.add(Old.of(serving, daemon));
        String known = olds.stream().filter(old -> old.variant().equals(variant)).map(Old::daemon).findFirst().orElse(UNKNOWN);
        return new SwitchRecord(variant, known, next);
    }

    SwitchRecord without(String variant) {
        return new SwitchRecord(serving, daemon, olds.stream().filter(old -> !old.variant().equals(variant)).toList());
    }

    SwitchRecord with(Old changed) {
        return new SwitchRecord(serving, daemon,
                olds.stream().map(old -> old.variant().equals(changed.variant()) ? changed : old).toList());
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FORMAT_PREFIX + 1, "serving " + escape(serving) + " " + daemon));
        for (Old old : olds) {
            Transfer at = old.progress;
            lines.add("old " + escape(old.variant()) + " " + old.daemon + " " + Objects.toString(old.after, UNKNOWN) + " " + at.visited()
                    + " " + at.copied() + " " + at.bytes() + " " + at.failed());
        }
        Files.createDirectories(file.getParent());
        Path next = file.resolveSibling(file.getFileName() + ".new");
        Files.write(next, lines, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        Folders.force(file.getParent());
    }

    static SwitchRecord read(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        String format = lines.isEmpty() ? "" : lines.get(0);
        if (format.matches(FORMAT_PREFIX + "\\d+") && !format.equals(FORMAT_PREFIX + 1)) {
            throw new NewerFormatException(file + " has format " + format.substring(FORMAT_PREFIX.length())
                    + ", this version of Holdfast reads 1: use the version that wrote it");
        }
        try {
            if (lines.size() < 2 || !format.equals(FORMAT_PREFIX + 1)) {
                throw new IllegalArgumentException("found '" + format + "', expected '" + FORMAT_PREFIX + "1' and a second line");
            }
            String[] serving = words(lines.get(1), "serving", 3);
            return new SwitchRecord(unescape(serving[1]), serving[2], lines.stream().skip(2).map(SwitchRecord::old).toList());
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    private static Old old(String line) {
        String[] words = words(line, "old", 8);
        return new Old(words[2], words[3].equals(UNKNOWN) ? null : Cid.parse(words[3]), new Transfer(unescape(words[1]), Phase.COPYING,
                Long.parseLong(words[4]), 0, Long.parseLong(words[5]), Long.parseLong(words[6]), Long.parseLong(words[7]), ""));
    }

    private static String[] words(String line, String first, int count) {
        String[] words = line.split(" ", -1);
        if (words.length != count || !words[0].equals(first)) {
            throw new IllegalArgumentException("found '" + line + "', expected " + count + " words that begin with '" + first + "'");
        }
        return words;
    }

    private static String escape(String variant) {
        return URLEncoder.encode(variant, StandardCharsets.UTF_8);
    }

    private static String unescape(String word) {
        return URLDecoder.decode(word, StandardCharsets.UTF_8);
    }
}
