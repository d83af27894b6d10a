package io.holdfast.cluster.internal.placement;

import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A member, as the others see it now.
 *
 * @param name    its name, or its ID while that is not known
 * @param metrics what it says of itself, by name; of a peer that is away, its last known tags
 * @param silence for how long nothing has been heard of it; null = it is there
 */
@NullMarked
public record PeerView(PeerId peer, String name, Map<String, Metric> metrics, @Nullable Duration silence, boolean isTrusted) {
    /** A peer that says this is to hold nothing any more. */
    public static final String DRAINING = "draining";
    /** What it says then if it is to be no member after that. */
    public static final String LEAVING = "leaving";
    /** What a leaving peer says until other members have confirmed its copies. Older leaders take it for a plain drain. */
    public static final String HANDING_OVER = "handing-over";

    public boolean isAway() {
        return silence != null;
    }

    public boolean isDraining() {
        return metrics.containsKey(DRAINING);
    }

    public boolean isLeaving() {
        return mayLeave() || says(HANDING_OVER);
    }

    /** Whether it is leaving, and waits for no more proofs. */
    public boolean mayLeave() {
        return says(LEAVING);
    }

    private boolean says(String value) {
        Metric draining = metrics.get(DRAINING);
        return draining != null && draining.value().equals(value);
    }

    /** Whether its daemon reports its size, but no room for more pins. */
    public boolean isFull() {
        return !isAway() && metrics.containsKey("reposize") && !metrics.containsKey("freespace");
    }

    /** Whether the peer is there, but reports nothing about its daemon. */
    public boolean lacksDaemon() {
        return !isAway() && !metrics.containsKey("reposize") && !metrics.containsKey("freespace");
    }

    /** Whether it has been away since this peer started, so that its name and its tags are unknown. */
    boolean isUnheard() {
        return isAway() && metrics.isEmpty();
    }

    /** The value of this tag; null = it has none. */
    @Nullable
    String tag(String name) {
        Metric metric = metrics.get("tag:" + name);
        return metric == null ? null : metric.value();
    }

    /** Why it gets no new pins, whatever they are; empty = it does. */
    public String objection(List<String> needed) {
        if (silence != null) {
            return "it has not been heard for " + silence.toSeconds() + " s";
        }
        if (isDraining()) {
            return "it is being drained";
        }
        for (String metric : needed) {
            if (!metrics.containsKey(metric)) {
                return !metric.equals("freespace") ? "it does not say its " + metric
                        : metrics.containsKey("reposize") ? "its IPFS daemon is full" : "its IPFS daemon does not answer";
            }
        }
        return "";
    }

    /** As in a message. */
    @Override
    public String toString() {
        return name.equals(peer.toString()) ? name : name + " (" + peer + ")";
    }
}
