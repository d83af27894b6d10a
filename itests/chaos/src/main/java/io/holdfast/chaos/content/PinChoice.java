package io.holdfast.chaos.content;

import io.holdfast.itest.content.ContentPeer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The options of a REST pin.
 *
 * @param min    0 if the client does not know the factors
 * @param expiry null for none
 * @param place  the value of {@code holdfast/place}; empty for none
 * @param peers  the IDs of the peers that the client asks for
 */
record PinChoice(int min, int max, boolean isDirect, Instant expiry, String place, List<String> peers) {
    /** The factors of the cluster's configuration. */
    static final PinChoice DEFAULT = new PinChoice(2, 2, false, null, "", List.of());
    /** A recursive pin whose options the cluster has copied from another. */
    static final PinChoice COPIED = new PinChoice(0, 0, false, null, "", List.of());
    /** An expiry passes within this time, or else not during the run. */
    static final Duration SOON = Duration.ofSeconds(7);
    private static final int[][] FACTORS = {{-1, -1}, {1, 1}, {1, 1}, {1, 1}, {2, 2}, {2, 2}, {1, 2}, {2, 3}};

    /** Draws the options of a recursive pin. Each place leaves a peer's pins somewhere to go when that peer is removed. */
    static PinChoice random(Random random, List<ContentPeer> members) {
        int[] factors = FACTORS[random.nextInt(FACTORS.length)];
        List<ContentPeer> order = new ArrayList<>(members);
        Collections.shuffle(order, random);
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant expiry = switch (random.nextInt(8)) {
            case 0 -> now.plusSeconds(3 + random.nextInt((int) SOON.toSeconds() - 3));
            case 1 -> now.plus(Duration.ofDays(2));
            default -> null;
        };
        int way = factors[0] < 0 ? -1 : random.nextInt(4);
        String place = way == 0 ? "!peer:" + order.get(0).name
                : way == 1 && factors[1] == 1 ? "peer:" + order.get(0).name + ",peer:" + order.get(1).name : "";
        List<String> peers = way == 2 ? order.stream().limit(factors[1]).map(ContentPeer::id).toList() : List.of();
        return new PinChoice(factors[0], factors[1], false, expiry, place, peers);
    }

    PinChoice direct() {
        return new PinChoice(min, max, true, expiry, place, peers);
    }

    /** These options with the factors and the place of the others. */
    PinChoice placedAs(PinChoice other) {
        return new PinChoice(other.min, other.max, isDirect, expiry, other.place, List.of());
    }

    PinChoice expiring(Instant time) {
        return new PinChoice(min, max, isDirect, time, place, peers);
    }

    boolean expiresSoon() {
        return expiry != null && expiry.isBefore(Instant.now().plus(SOON));
    }

    /** The parameters of the REST API and of the proxy's add. */
    String query() {
        return "replication-min=" + min + "&replication-max=" + max + (isDirect ? "&mode=direct" : "")
                + (expiry == null ? "" : "&expire-at=" + expiry) + (place.isEmpty() ? "" : "&meta-holdfast/place=" + place)
                + (peers.isEmpty() ? "" : "&user-allocations=" + String.join(",", peers));
    }

    /** The options of the console, which cannot name peers or a fixed expiry. */
    String words() {
        return "-rmin " + min + " -rmax " + max + (isDirect ? " --mode direct" : "")
                + (place.isEmpty() ? "" : " --metadata 'holdfast/place=" + place + "'");
    }

    /** A line of an exported pinset. */
    String line(String cid) {
        return "{\"cid\":\"%s\",\"replication_factor_min\":%d,\"replication_factor_max\":%d,\"mode\":\"%s\"".formatted(cid, min, max,
                isDirect ? "direct" : "recursive") + (expiry == null ? "" : ",\"expire_at\":\"" + expiry + "\"")
                + (place.isEmpty() ? "" : ",\"metadata\":{\"holdfast/place\":\"" + place + "\"}")
                + (peers.isEmpty() ? "" : ",\"allocations\":[\"" + String.join("\",\"", peers) + "\"]") + "}\n";
    }

    @Override
    public String toString() {
        return query();
    }
}
