package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.add.PinQuery;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.Quote;
import io.holdfast.spi.claim.PinPatch;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The options that a {@code PATCH} names. They are those of a pin, but each is read strictly, and an empty value clears its option. */
@NullMarked
record PatchQuery(PinPatch patch, List<PeerId> peers) {
    private static final List<String> NAMES = List.of("name", "mode", "replication", "replication-min", "replication-max",
            "user-allocations", "expire-at", "expire-in", "origins");
    private static final List<String> NEVER_EMPTY = NAMES.subList(1, 6);
    private static final String META = "meta-";

    /** @throws ClusterException.Invalid if a parameter is unknown or wrong, or if there is none */
    static PatchQuery parse(Query q, Clock clock) {
        check(q);
        PinOptions options = PinQuery.parse(q, clock);
        Map<String, String> named = q.all();
        boolean hasExpiry = named.containsKey("expire-at") || named.containsKey("expire-in");
        List<Multiaddr> origins = options.origins() == null ? List.of() : options.origins();
        PinPatch patch = new PinPatch(named.get("name"), options.replicationMin(), options.replicationMax(),
                named.containsKey("mode") ? options.mode() : null, hasExpiry ? options.expireAt() : null, options.metadata(),
                named.containsKey("origins") ? origins : null);
        List<PeerId> peers = q.value("user-allocations", "peer IDs, separated by commas",
                text -> Arrays.stream(text.split(",", -1)).map(PeerId::parse).toList());
        return new PatchQuery(patch, peers == null ? List.of() : peers);
    }

    private static void check(Query q) {
        String expected = "expected " + String.join(", ", NAMES) + " or " + META + "<key>";
        if (q.all().isEmpty()) {
            throw new ClusterException.Invalid("found no parameter, " + expected);
        }
        q.all().forEach((name, value) -> {
            if (!NAMES.contains(name) && !(name.startsWith(META) && name.length() > META.length())) {
                throw new ClusterException.Invalid("found the parameter " + Quote.of(name) + ", " + expected);
            }
            if (name.equals("mode") && !PinMode.ofText(value).text().equals(value)) {
                throw new ClusterException.Invalid("parameter mode: found " + Quote.of(value) + ", expected recursive or direct");
            }
            if (NEVER_EMPTY.contains(name) && value.isEmpty()) {
                throw new ClusterException.Invalid("parameter " + name + ": found nothing, expected a value");
            }
            if (name.startsWith("replication") && q.integer(name) == 0) {
                throw new ClusterException.Invalid("parameter " + name + ": found " + value + ", expected -1 or a factor of at least 1");
            }
        });
    }
}
