package io.holdfast.console.internal;

import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.event.Events;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands that look on. */
@Component(service = WatchCommands.class, property = {
    "osgi.command.scope=holdfast", "osgi.command.function=events", "osgi.command.function=ready"})
public final class WatchCommands {
    private final Events events;
    private final Cluster cluster;

    @Activate
    public WatchCommands(@Reference Events events, @Reference Cluster cluster) {
        this.events = events;
        this.cluster = cluster;
    }

    @Descriptor("whether this peer takes pins, and what is in the way if not: ready")
    public void ready(CommandSession session, String[] words) {
        commands(session).ready(words);
    }

    @Descriptor("what has happened lately: events [-n 20] [-f] [--kind pin_added,status,part,...] [--cid cid,...]; -f goes on with what happens")
    public void events(CommandSession session, String[] words) {
        commands(session).events(words);
    }

    private EventCommands commands(CommandSession session) {
        return new EventCommands(events, cluster, flushing(session));
    }

    /** Gogo does not pass a command's flush on to the session, so {@code events -f} would wait for a full buffer. */
    private static PrintStream flushing(CommandSession session) {
        return new PrintStream(HoldfastCommands.out(session), false, StandardCharsets.UTF_8) {
            @Override
            public void flush() {
                super.flush();
                session.getConsole().flush();
            }
        };
    }
}
