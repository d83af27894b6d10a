package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.placement.PlaceRule;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import io.holdfast.spi.consensus.Reallocation;
import io.holdfast.spi.request.RequestChange;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Which pins are allowed, with IPFS Cluster's texts. Source: ipfs-cluster 1.1.6, cluster.go. */
final class PinRules {
    /** Trackers, events and each index key hold the whole CID. */
    private static final int MAX_CID_BYTES = 8192;

    private static final String FACTOR = "cluster.replication_factor_";

    private PinRules() {}

    /**
     * Checks a pair of replication factors.
     *
     * @throws ClusterException.Refused says which is wrong
     */
    static void checkFactors(int min, int max) {
        if (min == 0 || max == 0) {
            throw new ClusterException.Refused(FACTOR + "min and max must be set");
        }
        if (min > max) {
            throw new ClusterException.Refused(FACTOR + "min is larger than max: found " + min + " and " + max);
        }
        if (min < -1) {
            throw new ClusterException.Refused(FACTOR + "min is wrong");
        }
        if (max < -1) {
            throw new ClusterException.Refused(FACTOR + "max is wrong");
        }
        if ((min == -1) != (max == -1)) {
            throw new ClusterException.Refused(FACTOR + "min and max must be -1 when one of them is");
        }
    }

    /**
     * Fills in what the pin leaves open and checks it.
     *
     * @param existing the pin that is there already; null = none
     */
    static Pin prepare(Pin pin, Pin existing, ClusterConfig config, Instant now) {
        if (existing == null) {
            checkSize("cid", pin.cid());
        }
        checkSize("reference", pin.reference());
        checkSize("pin_update", pin.options().pinUpdate());
        PinOptions o = pin.options();
        int min = o.replicationMin() == 0 ? config.replicationMin() : o.replicationMin();
        int max = o.replicationMax() == 0 ? config.replicationMax() : o.replicationMax();
        checkFactors(min, max);
        Pin full = pin.withOptions(o.withReplication(min, max).withMetadata(withoutMarks(o.metadata())));
        PlaceRule.check(full);
        // not Pin.expiredAt: to that the start of the epoch is no expiry, as nothing is stored for it
        if (!o.expireAt().equals(Times.ZERO) && o.expireAt().isBefore(now)) {
            throw new ClusterException.Refused("pin.ExpireAt set before current time");
        }
        if (existing != null) {
            checkRepin(full, existing);
        }
        return full.withTimestamp(now);
    }

    /**
     * Only the cluster says that a pin moves, is held by requests alone, or is part of an upload: a client may send what it once read of
     * such a pin.
     */
    private static Map<String, String> withoutMarks(Map<String, String> metadata) {
        return without(metadata, PinRules::isMark);
    }

    static boolean isMark(String key) {
        return key.startsWith(Reallocation.MARK) || key.equals(RequestChange.MARK) || key.equals(AbandonedShards.MARK);
    }

    private static Map<String, String> without(Map<String, String> metadata, Predicate<String> marks) {
        if (metadata == null || metadata.keySet().stream().noneMatch(marks)) {
            return metadata;
        }
        Map<String, String> others = new TreeMap<>(metadata);
        others.keySet().removeIf(marks);
        return others;
    }

    static void checkSameType(Pin pin, Pin existing) {
        if (pin.type() != existing.type()) {
            throw new ClusterException.Refused("cannot repin CID with different tracking method, clear state with pin rm to proceed. New: "
                    + pin.type().text() + ". Was: " + existing.type().text());
        }
    }

    private static void checkRepin(Pin pin, Pin existing) {
        checkSameType(pin, existing);
        if (existing.maxDepth() < 0 && pin.maxDepth() == 0) {
            throw new ClusterException.Refused("cannot repin a CID which is already pinned in recursive mode "
                    + "(new pin is pinned as direct). Unpin it first.");
        }
        checkType(pin);
    }

    /** Whether its fields fit its type. */
    static void checkType(Pin pin) {
        switch (pin.type()) {
            case DATA -> refuse(pin.reference() != null, "data pins should not reference other pins");
            case SHARD -> refuse(pin.maxDepth() != 1 && pin.maxDepth() != 2, "must pin shards go depth 1 or 2");
            case CLUSTER_DAG -> {
                refuse(pin.maxDepth() != 0, "must pin roots directly");
                refuse(pin.reference() == null, "clusterDAG pins should reference a Meta pin");
            }
            case META -> {
                refuse(pin.allocations() != null && !pin.allocations().isEmpty(), "meta pin should not specify allocations");
                refuse(pin.reference() == null, "metaPins should reference a ClusterDAG");
            }
            case BAD -> throw new ClusterException.Refused("unrecognized pin type");
        }
    }

    private static void refuse(boolean wrong, String text) {
        if (wrong) {
            throw new ClusterException.Refused(text);
        }
    }

    /** The pin that replaces {@code from}: a copy for another CID; only a name and a future expiry of the request count. */
    static Pin update(Pin request, Pin from, Instant now) {
        checkSize("cid", request.cid());
        if (from.type() != PinType.DATA) {
            throw new ClusterException.Refused("this pin type cannot be updated");
        }
        PinOptions o = from.options().withPinUpdate(from.cid())
                .withMetadata(without(from.options().metadata(), RequestChange.MARK::equals));
        if (!request.options().name().isEmpty()) {
            o = o.withName(request.options().name());
        }
        if (request.options().expireAt().isAfter(now)) {
            o = o.withExpireAt(request.options().expireAt());
        }
        return from.withCid(request.cid()).withOptions(o).withTimestamp(now);
    }

    /** Whether this pin may be removed by itself: what has expired may, since all parts of some content expire together. */
    static void checkUnpin(Pin pin, Instant now) {
        if (pin.expiredAt(now)) {
            return;
        }
        switch (pin.type()) {
            case SHARD -> throw new ClusterException.Refused("cannot unpin a shard directly. Unpin content root CID instead");
            case CLUSTER_DAG -> throw new ClusterException.Refused("cannot unpin a Cluster DAG directly. Unpin content root CID instead");
            case DATA, META, BAD -> {
            }
        }
    }

    private static void checkSize(String field, Cid cid) {
        if (cid != null && cid.size() > MAX_CID_BYTES) {
            throw new ClusterException.Invalid(field + ": found " + cid.size() + " bytes, expected at most " + MAX_CID_BYTES);
        }
    }
}
