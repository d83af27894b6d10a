package io.holdfast.keeper.internal;

import io.holdfast.model.ByteSize;
import io.holdfast.model.GoDuration;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.ComponentPropertyType;

/**
 * The section {@code holdfast.keeper}.
 *
 * @param scrubInterval from the beginning of one background pass to that of the next; 0 turns them off
 * @param scrubRate     bytes per second of a background pass; 0 means no limit
 * @param retention     how long the blocks of a removed pin stay pinned; 0 means that unpins reach the daemon at once
 */
@NullMarked
public record KeeperConfig(Duration scrubInterval, long scrubRate, Duration retention) {

    /** The keys as the configuration has them. */
    @ComponentPropertyType
    public @interface Keys {
        String scrub__interval() default "720h0m0s";

        String scrub__rate() default "32MiB";

        String retention() default "0s";
    }

    static KeeperConfig of(Keys keys) {
        return new KeeperConfig(GoDuration.parse(keys.scrub__interval()), ByteSize.parse(keys.scrub__rate()),
                GoDuration.parse(keys.retention()));
    }
}
