package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.Failure;
import io.holdfast.model.Cid;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Pin;
import io.holdfast.model.json.PinsetText;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import java.util.Map;

/**
 * A line of a pinset that a client sent, or what is wrong with it.
 *
 * @param number from 1
 * @param cid    null = it could not be read
 * @param pin    null where only the CID is wanted, or could be read
 * @param error  null = it could be read
 */
record BulkLine(long number, Cid cid, Pin pin, Failure error) {
    /** Metadata and origins of a pin may be long, but not that long. */
    static final int MOST_BYTES = 1 << 20;
    /** A parsed key takes far more heap than its text, in every request that reads the pin. */
    static final int MAX_METADATA_KEYS = 10_000;
    /** The same holds for each protocol of an origin, such as {@code /tcp/4001}. */
    private static final int MAX_ORIGIN_PROTOCOLS = 10_000;

    /** A pin, see {@link PinsetText#pin}; null = one that needs no pin of its own. */
    static BulkLine pin(long number, byte[] bytes, int from, int length) {
        try {
            Pin pin = PinsetText.pin(bytes, from, length);
            if (pin == null) {
                return null;
            }
            checkSize(pin);
            return new BulkLine(number, pin.cid(), pin, null);
        } catch (IllegalArgumentException e) {
            return broken(number, e.getMessage());
        }
    }

    private static void checkSize(Pin pin) {
        Map<String, String> metadata = pin.options().metadata();
        List<Multiaddr> origins = pin.options().origins();
        checkCount("metadata", metadata == null ? 0 : metadata.size(), "keys", MAX_METADATA_KEYS);
        checkCount("origins", origins == null ? 0 : origins.stream().mapToInt(origin -> origin.protocols().size()).sum(), "protocols",
                MAX_ORIGIN_PROTOCOLS);
    }

    private static void checkCount(String field, int found, String unit, int max) {
        if (found > max) {
            throw new IllegalArgumentException(field + ": found " + found + " " + unit + ", expected at most " + max);
        }
    }

    /** A CID, see {@link PinsetText#cid}. */
    static BulkLine cid(long number, byte[] bytes, int from, int length) {
        try {
            return new BulkLine(number, PinsetText.cid(bytes, from, length), null, null);
        } catch (IllegalArgumentException e) {
            return broken(number, e.getMessage());
        }
    }

    static BulkLine tooLong(long number) {
        return broken(number, "the line is longer than " + MOST_BYTES + " bytes");
    }

    private static BulkLine broken(long number, String error) {
        return new BulkLine(number, null, null, new Failure(HttpServletResponse.SC_BAD_REQUEST, error, 0));
    }
}
