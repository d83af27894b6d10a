package io.holdfast.console.internal;

import io.holdfast.model.Cid;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.copy.CopyKeeper;
import io.holdfast.spi.copy.CopyRecord;
import io.holdfast.spi.copy.MemberKeepers;
import io.holdfast.spi.part.Parts;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands that verify copies, list the damaged and kept ones, and release them. They ask all members, or the one of --peer. */
@NullMarked
@Component(service = CopyCommands.class, property = {"osgi.command.scope=holdfast", "osgi.command.function=verify",
        "osgi.command.function=scrub", "osgi.command.function=damaged", "osgi.command.function=kept", "osgi.command.function=release",
        "osgi.command.function=purge"})
public final class CopyCommands {

    /** A copy can have terabytes. Ctrl-C ends the wait. */
    private static final Waiting WAITING = new Waiting(Duration.ofDays(7));
    private static final Set<String> PEER = Set.of("--peer");
    private static final Set<String> ALL = Set.of("--all");

    private final Cluster cluster;
    private final MemberKeepers keepers;

    /** Creates the component. */
    @Activate
    public CopyCommands(@Reference Cluster cluster, @Reference Parts parts) {
        this.cluster = cluster;
        this.keepers = new MemberKeepers(parts);
    }

    /** Verifies one pin, or begins to verify all. */
    @Descriptor("reads the copies of a pin, checks each block and repairs damage: verify <cid>|--all [--peer P]")
    public void verify(CommandSession session, String[] words) {
        verify(HoldfastCommands.out(session), words);
    }

    void verify(PrintStream out, String... words) {
        Args args = new Args("verify", words, ALL, PEER);
        Cid cid = cidOrAll("verify", args);
        CopyPrinter printer = printer(out, args);
        if (cid == null) {
            printer.each(WAITING.of(keepers.ask(printer.only(), (keeper, peer) -> keeper.startScrub(peer).thenApply(begun -> peer))),
                    peer -> "is verifying all its copies; holdfast:scrub shows the progress");
        } else {
            WAITING.of(cluster.allocation(cid));
            printer.verified(WAITING.of(keepers.ask(printer.only(), (keeper, peer) -> keeper.verify(peer, cid))));
        }
    }

    /** Shows the progress of the scrub. */
    @Descriptor("shows how far each peer has verified its copies, and how many are damaged or kept: scrub [--peer P]")
    public void scrub(CommandSession session, String[] words) {
        scrub(HoldfastCommands.out(session), words);
    }

    void scrub(PrintStream out, String... words) {
        CopyPrinter printer = printer(out, withoutArguments("scrub", words));
        printer.each(WAITING.of(keepers.ask(printer.only(), CopyKeeper::status)), CopyPrinter::status);
    }

    /** Lists the damaged copies. */
    @Descriptor("lists the copies that wait for a repair: damaged [--peer P]")
    public void damaged(CommandSession session, String[] words) {
        CopyPrinter printer = printer(HoldfastCommands.out(session), withoutArguments("damaged", words));
        printer.list(keepers.list(printer.only(), CopyKeeper::damaged), CopyRecord::damage, "no copy is known to be damaged");
    }

    /** Lists the kept copies. */
    @Descriptor("lists the copies that a peer may not release yet, and why: kept [--peer P]")
    public void kept(CommandSession session, String[] words) {
        kept(HoldfastCommands.out(session), words);
    }

    void kept(PrintStream out, String... words) {
        CopyPrinter printer = printer(out, withoutArguments("kept", words));
        printer.list(keepers.list(printer.only(), CopyKeeper::kept), CopyRecord::keptFor, "no copy waits to be released");
    }

    /** Releases kept copies without proof. */
    @Descriptor("releases kept copies without proof, which can destroy the last one: release --force <cid>|--all [--peer P]")
    public void release(CommandSession session, String[] words) {
        release(HoldfastCommands.out(session), words);
    }

    void release(PrintStream out, String... words) {
        Args args = new Args("release", words, Set.of("--all", "--force"), PEER);
        Cid cid = cidOrAll("release", args);
        if (!args.flag("--force")) {
            throw new CommandException(
                    "release: expected --force, because a kept copy may be the last one. holdfast:kept says why it is kept");
        }
        CopyPrinter printer = printer(out, args);
        printer.each(WAITING.of(keepers.ask(printer.only(), (keeper, peer) -> keeper.forceRelease(peer, cid))), CopyPrinter::released);
    }

    /** Ends the retention time of all removed pins. */
    @Descriptor("unpins the content that only the trash still keeps, so that garbage collection can free it: purge [--peer P]")
    public void purge(CommandSession session, String[] words) {
        CopyPrinter printer = printer(HoldfastCommands.out(session), withoutArguments("purge", words));
        printer.each(WAITING.of(keepers.ask(printer.only(), CopyKeeper::purge)), CopyPrinter::released);
    }

    private CopyPrinter printer(PrintStream out, Args args) {
        return new CopyPrinter(out, cluster.placement().map(placement -> WAITING.of(placement.peers())).orElse(List.of()),
                args.value("--peer"), WAITING);
    }

    private static Args withoutArguments(String command, String[] words) {
        Args args = new Args(command, words, Set.of(), PEER);
        args.none();
        return args;
    }

    /** Null for --all. */
    private static @Nullable Cid cidOrAll(String command, Args args) {
        if (args.flag("--all")) {
            args.none();
            return null;
        }
        String text = args.one("a CID or --all");
        try {
            return Cid.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException(command + ": found " + text + ", expected a CID or --all: " + e.getMessage());
        }
    }
}
