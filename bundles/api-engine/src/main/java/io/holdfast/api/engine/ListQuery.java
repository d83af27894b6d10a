package io.holdfast.api.engine;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinFilter;
import java.util.Map;
import java.util.TreeMap;

/**
 * What of a listing is wanted, beside IPFS Cluster's own parameters: {@code name}, {@code prefix}, {@code meta.<key>},
 * {@code allocation}, {@code after}, {@code limit}. An empty parameter is as good as none, but for the value of a metadata key.
 *
 * @param after null = from the first
 * @param limit 0 = all
 */
public record ListQuery(PinFilter pins, Cid after, int limit) {
    private static final String META = "meta.";

    /** @throws ClusterException.Invalid for the first parameter that cannot be read: names it, what was found and what is expected */
    public static ListQuery parse(Query q) {
        PinFilter pins = new PinFilter(q.get("name"), q.get("prefix"), metadata(q), q.value("allocation", "a peer ID", PeerId::parse));
        return new ListQuery(pins, q.value("after", "a CID", Cid::parse), limit(q.get("limit")));
    }

    private static Map<String, String> metadata(Query q) {
        Map<String, String> metadata = new TreeMap<>();
        q.all().forEach((name, value) -> {
            if (name.equals(META)) {
                throw new ClusterException.Invalid("parameter meta.: found no key, expected meta.<key>=<value>");
            }
            if (name.startsWith(META)) {
                metadata.put(name.substring(META.length()), value);
            }
        });
        return metadata;
    }

    private static int limit(String text) {
        if (text.isEmpty()) {
            return 0;
        }
        try {
            int limit = Integer.parseInt(text);
            if (limit > 0) {
                return limit;
            }
        } catch (NumberFormatException e) {
            throw badLimit(text);
        }
        throw badLimit(text);
    }

    private static ClusterException badLimit(String text) {
        return new ClusterException.Invalid(
                "parameter limit: found '" + text + "', expected a whole number from 1 to " + Integer.MAX_VALUE);
    }

    /** Whether nothing is asked for that IPFS Cluster does not know. */
    public boolean isEmpty() {
        return pins.isAll() && after == null && limit == 0;
    }
}
