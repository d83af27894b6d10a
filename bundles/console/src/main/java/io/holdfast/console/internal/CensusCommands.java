package io.holdfast.console.internal;

import io.holdfast.model.PinType;
import io.holdfast.spi.census.Census;
import io.holdfast.spi.census.CopyQuery;
import io.holdfast.spi.census.MemberCopy;
import io.holdfast.spi.census.PinCopies;
import io.holdfast.spi.census.PinReport;
import io.holdfast.spi.census.Safety;
import io.holdfast.spi.cluster.Cluster;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.jspecify.annotations.NullMarked;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Lists the pins without a copy, and puts a pin's copies into words. */
@NullMarked
@Component(service = CensusCommands.class, property = {"osgi.command.scope=holdfast", "osgi.command.function=lost"})
public final class CensusCommands {
    /** A count reads the whole pinset. */
    private static final Waiting WAITING = new Waiting(Duration.ofHours(1));
    private static final int MAX_NAME = 200;

    private final Cluster cluster;

    @Activate
    public CensusCommands(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    @Descriptor("lists the pins without any good copy: lost [--safety lost,never_arrived,unreachable]")
    public void lost(CommandSession session, String[] words) {
        lost(HoldfastCommands.out(session), words);
    }

    static Census census(Cluster cluster) {
        return cluster.census().orElseThrow(() -> new CommandException("the copies cannot be counted now: is the bundle cluster active?"));
    }

    void lost(PrintStream out, String... words) {
        Args args = new Args("lost", words, Set.of(), Set.of("--safety"));
        args.none();
        String text = args.value("--safety");
        Set<Safety> safety;
        try {
            safety = text == null ? Safety.WITHOUT_COPY : Safety.parseWithoutCopy(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("lost: --safety: " + e.getMessage());
        }
        AtomicLong count = new AtomicLong();
        WAITING.each(census(cluster).list(CopyQuery.of(safety)), report -> {
            count.incrementAndGet();
            print(out, report);
        });
        out.println(count.get() == 0 && text == null ? "every pin has a copy"
                : count + (count.get() == 1 ? " pin" : " pins") + " without a copy");
    }

    private static void print(PrintStream out, PinReport report) {
        PinCopies found = report.copies();
        String names = report.names().stream().map(name -> Texts.printable(name, MAX_NAME)).collect(Collectors.joining(", "));
        out.println(found.pin().cid() + " | " + found.safety().text() + " | " + names
                + (found.pin().type() == PinType.SHARD ? " | a shard" : "")
                + (found.shard() == null ? "" : " | worst shard: " + found.shard()));
        found.copies().forEach(copy -> out.println("    > " + (copy.peer() == null ? "" : copy.peer() + ": ") + words(copy)));
    }

    static String words(MemberCopy copy) {
        return copy.status().text() + (copy.detail().isEmpty() ? "" : ": " + Texts.printable(copy.detail()));
    }

    /** Says in one line whether the pin is safe. */
    static String verdict(PinCopies found) {
        String copies = found.holders().size() + " of " + found.wanted() + (found.wanted() == 1 ? " copy" : " copies");
        return found.safety().text() + ": " + (found.shard() != null ? "its shard " + found.shard() + " has " + copies
                : found.pin().type() == PinType.META ? "each shard has its copies" : copies);
    }

    static String size(PinReport report) {
        Instant verified = report.verifiedAt();
        if (verified != null) {
            return report.size() + " bytes, verified at " + verified.truncatedTo(ChronoUnit.SECONDS);
        }
        return (report.size() < 0 ? "size unknown" : report.size() + " bytes as declared") + ", no verified copy";
    }
}
