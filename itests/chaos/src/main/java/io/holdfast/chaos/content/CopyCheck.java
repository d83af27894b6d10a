package io.holdfast.chaos.content;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.content.Violation.Finding;
import io.holdfast.itest.content.Block;
import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.HttpCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One look at the daemons: each must hold the blocks of its pins, unaltered, and no others. Garbage collection must be running. */
final class CopyCheck {
    /** A new kubo pins it by itself. */
    private static final String EMPTY_FOLDER = "QmUNLLsPACCz1vLxQVkXqqLX5R1X345qqfHbsf67hvA3Nn";

    private final List<ContentPeer> peers;
    private final List<Item> items;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Finding> postponed = new ArrayList<>();
    private final Map<ContentPeer, Set<Block>> wantedBlocks = new HashMap<>();
    private final Map<ContentPeer, Set<String>> wantedPins = new HashMap<>();

    CopyCheck(List<ContentPeer> peers, List<Item> items) {
        this.peers = peers;
        this.items = items;
        for (ContentPeer peer : peers) {
            wantedBlocks.put(peer, new HashSet<>());
            wantedPins.put(peer, new TreeSet<>());
        }
    }

    List<Finding> findings() throws IOException {
        Pinset pinset = Pinset.of(peers.get(0));
        Map<String, Pinset.Entry> unexplained = new HashMap<>(pinset.pins());
        for (Item item : items) {
            List<Pinset.Part> parts = pinset.parts(item);
            checkCoverage(item, parts);
            unexplained.remove(item.cid());
            for (Pinset.Part part : parts) {
                unexplained.remove(part.pin().cid());
                allocate(item, part, pinset.pins().get(item.cid()));
            }
        }
        unexplained.values().forEach(pin -> findings.add(new Finding(null, "nobody claims the pin " + pin.json())));
        for (ContentPeer peer : peers) {
            Set<String> interrupted = interruptedAdds(peer);
            checkBlocks(peer, blocksOf(interrupted, peer), isAnyUnreadable(interrupted, peer) ? postponed : findings);
            checkPins(peer, interrupted);
            if (!Pinset.of(peer).pins().equals(pinset.pins())) {
                findings.add(new Finding(null, "the pinsets of " + peer + " and " + peers.get(0) + " differ"));
            }
        }
        return findings;
    }

    /** The surplus blocks that a peer cannot collect before the protection of an interrupted add ends. Call {@link #findings} first. */
    List<Finding> postponed() {
        return postponed;
    }

    private void checkCoverage(Item item, List<Pinset.Part> parts) {
        for (Block block : item.claims().depth().of(item.sample)) {
            if (parts.stream().noneMatch(part -> part.blocks().contains(block))) {
                findings.add(new Finding(item, "no pin covers the block " + block));
            }
        }
    }

    private void allocate(Item item, Pinset.Part part, Pinset.Entry root) {
        Pinset.Entry pin = part.pin();
        List<ContentPeer> holders = pin.holders(peers);
        int needed = Math.max(copies(pin.min()), copies(root.min()));
        if (pin.isMoving() || holders.size() < needed || holders.size() > copies(pin.max())) {
            findings.add(new Finding(item, "found the holders " + holders + ", expected those of a settled pin: " + pin.json()));
        }
        for (ContentPeer holder : holders) {
            wantedBlocks.get(holder).addAll(part.blocks());
            wantedPins.get(holder).add(pin.cid());
        }
    }

    private int copies(int factor) {
        return factor < 0 ? peers.size() : factor;
    }

    /** The CIDs that this peer protects for 10 minutes, because a fault has kept the outcome of their add from it. */
    private static Set<String> interruptedAdds(ContentPeer peer) throws IOException {
        Set<String> cids = new HashSet<>();
        for (JsonNode copy : Answers.json(peer.rest("GET", "/copies/kept?peer=" + peer.id()))) {
            if (copy.path("kept_for").asText().startsWith("an add ")) {
                cids.add(copy.path("cid").asText());
            }
        }
        return cids;
    }

    /** If a pin's links cannot be read, the embedded node keeps each block that may lie below them, and kubo collects nothing. */
    private static boolean isAnyUnreadable(Set<String> pins, ContentPeer peer) throws IOException {
        if (!peer.hasKubo()) {
            return !pins.isEmpty() && isAnyReportedByCollection(pins, peer);
        }
        for (String cid : pins) {
            if (isPinnedWithoutRoot(cid, peer)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isPinnedWithoutRoot(String cid, ContentPeer peer) throws IOException {
        return !peer.readLocalBlock(cid).isOk() && Answers.json(peer.kubo().call("pin/ls?stream=true&type=recursive")).stream()
                .anyMatch(pin -> pin.path("Cid").asText().equals(cid));
    }

    private static boolean isAnyReportedByCollection(Set<String> pins, ContentPeer peer) throws IOException {
        String report = Answers.json(peer.rest("POST", "/ipfs/gc?local=true")).toString();
        return pins.stream().anyMatch(cid -> report.contains("of pin " + cid + " is missing or damaged"));
    }

    /** The blocks of the items that these roots and shards cover on this peer. */
    private Set<Block> blocksOf(Set<String> cids, ContentPeer peer) throws IOException {
        Set<Block> covered = new HashSet<>();
        for (String cid : cids) {
            HttpCall.Answer node = peer.readLocalBlock(cid);
            for (Item item : items) {
                item.sample.blocks().stream().filter(block -> item.cid().equals(cid) || node.isOk() && block.isLinkedFrom(node.body()))
                        .forEach(covered::add);
            }
        }
        return covered;
    }

    private void checkBlocks(ContentPeer peer, Set<Block> shielded, List<Finding> surpluses) throws IOException {
        Set<Block> held = peer.held(items.stream().flatMap(item -> item.sample.blocks().stream()).toList());
        Set<Block> wanted = wantedBlocks.get(peer);
        for (Item item : items) {
            List<Block> missing = item.sample.blocks().stream().filter(b -> wanted.contains(b) && !held.contains(b)).toList();
            List<Block> surplus = item.sample.blocks().stream()
                    .filter(b -> held.contains(b) && !wanted.contains(b) && !shielded.contains(b)).toList();
            if (!missing.isEmpty()) {
                findings.add(new Finding(item, peer + " lacks good copies of " + missing));
            }
            if (!surplus.isEmpty()) {
                surpluses.add(new Finding(item, peer + " still holds " + surplus));
            }
        }
    }

    /** The tracker must report each pin as pinned, and a kubo must list exactly these pins. */
    private void checkPins(ContentPeer peer, Set<String> interrupted) throws IOException {
        Set<String> reported = new TreeSet<>();
        for (JsonNode status : Answers.json(peer.rest("GET", "/pins?local=true&filter=pinned"))) {
            reported.add(status.path("cid").asText());
        }
        compare(peer, "the tracker", reported);
        if (peer.hasKubo()) {
            Set<String> listed = new TreeSet<>();
            for (String type : List.of("recursive", "direct")) {
                Answers.json(peer.kubo().call("pin/ls?stream=true&type=" + type)).forEach(pin -> listed.add(pin.path("Cid").asText()));
            }
            listed.remove(EMPTY_FOLDER);
            listed.removeIf(cid -> interrupted.contains(cid) && !wantedPins.get(peer).contains(cid));
            compare(peer, "the kubo", listed);
        }
    }

    private void compare(ContentPeer peer, String who, Set<String> pinned) {
        Set<String> wanted = wantedPins.get(peer);
        Set<String> all = new TreeSet<>(wanted);
        all.addAll(pinned);
        all.stream().filter(cid -> wanted.contains(cid) != pinned.contains(cid)).forEach(cid -> findings.add(new Finding(
                items.stream().filter(item -> item.cid().equals(cid)).findFirst().orElse(null),
                who + " of " + peer + (pinned.contains(cid) ? " still pins " : " does not pin ") + cid)));
    }
}
