package io.holdfast.spi.claim;

import io.holdfast.model.Multiaddr;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.model.Times;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The options of a pin that a client wants to change. All others keep their values.
 *
 * @param name           null keeps the name
 * @param replicationMin 0 keeps the factor, -1 means everywhere
 * @param replicationMax 0 keeps the factor, -1 means everywhere
 * @param mode           null keeps the mode; a recursive pin never becomes direct
 * @param expireAt       null keeps the expiry, {@link Times#ZERO} removes it
 * @param metadata       the entries to set; an empty value removes its key
 * @param origins        null keeps the origins
 */
@NullMarked
public record PinPatch(@Nullable String name, int replicationMin, int replicationMax, @Nullable PinMode mode, @Nullable Instant expireAt,
        Map<String, String> metadata, @Nullable List<Multiaddr> origins) {
    /** Changes nothing. */
    public static final PinPatch NONE = new PinPatch(null, 0, 0, null, null, Map.of(), null);
    /** Patches add up, so without a limit a pin could outgrow a line of an import, and then the heap. All members must use the same. */
    public static final int MAX_METADATA = 128 << 10;
    private static final int KEY_OVERHEAD = 16;

    public PinPatch {
        metadata = Map.copyOf(metadata);
        origins = origins == null ? null : List.copyOf(origins);
    }

    /** Whether this patch would grow the pin's metadata beyond {@link #MAX_METADATA} characters. Such a patch has no effect. */
    public boolean overfills(Pin pin) {
        long size = metadata.isEmpty() ? 0 : metadataSize(applyTo(pin));
        return size > MAX_METADATA && size > metadataSize(pin);
    }

    /** The place rule does not count, so that every pin can move. */
    private static long metadataSize(Pin pin) {
        return PinEdits.metadata(pin).entrySet().stream().filter(entry -> !entry.getKey().equals(ShardTerms.PLACE))
                .mapToLong(entry -> entry.getKey().length() + entry.getValue().length() + KEY_OVERHEAD).sum();
    }

    /** The pin with these changes. If one named factor contradicts the other, the other gets the same value. */
    public Pin applyTo(Pin pin) {
        PinOptions old = pin.options();
        int min = replicationMin == 0 ? old.replicationMin() : replicationMin;
        int max = replicationMax == 0 ? old.replicationMax() : replicationMax;
        if (min > max || (min < 0) != (max < 0)) {
            min = replicationMin == 0 ? max : min;
            max = min;
        }
        Pin patched = pin.withOptions(new PinOptions(min, max, name == null ? old.name() : name, old.mode(), old.shardSize(),
                old.userAllocations(), expireAt == null ? old.expireAt() : expireAt, old.metadata(), old.pinUpdate(),
                origins == null ? old.origins() : origins, old.unknownFields()));
        patched = PinEdits.withMetadata(patched, all -> {
            all.putAll(metadata);
            metadata.forEach((key, value) -> all.remove(key, ""));
        });
        patched = mode == PinMode.RECURSIVE ? PinEdits.recursive(patched) : patched;
        return patched.everywhere() ? PinEdits.unplaced(patched) : patched;
    }
}
