package io.holdfast.chaos.content;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.content.Violation.Finding;
import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.HttpCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The pins and requests that the cluster lists, to compare with what the clients were told. */
record ClaimCheck(Pinset pinset, List<JsonNode> allRequests) {

    static ClaimCheck of(ContentPeer peer) throws IOException {
        Pinset pinset = Pinset.of(peer);
        List<JsonNode> requests = new ArrayList<>();
        Answers.json(HttpCall.send(peer.pinningPort, "GET", "/pins?limit=1000&status=queued,pinning,pinned,failed")).get(0).path("results")
                .forEach(requests::add);
        return new ClaimCheck(pinset, requests);
    }

    /** The IDs of the item's requests, by their names. */
    Map<String, String> requests(Item item) {
        Map<String, String> ids = new TreeMap<>();
        allRequests.stream().filter(request -> request.at("/pin/cid").asText().equals(item.cid()))
                .forEach(request -> ids.put(request.at("/pin/name").asText(), request.path("requestid").asText()));
        return ids;
    }

    /** The item's possible states that explain the listings. */
    List<Claims> matching(Item item) {
        Pinset.Entry pin = pinset.pins().get(item.cid());
        return item.possible().stream().filter(claims -> claims.requests().equals(requests(item).keySet()))
                .filter(claims -> pin == null ? !claims.isClaimed() : claims.isClaimed() && fits(pin, claims)).toList();
    }

    private static boolean fits(Pinset.Entry pin, Claims claims) {
        // a pin that has been recursive stays so
        if (pin.depth() == Depth.ROOT && claims.depth() == Depth.ALL) {
            return false;
        }
        PinChoice wanted = claims.pin();
        return wanted == null || wanted.min() == 0 || wanted.min() == pin.min() && wanted.max() == pin.max();
    }

    List<Finding> findings(List<Item> items) {
        List<Finding> findings = new ArrayList<>();
        for (Item item : items) {
            Pinset.Entry pin = pinset.pins().get(item.cid());
            if (pin != null && pin.isExpired()) {
                findings.add(new Finding(item, "has expired, but is in the pinset"));
            } else if (matching(item).isEmpty()) {
                findings.add(new Finding(item, "found the pin %s and the requests %s, expected one of %s"
                        .formatted(pin == null ? "none" : pin.json(), requests(item).keySet(), item.possible())));
            }
        }
        return findings;
    }
}
