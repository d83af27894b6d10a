package io.holdfast.launcher;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Turns arguments into text for the Gogo console. Nodes of every release read this text in the same way. */
@NullMarked
final class ConsoleText {
    /** Gogo converts such a number back to the same text. It stays bare, because commands such as {@code scr:info} take an id or a name. */
    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");
    /** Text without an open quote or a final backslash, which would reach into the next word. */
    private static final Pattern CLOSED_QUOTES = Pattern.compile("(?s)(?:[^'\"\\\\]|\\\\.|'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\")*+");

    private ConsoleText() {}

    /** Appends each word to the command text as one literal argument. */
    static String command(String text, List<String> words) throws UsageException {
        if (!words.isEmpty() && (text.isBlank() || !CLOSED_QUOTES.matcher(text).matches())) {
            throw new UsageException("exec: found \"" + text + "\" as the first argument, expected a command with no open quote or escape");
        }
        return text + words.stream().map(word -> " " + word(word)).collect(Collectors.joining());
    }

    /** Quotes a word as {@code $'…'}, with a Unicode escape for each character that could be syntax. */
    static String word(String word) {
        if (NUMBER.matcher(word).matches()) {
            return word;
        }
        StringBuilder quoted = new StringBuilder("$'");
        for (char c : word.toCharArray()) {
            if (c == '\'') {
                // Gogo resolves escapes before it removes quotes, so a quote must stand outside them
                quoted.append("'\\'$'");
            } else if ((c < 128 && Character.isLetterOrDigit(c)) || "/.-_:,".indexOf(c) >= 0) {
                quoted.append(c);
            } else {
                quoted.append(String.format("\\u%04x", (int) c));
            }
        }
        return quoted.append('\'').toString();
    }

    /** Quotes a path as an absolute URI, which names the same file whatever the node's folder and locale are. */
    static String path(Path path) {
        return word(path.toAbsolutePath().normalize().toUri().toASCIIString());
    }

    /** Sets the folder of the session through Gogo's own API, for a 0.1.0 node, which ignores the line {@code #folder}. */
    static String changeFolder(Path folder) {
        return "((((${.context} bundle) loadClass 'org.apache.felix.service.command.Job$Utils') current) session) currentDir ((felix:cd "
                + path(folder) + ") toPath)";
    }
}
