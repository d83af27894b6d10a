package io.holdfast.cluster.internal.pinning;

import io.holdfast.cluster.internal.placement.Trust;
import io.holdfast.model.ClusterException;
import io.holdfast.model.GoDuration;
import java.time.Duration;
import org.osgi.service.component.annotations.ComponentPropertyType;

/**
 * What the core needs of the section {@code cluster}.
 *
 * @param replicationMin      for pins that do not say
 * @param replicationMax      for pins that do not say
 * @param pinRecoverInterval  between two recoveries, for trackers that do not retry
 * @param stateSyncInterval   at most, between two looks for expired pins
 * @param followerMode        whether writes are refused
 * @param trust               whom pins may be placed on
 * @param repinDelay          how long a silent peer keeps its allocations; from the section {@code holdfast.placement}
 */
public record ClusterConfig(int replicationMin, int replicationMax, Duration pinRecoverInterval, Duration stateSyncInterval,
        boolean followerMode, Trust trust, Duration repinDelay) {

    /** The keys as the configuration has them. */
    @ComponentPropertyType
    public @interface Keys {
        int replication__factor__min() default -1;

        int replication__factor__max() default -1;

        String pin__recover__interval() default "12m0s";

        String state__sync__interval() default "5m0s";

        boolean follower__mode() default false;

        boolean pin__only__on__trusted__peers() default false;

        boolean pin__only__on__untrusted__peers() default false;

        String repin__delay() default "10m0s";
    }

    public ClusterConfig {
        PinRules.checkFactors(replicationMin, replicationMax);
        positive("cluster.pin_recover_interval", pinRecoverInterval);
        positive("cluster.state_sync_interval", stateSyncInterval);
    }

    /** With the default {@code repin_delay}. */
    public ClusterConfig(int replicationMin, int replicationMax, Duration pinRecoverInterval, Duration stateSyncInterval,
            boolean followerMode, Trust trust) {
        this(replicationMin, replicationMax, pinRecoverInterval, stateSyncInterval, followerMode, trust, Duration.ofMinutes(10));
    }

    public static ClusterConfig of(Keys keys) {
        return new ClusterConfig(keys.replication__factor__min(), keys.replication__factor__max(),
                GoDuration.parse(keys.pin__recover__interval()), GoDuration.parse(keys.state__sync__interval()), keys.follower__mode(),
                Trust.of(keys.pin__only__on__trusted__peers(), keys.pin__only__on__untrusted__peers()),
                GoDuration.parse(keys.repin__delay()));
    }

    private static void positive(String key, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new ClusterException.Invalid(key + ": found " + GoDuration.format(value) + ", expected more than 0s");
        }
    }
}
