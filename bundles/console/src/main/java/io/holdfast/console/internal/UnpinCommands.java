package io.holdfast.console.internal;

import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.consensus.FormerPins;
import io.holdfast.spi.tracker.HeldUnpins;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The unpins of this peer that wait for an operator. */
@Component(service = UnpinCommands.class, property = {"osgi.command.scope=holdfast", "osgi.command.function=unpins"})
public final class UnpinCommands {
    /** A comparison with a large pinset takes a while. */
    private static final Waiting WAITING = new Waiting(Duration.ofMinutes(5));

    private final Cluster cluster;

    /** Creates the component. */
    @Activate
    public UnpinCommands(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    /** Shows or confirms them. */
    @Descriptor("shows unpins that wait because the pinset may be wrong, or confirms that it is right: unpins [confirm]")
    public void unpins(CommandSession session, String[] words) {
        unpins(HoldfastCommands.out(session), words);
    }

    void unpins(PrintStream out, String... words) {
        String what = new Args("unpins", words, Set.of(), Set.of()).oneOrNone("confirm or nothing");
        List<FormerPins> former = cluster.formerPins();
        if (what == null) {
            HeldUnpins held = WAITING.of(cluster.heldUnpins());
            former.forEach(out::println);
            if (!held.isEmpty() || former.isEmpty()) {
                out.println(held);
            }
        } else if (what.equals("confirm")) {
            HeldUnpins held = WAITING.of(cluster.releaseUnpins());
            former.forEach(pins -> out.println("giving up " + pins.count() + " pins of the former pinset of " + pins.since()));
            if (!held.isEmpty() || former.isEmpty()) {
                out.println(held.isEmpty() ? held : "unpinning " + held.count() + " pins that are not in the pinset");
            }
        } else {
            throw new CommandException("unpins: found " + what + ", expected confirm or nothing");
        }
    }
}
