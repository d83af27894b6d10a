package io.holdfast.cluster.internal.placement;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.Quote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Where a pin may be, by the tags of the peers. Its metadata {@value #KEY} says it: {@code region:eu,region:us,!disk:slow} is a peer whose
 * region is eu or us, and whose disk is not slow. The tag {@code peer} is a peer's name, or its ID.
 */
@NullMarked
public final class PlaceRule {
    /** The metadata key. */
    public static final String KEY = "holdfast/place";
    private static final String PEER = "peer";

    private final Map<String, List<String>> wanted = new TreeMap<>();
    private final Map<String, List<String>> unwanted = new TreeMap<>();

    private PlaceRule() {}

    /** The rule of a pin that may be older than such rules: what cannot be read is none. */
    static PlaceRule of(Pin pin) {
        try {
            return parse(text(pin));
        } catch (ClusterException.Invalid e) {
            return new PlaceRule();
        }
    }

    /** @throws ClusterException.Invalid when the pin's rule cannot be read, or can have no effect */
    public static void check(Pin pin) {
        if (!parse(text(pin)).isEmpty() && pin.everywhere()) {
            throw new ClusterException.Invalid("metadata " + KEY
                    + ": found a pin that is to be everywhere (replication factor -1), expected factors from 1 on");
        }
    }

    static String text(Pin pin) {
        Map<String, String> metadata = pin.options().metadata();
        return metadata == null ? "" : metadata.getOrDefault(KEY, "");
    }

    static PlaceRule parse(String text) {
        PlaceRule rule = new PlaceRule();
        for (String part : text.isBlank() ? new String[0] : text.split(",", -1)) {
            String term = part.strip();
            boolean isUnwanted = term.startsWith("!");
            int colon = term.indexOf(':');
            String tag = colon < 0 ? "" : term.substring(isUnwanted ? 1 : 0, colon).strip();
            String value = term.substring(colon + 1).strip();
            if (tag.isEmpty() || value.isEmpty()) {
                throw new ClusterException.Invalid("metadata " + KEY + ": found " + Quote.of(term)
                        + ", expected <tag>:<value> or !<tag>:<value>, several separated by commas");
            }
            (isUnwanted ? rule.unwanted : rule.wanted).computeIfAbsent(tag, t -> new ArrayList<>()).add(value);
        }
        return rule;
    }

    /** Whether any peer may hold the pin. */
    boolean isEmpty() {
        return wanted.isEmpty() && unwanted.isEmpty();
    }

    /** What it excludes although no member has such a tag, or such a name: most likely it is misspelt. Empty = nothing. */
    String unknown(Collection<PeerView> members) {
        for (Map.Entry<String, List<String>> not : unwanted.entrySet()) {
            for (String value : not.getValue()) {
                boolean isKnown =
                        members.stream().anyMatch(p -> not.getKey().equals(PEER) ? has(p, PEER, value) : p.tag(not.getKey()) != null);
                if (!isKnown) {
                    return "!" + not.getKey() + ":" + value;
                }
            }
        }
        return "";
    }

    /** Why this peer must not hold the pin; empty = it may. */
    String objection(PeerView peer) {
        for (Map.Entry<String, List<String>> want : wanted.entrySet()) {
            if (want.getValue().stream().noneMatch(value -> has(peer, want.getKey(), value))) {
                return "the pin is to be where " + want.getKey() + " is " + String.join(" or ", want.getValue())
                        + found(peer, want.getKey());
            }
        }
        for (Map.Entry<String, List<String>> not : unwanted.entrySet()) {
            for (String value : not.getValue()) {
                if (has(peer, not.getKey(), value)) {
                    return "the pin is not to be where " + not.getKey() + " is " + value;
                }
            }
        }
        return "";
    }

    private static boolean has(PeerView peer, String tag, String value) {
        return tag.equals(PEER) ? value.equals(peer.name()) || value.equals(peer.peer().toString()) : value.equals(peer.tag(tag));
    }

    private static String found(PeerView peer, String tag) {
        String value = tag.equals(PEER) ? "" : peer.tag(tag);
        return value == null ? ", and it has no such tag" : value.isEmpty() ? "" : ", here it is " + value;
    }
}
