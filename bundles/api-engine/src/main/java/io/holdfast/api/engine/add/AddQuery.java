package io.holdfast.api.engine.add;

import io.holdfast.api.engine.Query;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.DagOptions;
import java.time.Clock;
import java.util.Locale;

/**
 * The query of {@code POST /add}.
 *
 * @param params    how to add
 * @param stream    whether lines are sent as they come, rather than one array at the end
 * @param keepsMode whether the entries keep their modes
 * @param keepsTime whether the entries keep the times when they were modified
 * @param output    which lines are sent
 */
public record AddQuery(AddParams params, boolean stream, boolean keepsMode, boolean keepsTime, Output output) {
    /** The lines that the client gets. */
    public enum Output {
        ALL,
        /** Only the last line, because a browser reads nothing until it has sent everything. */
        ROOT, NONE
    }

    /** The same add without any output. */
    public AddQuery silent() {
        return new AddQuery(params, stream, keepsMode, keepsTime, Output.NONE);
    }

    /** @throws ClusterException.Invalid for the first parameter that cannot be read */
    public static AddQuery parse(Query q, Clock clock) {
        return parse(q, clock, false);
    }

    /** As {@link #parse(Query, Clock)}, with a choice of {@link AddParams#pinEach()}. */
    public static AddQuery parse(Query q, Clock clock, boolean pinEach) {
        // pin-update is checked but has no meaning here
        var options = PinQuery.parse(q, clock).withPinUpdate(null);
        String layout = oneOf(q, "layout", "balanced", "trickle");
        String format = oneOf(q, "format", "unixfs", "car");
        boolean stream = q.bool("stream-channels", true);
        String hash = or(q.get("hash"), AddParams.DEFAULT.hash()).toLowerCase(Locale.ROOT);
        int cidVersion = integer(q, "cid-version", hash.equals(AddParams.DEFAULT.hash()) ? 0 : 1);
        if (cidVersion < 0 || cidVersion > 1) {
            throw new ClusterException.Invalid("parameter cid-version invalid");
        }
        // carried by clients, of no meaning to the server, yet refused when unreadable
        q.bool("hidden", false);
        q.bool("recursive", false);
        boolean keepsMode = q.bool("preserve-mode", false);
        boolean keepsTime = q.bool("preserve-mtime", false);
        boolean keeps = keepsMode || keepsTime;
        boolean noCopy = q.bool("nocopy", false);
        if (keeps && noCopy) {
            throw new ClusterException.Invalid("nocopy: found true, expected false: its raw leaves keep neither mode nor time");
        }
        boolean hasRawLeaves = q.bool("raw-leaves", cidVersion > 0 && !keeps);
        if (keeps && hasRawLeaves) {
            throw new ClusterException.Invalid("raw-leaves: found true, expected false: a raw leaf keeps neither mode nor time");
        }
        AddParams params = new AddParams(options, layout, or(q.get("chunker"), AddParams.DEFAULT.chunker()),
                hash, format, cidVersion,
                hasRawLeaves, q.bool("wrap-with-directory", false), q.bool("shard", false),
                q.bool("progress", false), q.bool("local", false), noCopy, q.bool("no-pin", false),
                q.bool("only-hash", false), dag(q), pinEach);
        return new AddQuery(params, stream, keepsMode, keepsTime, q.bool("root-only", false) ? Output.ROOT : Output.ALL);
    }

    private static DagOptions dag(Query q) {
        DagOptions absent = DagOptions.DEFAULT;
        return new DagOptions(q.bool("inline", false) ? integer(q, "inline-limit", 32) : absent.inlineLimit(),
                integer(q, "max-file-links", absent.maxFileLinks()), integer(q, "max-directory-links", absent.maxDirectoryLinks()),
                integer(q, "max-hamt-fanout", absent.maxHamtFanout()));
    }

    private static int integer(Query q, String name, int absent) {
        return q.get(name).isEmpty() ? absent : q.integer(name);
    }

    private static String oneOf(Query q, String name, String one, String other) {
        String value = q.get(name);
        if (value.isEmpty() || value.equals(one) || value.equals(other)) {
            return value;
        }
        throw new ClusterException.Invalid(name + " parameter is invalid");
    }

    private static String or(String value, String absent) {
        return value.isEmpty() ? absent : value;
    }
}
