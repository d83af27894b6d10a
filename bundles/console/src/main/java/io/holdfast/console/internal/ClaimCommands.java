package io.holdfast.console.internal;

import io.holdfast.model.Cid;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.claim.PinPatch;
import io.holdfast.spi.claim.RemovedPin;
import io.holdfast.spi.claim.TrashService;
import io.holdfast.spi.claim.TrashService.Outcome;
import io.holdfast.spi.cluster.Cluster;
import java.io.PrintStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Changes individual options of a pin, and lists and restores removed pins. */
@Component(service = ClaimCommands.class, property = {"osgi.command.scope=holdfast", "osgi.command.function=change",
        "osgi.command.function=trash"})
@NullMarked
public final class ClaimCommands {
    private static final Waiting WAITING = new Waiting(Duration.ofSeconds(60));
    private static final String SINCE = "--since";

    private final Cluster cluster;
    private final Clock clock;

    /** Creates the component. */
    @Activate
    public ClaimCommands(@Reference Cluster cluster) {
        this(cluster, Clock.systemUTC());
    }

    ClaimCommands(Cluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    @Descriptor("changes only the named options of a pin: change <cid> [--name text] [--mode recursive] [-r n] [-rmin n] [-rmax n] "
            + "[--expire-in 24h | --no-expiry] [--metadata key=value | key=]...")
    public void change(CommandSession session, String[] words) {
        change(HoldfastCommands.out(session), words);
    }

    @Descriptor("lists or restores removed pins: trash [--since 2h] | trash restore <cid> | trash restore --since 2h")
    public void trash(CommandSession session, String[] words) {
        trash(HoldfastCommands.out(session), words);
    }

    void change(PrintStream out, String... words) {
        Args args = new Args("change", words, Set.of("--no-expiry"), PinCommands.PIN_OPTIONS);
        Cid cid = PinCommands.cid("change", args.one("a CID"));
        PinOptions options = PinCommands.options("change", args, clock);
        if (args.flag("--no-expiry") && args.flag("--expire-in")) {
            throw new CommandException("change: found --expire-in and --no-expiry, expected one of them");
        }
        PinPatch patch = new PinPatch(args.value("--name", "-n"), options.replicationMin(), options.replicationMax(),
                args.flag("--mode") ? options.mode() : null, args.flag("--expire-in", "--no-expiry") ? options.expireAt() : null,
                options.metadata() == null ? Map.of() : options.metadata(), null);
        if (patch.equals(PinPatch.NONE)) {
            throw new CommandException("change: found nothing to change, expected an option such as --name or -r");
        }
        out.print(Texts.pin(WAITING.of(cluster.patch(cid, patch, List.of()))));
    }

    void trash(PrintStream out, String... words) {
        Args args = new Args("trash", words, Set.of(), Set.of(SINCE));
        TrashService trash = cluster.trash().orElseThrow(() -> new CommandException("trash: this peer has no trash"));
        List<String> rest = args.rest();
        if (rest.isEmpty()) {
            WAITING.each(trash.list(args.flag(SINCE) ? since(args) : Instant.EPOCH), removed -> out.print(line(removed)));
        } else if (!rest.get(0).equals("restore") || rest.size() != (args.flag(SINCE) ? 1 : 2)) {
            throw new CommandException("trash: found " + String.join(" ", words) + ", expected restore <cid> or restore --since <time>");
        } else if (args.flag(SINCE)) {
            restoreAll(trash, since(args), out);
        } else {
            out.print(Texts.pin(WAITING.of(trash.restore(PinCommands.cid("trash restore", rest.get(1))))));
        }
    }

    private static String line(RemovedPin removed) {
        return removed.removedAt().truncatedTo(ChronoUnit.SECONDS)
                + (removed.replacedBy() == null ? " removed | " : " replaced by " + removed.replacedBy() + " | ")
                + Texts.pin(removed.pin());
    }

    private Instant since(Args args) {
        try {
            return TrashService.parseSince(args.value(SINCE), clock.instant());
        } catch (IllegalArgumentException e) {
            throw new CommandException("trash " + SINCE + ": " + e.getMessage());
        }
    }

    private static void restoreAll(TrashService trash, Instant since, PrintStream out) {
        Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
        WAITING.each(trash.restoreAll(since), one -> {
            counts.merge(one.outcome(), 1L, Long::sum);
            if (one.outcome() == Outcome.FAILED) {
                out.println(one.cid() + ": " + Texts.printable(one.error()));
            }
        });
        out.println("restored " + counts.getOrDefault(Outcome.RESTORED, 0L) + " pins"
                + (counts.containsKey(Outcome.EXPIRED) ? ", skipped " + counts.get(Outcome.EXPIRED) + " that have expired" : ""));
        if (counts.containsKey(Outcome.FAILED)) {
            throw new CommandException("trash restore: " + counts.get(Outcome.FAILED) + " pins failed; they stay in the trash");
        }
    }
}
