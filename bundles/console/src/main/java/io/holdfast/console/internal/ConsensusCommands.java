package io.holdfast.console.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.PeerId;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.Consensus;
import io.holdfast.spi.consensus.LogStatus;
import io.holdfast.spi.consensus.PinsetComparison;
import io.holdfast.spi.part.Part;
import io.holdfast.spi.placement.PeerStanding;
import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What concerns the members and what they agree on: leader, join, rm, raft. */
final class ConsensusCommands {
    /** A large pinset takes a while. */
    private static final Waiting REFETCHING = new Waiting(Duration.ofMinutes(30));

    private final Cluster cluster;
    private final Part<Consensus> consensus;
    private final Waiting waiting;
    private final PrintStream out;

    ConsensusCommands(Cluster cluster, Part<Consensus> consensus, Waiting waiting, PrintStream out) {
        this.cluster = cluster;
        this.consensus = consensus;
        this.waiting = waiting;
        this.out = out;
    }

    private <R> R ask(Function<Consensus, R> question) {
        try {
            return consensus.get(question);
        } catch (ClusterException e) {
            throw new CommandException(e.getMessage());
        }
    }

    void leader(String... words) {
        new Args("leader", words, Set.of(), Set.of()).none();
        out.println(ask(Consensus::leader).orElseThrow(() -> new CommandException("nobody leads: " + ask(ConsensusCommands::standing))));
    }

    private static String standing(Consensus c) {
        return c.isReady() ? "this consensus does without" : "of the members " + c.peers() + " too few have found together, or this peer is none of them";
    }

    void join(String... words) {
        String text = new Args("join", words, Set.of(), Set.of()).one("a multiaddress with /p2p");
        Multiaddr address;
        try {
            address = Multiaddr.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("join: " + e.getMessage());
        }
        if (address.peer().isEmpty()) {
            throw new CommandException("join: found " + text + ", expected /p2p/<peer ID> at its end");
        }
        waiting.of(cluster.join(address));
        members();
    }

    void rm(String... words) {
        Args args = new Args("rm", words, Set.of("--force"), Set.of());
        String text = args.one("a peer ID or a peer's name");
        PeerId peer = member("rm", text);
        waiting.of(cluster.placement().filter(any -> args.flag("--force")).map(placement -> placement.remove(peer))
                .orElseGet(() -> cluster.peerRemove(peer)));
        members();
    }

    private PeerId member(String command, String idOrName) {
        List<PeerId> members = ask(Consensus::peers);
        return members.stream().filter(p -> p.toString().equals(idOrName)).findFirst().orElseGet(() -> named(command, idOrName, members));
    }

    private PeerId named(String command, String name, List<PeerId> members) {
        List<PeerStanding> peers = cluster.placement().map(p -> waiting.of(p.peers())).orElse(List.of());
        List<PeerStanding> found = peers.stream().filter(p -> p.name().equals(name) && members.contains(p.peer())).toList();
        if (found.size() != 1) {
            throw new CommandException(command + ": found " + name
                    + (found.isEmpty() ? "" : ", which is the name of " + found.size() + " peers")
                    + ", expected a member: " + members);
        }
        return found.get(0).peer();
    }

    private void members() {
        List<PeerId> peers = ask(Consensus::peers);
        out.println(peers.size() == 1 ? "1 member:" : peers.size() + " members:");
        peers.forEach(p -> out.println("  " + p));
    }

    void raft(String... words) {
        List<String> what = new Args("raft", words, Set.of(), Set.of()).rest();
        if (what.isEmpty()) {
            status();
        } else if (what.size() == 2 && what.get(0).equals("refetch")) {
            PeerId source = member("raft refetch", what.get(1));
            REFETCHING.of(ask(c -> c.refetch(source)));
            out.println("this peer has fetched the pinset again");
            cluster.formerPins().forEach(out::println);
        } else {
            throw new CommandException("raft: found " + String.join(" ", what)
                    + ", expected nothing, or refetch and a member's ID or name");
        }
    }

    private static String describe(PinsetComparison last) {
        return last.result().text().replace('_', ' ') + " at " + last.at().truncatedTo(ChronoUnit.SECONDS) + " (" + last.detail() + ")";
    }

    private void status() {
        LogStatus log = ask(Consensus::log).orElseThrow(() -> new CommandException(
                "there is no log: this peer is no member of a cluster, or another consensus serves (see parts)"
                        + ask(Consensus::obstacle).map(why -> ". The consensus says: " + why).orElse("")));
        Optional<PeerId> leader = ask(Consensus::leader);
        Table table = new Table("cluster", log.cluster().isEmpty() ? "not founded yet" : log.cluster());
        table.row("role", log.role());
        table.row("leader", leader.map(PeerId::toString).orElse("nobody"));
        table.row("term", Long.toString(log.term()));
        table.row("entries", Math.max(1, log.first()) + " to " + log.last() + ", " + log.bytes() + " bytes on the disk");
        table.row("committed", Long.toString(log.committed()));
        table.row("applied", Long.toString(log.applied()));
        table.row("snapshot", log.snapshot() == 0 ? "none" : "up to " + log.snapshot());
        table.row("pinset", ask(Consensus::pinsetComparison).map(ConsensusCommands::describe).orElse("not compared yet"));
        out.print(table);
        Table members = new Table("MEMBER", "CONNECTED", "HAS UP TO", "BEHIND", "HEARD");
        for (LogStatus.Member m : log.members()) {
            boolean known = m.matched() >= 0;
            members.row(m.peer().toString(), m.connected() ? "yes" : "no", known ? Long.toString(m.matched()) : "-",
                    known ? Long.toString(Math.max(0, log.last() - m.matched())) : "-",
                    m.heard() == null ? "-" : m.heard().toMillis() + " ms ago");
        }
        out.print(members);
    }
}
