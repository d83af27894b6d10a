package io.holdfast.chaos.content;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.itest.content.Block;
import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.HttpCall;
import io.holdfast.model.Cid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The pinset of one peer, with all changes that were acknowledged before it was read. */
record Pinset(ContentPeer source, Map<String, Entry> pins) {

    /** One pin, as the REST API lists it. */
    record Entry(JsonNode json) {
        String cid() {
            return json.path("cid").asText();
        }

        int min() {
            return json.path("replication_factor_min").asInt();
        }

        int max() {
            return json.path("replication_factor_max").asInt();
        }

        boolean isShardedRoot() {
            return json.path("type").asText().equals("meta-pin");
        }

        Depth depth() {
            return !isShardedRoot() && json.path("max_depth").asInt() == 0 ? Depth.ROOT : Depth.ALL;
        }

        boolean isMoving() {
            return json.path("metadata").has("holdfast/move");
        }

        boolean isExpired() {
            Instant expiry = Instant.parse(json.path("expire_at").asText());
            return expiry.isAfter(Instant.EPOCH) && expiry.isBefore(Instant.now());
        }

        /** Those of these peers that should hold it. */
        List<ContentPeer> holders(List<ContentPeer> peers) {
            return peers.stream().filter(peer -> min() < 0 || json.path("allocations").toString().contains(peer.id())).toList();
        }
    }

    /** A pin that daemons hold for an item, and the blocks of the item that it covers. */
    record Part(Entry pin, List<Block> blocks) {}

    static Pinset of(ContentPeer peer) throws IOException {
        Map<String, Entry> pins = new TreeMap<>();
        for (JsonNode line : Answers.json(peer.rest("GET", "/allocations?filter=all&consistent=true"))) {
            pins.put(line.path("cid").asText(), new Entry(line));
        }
        return new Pinset(peer, pins);
    }

    /** The item's own pin, or its cluster DAG and its shards. */
    List<Part> parts(Item item) throws IOException {
        Entry root = pins.get(item.cid());
        if (root == null) {
            return List.of();
        }
        if (!root.isShardedRoot()) {
            return List.of(new Part(root, root.depth().of(item.sample)));
        }
        Entry dag = pins.get(root.json().path("reference").asText());
        if (dag == null) {
            return List.of();
        }
        List<Part> parts = new ArrayList<>(List.of(new Part(dag, List.of())));
        String links = latin1(block(dag.cid()));
        for (Entry shard : pins.values()) {
            if (links.contains(latin1(Cid.parse(shard.cid()).multihash().toBytes()))) {
                byte[] node = block(shard.cid());
                parts.add(new Part(shard, item.sample.blocks().stream().filter(block -> block.isLinkedFrom(node)).toList()));
            }
        }
        return parts;
    }

    private byte[] block(String cid) throws IOException {
        return Answers.body(HttpCall.send(source.gatewayPort, "GET", "/ipfs/" + cid + "?format=raw"));
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
