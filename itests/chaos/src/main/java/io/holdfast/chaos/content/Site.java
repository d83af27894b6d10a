package io.holdfast.chaos.content;

import static io.holdfast.itest.Eventually.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.ContentPeer.Daemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Four peers of one raft cluster, each on a disk of its own. Each of two regions has an embedded node and a kubo. */
final class Site {
    /** After a failed unpin, a peer confirms no copy of that CID for 2 minutes. */
    static final Duration BOUND = Duration.ofMinutes(4);
    private static final Map<String, String> SETTINGS = Map.of("CLUSTER_REPLICATIONFACTORMIN", "2", "CLUSTER_REPLICATIONFACTORMAX", "2",
            "HOLDFAST_PLACEMENT_REPINDELAY", "3s", "CLUSTER_IPFSHTTP_PINTIMEOUT", "8s", "HOLDFAST_IPFSEMBEDDED_PINTIMEOUT", "8s",
            // segment files of 2 MB, so that garbage collection compacts them
            "HOLDFAST_IPFSEMBEDDED_STORAGEMAX", "32MB", "HOLDFAST_USE_ALLOCATOR", "spread", "CLUSTER_RAFT_SNAPSHOTINTERVAL", "5s",
            "CLUSTER_RAFT_SNAPSHOTTHRESHOLD", "100", "CLUSTER_RAFT_TRAILINGLOGS", "50");
    private static final List<String> REPORTS = List.of("/health/ready", "/placement", "/allocations?filter=all", "/pins?local=true",
            "/copies/kept", "/copies/damaged", "/scrub");

    final Path folder;
    /** The peer whose removal is under way; null if there is none. The end of its drain would cancel the removal. */
    volatile ContentPeer leaving;
    private final List<ContentPeer> peers = new CopyOnWriteArrayList<>();
    private final Map<ContentPeer, Disk> disks = new ConcurrentHashMap<>();

    Site(Path folder) {
        this.folder = folder;
    }

    /** Creates the peers and starts them. */
    void found() throws IOException {
        for (String region : List.of("eu", "us")) {
            for (Daemon daemon : Daemon.values()) {
                peers.add(create(region + (daemon == Daemon.KUBO ? "-kubo" : "-embedded"), daemon));
            }
        }
        for (ContentPeer peer : peers) {
            peer.found(peers);
            disk(peer).sync();
        }
        startAll();
    }

    private ContentPeer create(String name, Daemon daemon) throws IOException {
        Disk disk = new Disk(folder.resolve(name));
        ContentPeer peer = new ContentPeer(name, daemon, disk.folder, folder.resolve("logs"));
        SETTINGS.forEach(peer::set);
        peer.set("CLUSTER_TAGS_TAGS", "group:default,region:" + name.substring(0, 2));
        disks.put(peer, disk);
        return peer;
    }

    List<ContentPeer> peers() {
        return List.copyOf(peers);
    }

    ContentPeer any(Random random) {
        return peers.get(random.nextInt(peers.size()));
    }

    ContentPeer other(ContentPeer peer) {
        return peers.get((peers.indexOf(peer) + 1) % peers.size());
    }

    Disk disk(ContentPeer peer) {
        return disks.get(peer);
    }

    /** Starts whatever does not run, and waits until all peers are ready. */
    void startAll() throws IOException {
        for (ContentPeer peer : peers) {
            peer.launch();
        }
        peers.forEach(ContentPeer::awaitReady);
    }

    /** Waits until each peer has fresh metrics of all others. A leader removes a peer at once if it seems dead. */
    void awaitMetrics() {
        for (ContentPeer peer : peers) {
            eventually(peer + " hears of all peers", BOUND, () -> Answers.json(peer.rest("GET", "/monitor/metrics/ping")).size(),
                    n -> n >= peers.size());
        }
    }

    /** The IDs of the members, as this peer lists them. */
    static Set<String> members(ContentPeer asked) throws IOException {
        return Answers.json(asked.rest("GET", "/peers")).stream().map(p -> p.path("id")).map(JsonNode::asText).collect(Collectors.toSet());
    }

    /** Destroys a removed peer with its disk, and lets a new peer of the same name and kind join. */
    void replace(ContentPeer removed) throws IOException {
        removed.close();
        disks.remove(removed).discard();
        ContentPeer fresh = create(removed.name, removed.hasKubo() ? Daemon.KUBO : Daemon.EMBEDDED);
        ContentPeer member = other(removed);
        disk(fresh).sync();
        try {
            fresh.launch("--bootstrap", member.address());
            eventually(fresh + " joins", BOUND, () -> members(member).contains(fresh.id()) && members(fresh).size() == peers.size());
        } finally {
            // not earlier: until it has joined, the peer would take pins as a cluster of its own
            peers.set(peers.indexOf(removed), fresh);
        }
    }

    /** Writes what each peer says about its pins and copies into the folder of the logs. */
    void saveReports() throws IOException {
        for (ContentPeer peer : peers) {
            List<String> lines = new ArrayList<>();
            for (String route : REPORTS) {
                lines.add("GET " + route + "\n" + Outcome.of(() -> Outcome.of(peer.rest("GET", route))).text());
            }
            Files.write(folder.resolve("logs").resolve(peer.name + "-report.log"), lines);
        }
    }

    /** Kills all processes and completes their logs. */
    void stop() throws IOException {
        for (ContentPeer peer : peers) {
            peer.close();
        }
    }

    /** Deletes the disks of a stopped site. */
    void discard() throws IOException {
        for (Disk disk : disks.values()) {
            disk.discard();
        }
    }
}
