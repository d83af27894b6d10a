package io.holdfast.spi.claim;

import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.model.PinType;
import io.holdfast.model.Times;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The factors, expiry and place rule that a root requires of its parts.
 *
 * @param place the rule that says which peers may hold a shard; empty allows all
 */
@NullMarked
record ShardTerms(int replicationMin, int replicationMax, Instant expireAt, String place) {
    static final String PLACE = "holdfast/place";

    static ShardTerms of(Pin root) {
        PinOptions options = root.options();
        return new ShardTerms(options.replicationMin(), options.replicationMax(),
                Times.isUnset(options.expireAt()) ? Times.ZERO : options.expireAt(), PinEdits.metadata(root).getOrDefault(PLACE, ""));
    }

    /** The terms that satisfy both roots. Different place rules may exclude each other, so they give no rule. */
    ShardTerms and(ShardTerms other) {
        boolean isPermanent = Times.isUnset(expireAt) || Times.isUnset(other.expireAt);
        Instant later = expireAt.isAfter(other.expireAt) ? expireAt : other.expireAt;
        return new ShardTerms(higher(replicationMin, other.replicationMin), higher(replicationMax, other.replicationMax),
                isPermanent ? Times.ZERO : later, place.equals(other.place) ? place : "");
    }

    private static int higher(int factor, int other) {
        return factor < 0 || other < 0 ? -1 : Math.max(factor, other);
    }

    /** The part under these terms. A node of a cluster DAG stays on every peer. */
    Pin applyTo(Pin part) {
        Pin lasting = PinEdits.withMetadata(part.withOptions(part.options().withExpireAt(expireAt)),
                all -> all.remove(ShardSet.UPLOAD_MARK));
        return part.type() != PinType.SHARD ? lasting
                : new PinPatch(null, replicationMin, replicationMax, null, null, Map.of(PLACE, replicationMin < 0 ? "" : place), null)
                        .applyTo(lasting);
    }
}
