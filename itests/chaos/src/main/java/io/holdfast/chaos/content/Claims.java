package io.holdfast.chaos.content;

import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/**
 * Who claims one CID, and how much of its content the cluster has acknowledged and owes to them.
 *
 * @param pin      the REST pin; null for none
 * @param requests the names of the requests of the pinning service
 * @param promised never more than the claims cover
 */
record Claims(PinChoice pin, Set<String> requests, Depth promised) {
    static final Claims NONE = new Claims(null, Set.of(), Depth.NOTHING);

    Claims {
        promised = promised.atMost(depth(pin, requests));
    }

    private static Depth depth(PinChoice pin, Set<String> requests) {
        if (!requests.isEmpty()) {
            return Depth.ALL;
        }
        return pin == null ? Depth.NOTHING : pin.isDirect() ? Depth.ROOT : Depth.ALL;
    }

    Depth depth() {
        return depth(pin, requests);
    }

    boolean isClaimed() {
        return depth() != Depth.NOTHING;
    }

    /** The claims that are left at this time. */
    Claims at(Instant time) {
        return pin != null && pin.expiry() != null && !time.isBefore(pin.expiry()) ? withPin(null) : this;
    }

    Claims withPin(PinChoice other) {
        return new Claims(other, requests, promised);
    }

    Claims withRequest(String name) {
        Set<String> more = new TreeSet<>(requests);
        more.add(name);
        return new Claims(pin, more, promised);
    }

    Claims withoutRequest(String name) {
        Set<String> fewer = new TreeSet<>(requests);
        fewer.remove(name);
        return new Claims(pin, fewer, promised);
    }

    Claims promising(Depth depth) {
        return new Claims(pin, requests, depth);
    }
}
