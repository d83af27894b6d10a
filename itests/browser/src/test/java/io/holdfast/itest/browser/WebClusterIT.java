package io.holdfast.itest.browser;

import static io.holdfast.itest.Eventually.eventually;

import io.holdfast.itest.Member;
import io.holdfast.itest.RunningNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web console of three peers, one of which dies while the visitor looks. */
class WebClusterIT {
    private final List<Member> peers = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        for (String name : List.of("ams-1", "ams-2", "<i>ams-3")) {
            Member peer = new Member(folder.resolve("peer" + peers.size()));
            peer.set("CLUSTER_PEERNAME", name);
            peers.add(peer);
        }
        for (Member peer : peers) {
            peer.found(peers.stream().filter(other -> other != peer).toList());
            peer.launch();
        }
        peers.forEach(Member::serving);
    }

    @AfterEach
    void stop() {
        peers.forEach(Member::close);
    }

    @Test
    void aKilledAndADrainedPeerLoseNothing() throws Exception {
        RunningNode first = peers.get(0).node();
        Path photos = Files.createDirectories(folder.resolve("photos/2026")).getParent();
        for (int i = 0; i < 150; i++) {
            Files.writeString(photos.resolve("2026/" + i + ".txt"), "photo " + i);
        }
        eventually("a pin on ams-2 alone", Duration.ofMinutes(2),
                () -> first.upload("name=single&replication=1&meta-holdfast/place=peer:ams-2", new byte[100_000]).statusCode() == 200);
        try (Visitor visitor = new Visitor(first)) {
            visitor.follows("Pins").follows("single").sees("Chosen under the rule peer:ams-2");
            visitor.presses("Change").types("Metadata", "holdfast/place=").confirms("Change", "Changed");
            visitor.drops(photos).sees("150 files").presses("Upload").follows("photos").sees("photos has 3 of 3 copies");
            visitor.presses("Verify").confirms("Verify", "3 copies are whole");
            visitor.follows("Content").sees("Every pin has a copy").presses("Verify all").confirms("Verify", "Started on 3 peers");
            visitor.sees("Ended").findsItAccessible();
            visitor.follows("Pins").follows("photos").presses("Unpin").confirms("Unpin", "Unpinned");
            visitor.follows("Content").presses("Restore photos").confirms("Restore", "Restored").sees("No pin was removed recently");
            visitor.follows("Parts").chooses("peer", "ams-2").presses("Show").sees("parts of ams-2");
            visitor.presses("Use map").confirms("Swap", "map serves");
            visitor.follows("Overview").sees("All 2 pins have their copies").sees("ams-2 swapped its tracker from durable to map");

            peers.get(2).node().kill9();
            visitor.sees("1 pin lacks a copy: 1 waits for <i>ams-3, away for").findsItAccessible();
            visitor.follows("1 waits for").sees("2 of 3 copies");
            visitor.follows("Peers").sees("2 of 3 peers are up").findsItAccessible();
            visitor.presses("Drain ams-2").sees("1 pin, about").confirms("Drain", "No pins left to move");
            visitor.presses("Take back ams-2").confirms("Take back", "Takes pins again");
            visitor.presses("Remove <i>ams-3").confirms("Remove", "Removed").sees("All 2 peers are up");
            visitor.presses("Rebalance").sees("will move").confirms("Rebalance", "Started");
            visitor.presses("Join a new peer").sees("--bootstrap " + peers.get(0).address()).presses("Close");
            visitor.follows("Overview").sees("All 2 pins have their copies");

            peers.get(1).node().kill9();
            visitor.sees("the cluster has no majority").sees("1 waits for ams-2").sees("Every pin still has at least one copy");
        }
    }
}
