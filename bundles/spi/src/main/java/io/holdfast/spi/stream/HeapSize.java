package io.holdfast.spi.stream;

import io.holdfast.model.GlobalPinInfo;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.model.Pin;
import io.holdfast.model.PinInfo;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.request.PinRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that listed values take. A pin can have megabytes of metadata, so a count alone does not bound a batch. */
@NullMarked
public final class HeapSize {
    /** A feed of pins or statuses ends a batch when it has reached this size. */
    public static final long BATCH = 512 << 10;
    private static final int VALUE = 384;
    private static final int ENTRY = 144;
    private static final int PROTOCOL = 40;

    private HeapSize() {}

    /** The bytes of a pin, a status, a pin request, or a collection of them. Any other value counts as small. */
    public static long of(@Nullable Object value) {
        if (value instanceof Pin pin) {
            PinOptions options = pin.options();
            return of(options.name(), options.metadata(), options.origins()) + peers(pin.allocations()) + peers(options.userAllocations());
        }
        if (value instanceof RemovedPin removed) {
            return of(removed.pin());
        }
        if (value instanceof PinInfo info) {
            return of(info.name(), info.metadata(), info.origins()) + peers(info.allocations());
        }
        if (value instanceof GlobalPinInfo info) {
            return of(info.name(), info.metadata(), info.origins()) + peers(info.allocations())
                    + (info.peerMap() == null ? 0 : peers(info.peerMap().keySet()));
        }
        if (value instanceof PinRequest request) {
            return of(request.name(), request.meta(), request.origins());
        }
        return value instanceof Collection<?> all ? all.stream().mapToLong(HeapSize::of).sum() : VALUE;
    }

    private static long of(@Nullable String name, @Nullable Map<String, String> metadata, @Nullable List<Multiaddr> origins) {
        long bytes = VALUE + text(name);
        if (metadata != null) {
            for (Map.Entry<String, String> entry : metadata.entrySet()) {
                bytes += ENTRY + text(entry.getKey()) + text(entry.getValue());
            }
        }
        if (origins != null) {
            for (Multiaddr origin : origins) {
                // an address keeps its bytes and its text
                bytes += ENTRY + 3L * origin.toBytes().length + (long) PROTOCOL * origin.protocols().size();
            }
        }
        return bytes;
    }

    private static long text(@Nullable String text) {
        return text == null ? 0 : 2L * text.length();
    }

    private static long peers(@Nullable Collection<PeerId> peers) {
        return peers == null ? 0 : (long) ENTRY * peers.size();
    }
}
