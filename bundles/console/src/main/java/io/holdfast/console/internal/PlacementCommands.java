package io.holdfast.console.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.PeerId;
import io.holdfast.spi.census.CopyStatus;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.placement.Balance;
import io.holdfast.spi.placement.Explanation;
import io.holdfast.spi.placement.PeerStanding;
import io.holdfast.spi.placement.Placement;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands about where pins are, and how that changes. */
@NullMarked
@Component(service = PlacementCommands.class, property = {
        "osgi.command.scope=holdfast", "osgi.command.function=placement", "osgi.command.function=explain", "osgi.command.function=drain",
        "osgi.command.function=rebalance"})
public final class PlacementCommands {
    private static final Waiting WAITING = new Waiting(Duration.ofMinutes(1));

    private final Cluster cluster;

    @Activate
    public PlacementCommands(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    @Descriptor("how the peers stand that hold pins, and what moves: placement")
    public void placement(CommandSession session, String[] words) {
        placement(HoldfastCommands.out(session), words);
    }

    @Descriptor("shows the copies of a pin, why it is on those peers, and where a new pin would go: explain <cid>")
    public void explain(CommandSession session, String[] words) {
        explain(HoldfastCommands.out(session), words);
    }

    @Descriptor("has a peer hand its pins over to others, or ends that: drain [--stop] <peer ID or name>")
    public void drain(CommandSession session, String[] words) {
        drain(HoldfastCommands.out(session), words);
    }

    @Descriptor("moves pins until all peers are equally full, or only says what would move: rebalance [--dry-run]")
    public void rebalance(CommandSession session, String[] words) {
        rebalance(HoldfastCommands.out(session), words);
    }

    private Placement service() {
        return cluster.placement()
                .orElseThrow(() -> new CommandException("nobody looks after where pins are: is the bundle cluster active?"));
    }

    void placement(PrintStream out, String... words) {
        new Args("placement", words, Set.of(), Set.of()).none();
        Table table = new Table("PEER", "ID", "CONDITION", "PINS", "MOVING", "NEW PINS");
        for (PeerStanding peer : WAITING.of(service().peers())) {
            table.row(Texts.printable(peer.name()), peer.peer().toString(), peer.condition().name().toLowerCase(Locale.ROOT),
                    (peer.pins() == PeerStanding.MOST ? "at least " : "") + peer.pins(), Long.toString(peer.moving()),
                    peer.refusal().isEmpty() ? "yes" : "no: " + Texts.printable(peer.refusal()));
        }
        out.print(table);
    }

    void explain(PrintStream out, String... words) {
        String text = new Args("explain", words, Set.of(), Set.of()).one("a CID");
        Cid cid;
        try {
            cid = Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("explain: " + e.getMessage());
        }
        Explanation why = WAITING.of(service().explain(cid));
        Optional<PinReport> report = WAITING.of(CensusCommands.census(cluster).report(cid));
        report.ifPresent(found -> out.println(CensusCommands.verdict(found.copies()) + "; " + CensusCommands.size(found)));
        String copies =
                why.min() == -1 ? "every peer" : why.min() == why.max() ? why.min() + " peers" : why.min() + " to " + why.max() + " peers";
        out.println((why.isPinned() ? "should be on " : "not pinned; a pin on ") + copies
                + (why.rule().isEmpty() ? "" : " where " + Texts.printable(why.rule())));
        boolean isShard = report.filter(found -> found.copies().shard() != null).isPresent();
        String absent = report.filter(found -> found.copies().wanted() == 0).isPresent() ? "-" : "no";
        Table table = new Table("PEER", "ID", isShard ? "HOLDS THE SHARD" : "HOLDS IT", "A NEW COPY");
        for (Explanation.OnPeer peer : why.peers()) {
            String holds = report.flatMap(found -> found.copies().on(peer.peer())).map(PlacementCommands::holds).orElse(absent);
            table.row(Texts.printable(peer.name()), peer.peer().toString(), holds,
                    peer.objection().isEmpty() ? "yes" : "no: " + Texts.printable(peer.objection()));
        }
        out.print(table);
        out.println(why.refusal().isEmpty() ? "a new pin would be on: " + why.anew()
                : "a new pin would be refused: " + Texts.printable(why.refusal()));
    }

    private static String holds(MemberCopy copy) {
        return copy.status() == CopyStatus.PINNED ? "yes" : (copy.status().isWhole() ? "yes, " : "no, ") + CensusCommands.words(copy);
    }

    void drain(PrintStream out, String... words) {
        Args args = new Args("drain", words, Set.of("--stop"), Set.of());
        String text = args.one("a peer ID or a peer's name");
        PeerId peer = peer(text, WAITING.of(service().peers()));
        WAITING.of(service().drain(peer, !args.flag("--stop")));
        out.println(args.flag("--stop") ? peer + " takes pins again" : peer + " hands its pins over; see placement");
    }

    private static PeerId peer(String text, List<PeerStanding> peers) {
        List<PeerStanding> found = peers.stream().filter(p -> p.name().equals(text) || p.peer().toString().equals(text)).toList();
        if (found.size() != 1) {
            throw new CommandException("drain: found " + text + (found.isEmpty() ? "" : ", which is the name of " + found.size() + " peers")
                    + ", expected one of " + peers.stream().map(PeerStanding::name).toList());
        }
        return found.get(0).peer();
    }

    void rebalance(PrintStream out, String... words) {
        Args args = new Args("rebalance", words, Set.of("--dry-run"), Set.of());
        args.none();
        Balance balance = WAITING.of(args.flag("--dry-run") ? service().balance() : service().rebalance());
        Table table = new Table("PEER", "ID", "USED", "FREE", "GETS", "PINS");
        for (Balance.OnPeer peer : balance.peers()) {
            table.row(Texts.printable(peer.name()), peer.peer().toString(), Long.toString(peer.used()), Long.toString(peer.free()),
                    Long.toString(peer.bytes()), Long.toString(peer.pins()));
        }
        out.print(table);
        if (balance.pins() == 0) {
            out.println("nothing has to move: each peer has its share, or has given pins away whose blocks are not collected yet");
            return;
        }
        out.println("about " + balance.bytes() + " bytes in " + balance.pins() + " pins "
                + (args.flag("--dry-run") ? "would move" : "move now"));
    }
}
