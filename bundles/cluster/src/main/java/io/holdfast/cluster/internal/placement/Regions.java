package io.holdfast.cluster.internal.placement;

import io.holdfast.model.Metric;
import io.holdfast.model.PeerId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the copies of a pin apart. A region is a group of peers with the same values of the allocator's partitionable metrics, such as
 * {@code tag:region}. The first metric is the coarsest one.
 *
 * <p>An allocator sees only the candidates, and not the peers that hold the pin already. So this class corrects its order.
 */
@NullMarked
final class Regions {
    private final Members members;
    private final List<String> metrics;

    Regions(Members members, List<String> metrics) {
        this.members = members;
        this.metrics = metrics;
    }

    /** Sorts first the peers that share their region with the fewest of these holders. */
    Comparator<PeerId> apartFrom(Collection<PeerId> holders) {
        return Comparator.comparing(peer -> neighbours(peer, holders), Arrays::compare);
    }

    /**
     * Picks up to {@code most} candidates, each as far as possible from the holders and from the earlier picks.
     *
     * @param candidates in the order of preference, which decides between equally good regions
     */
    List<PeerId> pick(List<PeerId> candidates, Collection<PeerId> holders, int most) {
        List<PeerId> left = new ArrayList<>(candidates);
        List<PeerId> all = new ArrayList<>(holders);
        while (!left.isEmpty() && all.size() - holders.size() < most) {
            PeerId best = Collections.min(left, apartFrom(all));
            left.remove(best);
            all.add(best);
        }
        return List.copyOf(all.subList(holders.size(), all.size()));
    }

    /** For each metric, the number of holders that agree with the peer in that metric and in all coarser ones. */
    private int[] neighbours(PeerId peer, Collection<PeerId> holders) {
        int[] counts = new int[metrics.size()];
        PeerView view = members.get(peer);
        for (PeerId holder : holders) {
            PeerView other = members.get(holder);
            if (view != null && other != null) {
                count(view, other, counts);
            }
        }
        return counts;
    }

    private void count(PeerView peer, PeerView holder, int[] counts) {
        for (int level = 0; level < counts.length; level++) {
            Metric own = peer.metrics().get(metrics.get(level));
            if (own == null || !own.partitionable()) {
                continue;
            }
            Metric other = holder.metrics().get(metrics.get(level));
            if (other == null || !other.value().equals(own.value())) {
                return;
            }
            counts[level]++;
        }
    }
}
