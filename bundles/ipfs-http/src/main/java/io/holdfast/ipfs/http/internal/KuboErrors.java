package io.holdfast.ipfs.http.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.holdfast.model.ClusterException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** What the daemon's refusals become. Source: kubo's RPC ({@code {"Message","Code","Type":"error"}} with status 500). */
final class KuboErrors {
    static final Duration RETRY = Duration.ofSeconds(1);
    private static final int SHOWN = 2048;
    /** Go's texts of ENOSPC and EDQUOT, Windows' of a full disk, and kubo's of a repository at its StorageMax (core/corerepo/gc.go). */
    private static final List<String> NO_SPACE = List.of("no space left on device", "disk quota exceeded", "not enough space on the disk",
            "maximum storage limit exceeded");

    /** What calls end with when kubo is stopped in an orderly way: texts of Go, of boxo's bitswap and pinner, and of kubo's datastores. */
    private static final List<String> STOPPING = List.of("context canceled", "promise channel was closed", "pinner closed", "datastore closed",
            "leveldb: closed", "pebble: closed");

    /** Go's and Windows' texts for a file that cannot be read. A lack of memory or of file handles says nothing about a block. */
    private static final List<String> UNREADABLE = List.of("input/output error", "no such file or directory", "is a directory",
            "not a directory", "permission denied", "structure needs cleaning", "bad message", "Message: EOF", "Message: unexpected EOF",
            "cannot find the file specified.", "cannot find the path specified.", "(cyclic redundancy check).");

    private KuboErrors() {
    }

    /** For an answer of this status, which is not 200. */
    static ClusterException of(String path, int status, String body) {
        String message = message(body);
        if (message != null) {
            return said(path, status, message);
        }
        if (status == 401 || status == 403) {
            // a matter of the configuration, not of this call: what is wanted waits until it is put right
            return new ClusterException.NotReady("IPFS refuses access (" + path + "). Code " + status + ": " + shown(body.strip())
                    + " Set holdfast.ipfs_http.authorization to the AuthSecret of kubo's API.Authorizations", RETRY);
        }
        String text = "IPFS request failed (is it running?) (" + path + "). Code " + status + ": " + shown(body.strip());
        return isProxyFailure(status) ? new ClusterException.NotReady(text, RETRY) : new ClusterException.Refused(text);
    }

    /** Whether a proxy uses this status to say that it cannot reach the daemon. */
    static boolean isProxyFailure(int status) {
        return status >= 502 && status <= 504;
    }

    /** For an error that came after the status 200, in the stream or in its trailer. */
    static ClusterException inStream(String path, int status, String message) {
        return said(path, status, message);
    }

    private static ClusterException said(String path, int status, String message) {
        String text = "IPFS error (" + path + "). Code: " + status + ". Message: " + shown(message);
        boolean missing = (path.startsWith("block/get") || path.startsWith("block/stat")) && (message.contains("could not find") || message.contains("not found"));
        if (missing) {
            return new ClusterException.NotFound(text);
        }
        if (STOPPING.stream().anyMatch(message::endsWith)) {
            return new ClusterException.NotReady(text, RETRY);
        }
        return NO_SPACE.stream().anyMatch(message::contains) ? new ClusterException.NoSpace(text) : new ClusterException.Refused(text);
    }

    /** Whether the daemon said no with a message of this ending. */
    static boolean isRefused(Throwable e, String ending) {
        Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
        return cause instanceof ClusterException.Refused && cause.getMessage().endsWith(ending);
    }

    /** Whether a kubo with {@code Datastore.HashOnRead} has found a block altered. */
    static boolean isHashMismatch(ClusterException e) {
        return isRefused(e, "block in storage has different hash than requested");
    }

    /** Whether kubo cannot read the file of a block, or the file to which its filestore refers. */
    static boolean isUnreadable(ClusterException e) {
        return UNREADABLE.stream().anyMatch(ending -> isRefused(e, ending))
                || e instanceof ClusterException.Refused && e.getMessage().contains("Message: data in file did not match");
    }

    /** Whether this is what kubo says after a garbage collection that has told of errors, each in a line of its own. */
    static boolean isGcSummary(ClusterException e) {
        return isRefused(e, "encountered errors during gc run");
    }

    /** For an answer that is not what the daemon's documentation promises. */
    static ClusterException notUnderstood(String path, String what) {
        return new ClusterException.Internal("IPFS answer not understood (" + path + "): " + shown(what), null);
    }

    static ClusterException notUnderstood(String path, IOException e) {
        String what = e instanceof JsonProcessingException j ? j.getOriginalMessage() : String.valueOf(e.getMessage());
        return notUnderstood(path, what);
    }

    /** What broke a connection, or kept it from being made, in a few words. */
    static String reason(IOException e) {
        if (e instanceof UnknownHostException) {
            return "unknown host " + e.getMessage();
        }
        String text = String.valueOf(e.getMessage());
        return e instanceof ConnectException && text.startsWith("Connection") ? "c" + text.substring(1) : text;
    }

    private static String message(String body) {
        if (!body.startsWith("{")) {
            return null;
        }
        try {
            Map<String, Object> fields = Json.object(body.getBytes(StandardCharsets.UTF_8));
            return fields.get("Message") instanceof String m ? m : null;
        } catch (IOException e) {
            // not the daemon's own error: it is shown as it came
            return null;
        }
    }

    private static String shown(String text) {
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "…";
    }
}
