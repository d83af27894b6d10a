package io.holdfast.api.proxy.internal.command;

import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.Texts;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GoDuration;
import io.holdfast.model.Multibase;
import io.holdfast.model.Quote;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The command, options and arguments of a request, read by kubo's rules. Source: go-ipfs-cmds 0.16, http/parse.go. */
@NullMarked
public final class KuboRequest {
    private static final String ROOT = "/api/v0/";
    private static final String ARGUMENT = "arg";

    private final KuboCommand command;
    private final List<String> arguments = new ArrayList<>();
    /** Normalized values by long name. Parameters that are no option of the command keep their names and first values. */
    private final Map<String, String> options = new LinkedHashMap<>();

    private KuboRequest(KuboCommand command, List<String> pathArguments, Query query) {
        this.command = command;
        arguments.addAll(pathArguments);
        arguments.addAll(query.every(ARGUMENT));
        query.all().keySet().stream().filter(name -> !name.equals(ARGUMENT)).forEach(name -> put(name, query.every(name)));
    }

    /**
     * Reads a request. One segment of the path may follow the command: it is the first argument.
     *
     * @param path  the path as the client sent it, with its escapes
     * @param query null if there is none
     * @return null if the command does not concern the cluster
     * @throws ClusterException.Invalid if an option has a malformed value, or two different values
     */
    public static @Nullable KuboRequest parse(String path, @Nullable String query) {
        String decoded = unescape(path);
        if (!decoded.startsWith(ROOT)) {
            return null;
        }
        String name = decoded.substring(ROOT.length());
        KuboCommand command = KuboCommand.at(name);
        if (command != null) {
            return new KuboRequest(command, List.of(), Query.parse(query));
        }
        int slash = name.lastIndexOf('/');
        command = slash < 0 ? null : KuboCommand.at(name.substring(0, slash));
        return command == null ? null : new KuboRequest(command, List.of(name.substring(slash + 1)), Query.parse(query));
    }

    private static String unescape(String path) {
        try {
            return Texts.unescape(path, false);
        } catch (IllegalArgumentException e) {
            // no command has such a name, but its last argument may
            return path;
        }
    }

    private void put(String name, List<String> values) {
        KuboOption option = command.option(name);
        if (option == null) {
            options.put(name, values.get(0));
            return;
        }
        for (String value : values) {
            String normalized = option.normalize(value);
            String earlier = options.putIfAbsent(option.name(), normalized);
            if (earlier != null && !earlier.equals(normalized)) {
                throw option.invalid(normalized, "only one value, but the request also has " + Quote.of(earlier));
            }
        }
    }

    /** @throws ClusterException.Invalid if the cluster cannot do what an option asks for; the message names the option */
    public void requireSupported() {
        options.forEach((name, value) -> {
            KuboOption option = command.option(name);
            if (option != null) {
                option.requireSupported(value);
            }
        });
    }

    public KuboCommand command() {
        return command;
    }

    /** Whether kubo would run this command without making a pin, so that the cluster has nothing to do. */
    public boolean isOnlyForKubo() {
        boolean pins = command == KuboCommand.DAG_IMPORT ? flag("pin-roots", !flag("local-only", false)) : flag("pin", false);
        return command.isRunByKubo() && !pins;
    }

    /** The arguments in the path and the query. {@link BodyArguments} reads those in the body. */
    List<String> arguments() {
        return arguments;
    }

    boolean flag(String name, boolean absent) {
        return options.containsKey(name) ? text(name).equals("true") : absent;
    }

    /** Empty if the option is absent. */
    String text(String name) {
        return options.getOrDefault(name, "");
    }

    /** The options as a query, with long names and normalized values. The given ones replace those of the request. */
    public String queryWith(Map<String, String> replaced) {
        Map<String, String> all = new LinkedHashMap<>(options);
        all.putAll(replaced);
        return all.entrySet().stream().map(option -> escape(option.getKey()) + "=" + escape(option.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Null if the command has no time limit. */
    @Nullable
    Duration timeout() {
        try {
            return options.containsKey("timeout") ? GoDuration.parse(text("timeout")) : null;
        } catch (IllegalArgumentException e) {
            throw new ClusterException.Invalid("timeout: found " + Quote.of(text("timeout")) + ", expected a duration such as 30s");
        }
    }

    /** Writes the CIDs of the answer. Source: kubo 0.43, core/commands/cmdenv/cidbase.go. */
    Function<Cid, String> cidEncoder() {
        String name = text("cid-base");
        Multibase base = name.isEmpty() ? Multibase.BASE32 : base(name);
        boolean upgrades = flag("upgrade-cidv0-in-output", !name.isEmpty() && base != Multibase.BASE58_BTC);
        return cid -> cid.version() == 0 && !upgrades ? cid.toString() : cid.toV1().toString(base);
    }

    private static Multibase base(String name) {
        return Arrays.stream(Multibase.values()).filter(base -> base.inGo() && (base.text().equals(name) || base.prefix().equals(name)))
                .findAny().orElseThrow(() -> new ClusterException.Invalid(
                        "cid-base: found " + Quote.of(name) + ", expected a multibase such as base32 or base58btc"));
    }
}
