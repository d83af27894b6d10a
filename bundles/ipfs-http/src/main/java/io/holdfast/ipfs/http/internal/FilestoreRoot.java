package io.holdfast.ipfs.http.internal;

import io.holdfast.model.ClusterException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The folder below which kubo refers to files: the one that holds its repository. */
@NullMarked
record FilestoreRoot(String folder) {
    private static final Pattern OUTSIDE = Pattern.compile("outside ipfs root \\((.+)\\)");

    /** Reads the folder from kubo's refusal of a path outside it, and throws for any other error. Source: boxo, filestore/fsrefstore.go. */
    static FilestoreRoot of(ClusterException refusal) {
        String message = String.valueOf(refusal.getMessage());
        Matcher outside = OUTSIDE.matcher(message);
        if (outside.find()) {
            return new FilestoreRoot(outside.group(1));
        }
        if (message.contains("must be enabled to use nocopy") || message.contains("filestore is not enabled")) {
            throw new ClusterException.Invalid("nocopy: kubo's filestore is not enabled: expected Experimental.FilestoreEnabled=true");
        }
        throw refusal;
    }

    /**
     * The path as kubo keeps it in a reference. Kubo's own check compares only the beginning of the text, so it accepts {@code ..}.
     *
     * @throws ClusterException.Invalid for all but a normalized path below the folder
     */
    String relative(String location) {
        if (location.contains("://")) {
            throw invalid(location, "is a URL");
        }
        String separator = folder.startsWith("/") ? "/" : "\\";
        String prefix = folder.endsWith(separator) ? folder : folder + separator;
        if (!location.startsWith(prefix)) {
            throw invalid(location, "is outside kubo's root");
        }
        String relative = location.substring(prefix.length()).replace(separator, "/");
        if (Stream.of("//", "/./", "/../", "\0").anyMatch(("/" + relative + "/")::contains)) {
            throw invalid(location, "is not normalized");
        }
        return relative;
    }

    private ClusterException invalid(String location, String reason) {
        return new ClusterException.Invalid("nocopy: '" + location + "' " + reason + ": expected the path of a file below " + folder);
    }
}
