package io.holdfast.console.internal;

import io.holdfast.model.ClusterException;
import io.holdfast.model.PeerId;
import io.holdfast.spi.cluster.Cluster;
import io.holdfast.spi.node.Node;
import io.holdfast.spi.part.Parts;
import io.holdfast.spi.state.Checkpoint;
import io.holdfast.spi.state.State;
import io.holdfast.spi.transfer.ContentTransfers;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Process;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * What is done to the pinset as a whole. {@code bin/holdfast state}, {@code backup} and {@code restore} come here; when the node is
 * stopped, in a process of their own that has no network, no daemon and no listeners.
 */
@Component(service = DataCommands.class, configurationPid = "io.holdfast.use", property = {
    "osgi.command.scope=holdfast", "osgi.command.function=export", "osgi.command.function=import", "osgi.command.function=cleanup",
    "osgi.command.function=backup", "osgi.command.function=restore"})
public final class DataCommands {
    /** Framework property: this is no node that serves. */
    static final String OFFLINE = "holdfast.offline";
    private static final String PROGRESS = "--progress";
    private static final Waiting WAITING = new Waiting(Duration.ofMinutes(2));

    private final Cluster cluster;
    private final Parts parts;
    private final Node node;
    private final boolean offline;
    private final String consensus;
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile ContentTransfers transfers;

    /** Which variants are to serve, of which only one matters here. */
    @interface Use {
        String consensus() default "";
    }

    @Activate
    public DataCommands(@Reference Cluster cluster, @Reference Parts parts, @Reference Node node, BundleContext context, Use use) {
        this(cluster, parts, node, Boolean.parseBoolean(context.getProperty(OFFLINE)), use.consensus());
    }

    DataCommands(Cluster cluster, Parts parts, Node node, boolean offline, String consensus) {
        this.cluster = cluster;
        this.parts = parts;
        this.node = node;
        this.offline = offline;
        this.consensus = consensus;
    }

    @Descriptor("writes the pinset, a JSON object a line: export [--progress]")
    public void export(CommandSession session, String[] words) {
        Args args = new Args("export", words, Set.of(PROGRESS), Set.of());
        args.none();
        new Export(cluster, WAITING, HoldfastCommands.out(session)).run(count(), progress(session, args));
    }

    /** The method of {@code import}, which is no name for a method: Gogo looks for it with an underscore, too. */
    @Descriptor("pins what a file of the node's machine says, a JSON object a line: import <file> [-rmin n] [-rmax n] [--allocs peer,peer] [--progress]")
    public void _import(CommandSession session, String[] words) {
        Args args = new Args("import", words, Set.of(PROGRESS), Set.of("-rmin", "-rmax", "--allocs", "--allocations"));
        Path file = CallerPaths.resolve(session, "import", args.one("a file"));
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new CommandException("import: found no file " + file + " that this node may read");
        }
        refuseBesideLog("import");
        Import.Changes changes = new Import.Changes(number(args, "-rmin"), number(args, "-rmax"), peers(args.value("--allocs", "--allocations")));
        new Import(cluster, WAITING, HoldfastCommands.out(session), changes).run(file, progress(session, args));
    }

    @Descriptor("unpins everything: cleanup --force [--progress]")
    public void cleanup(CommandSession session, String[] words) {
        Args args = new Args("cleanup", words, Set.of(PROGRESS, "--force", "-f"), Set.of());
        args.none();
        if (!args.flag("--force", "-f")) {
            throw new CommandException("cleanup: this unpins all " + count() + " pins; say --force if that is meant");
        }
        refuseBesideLog("cleanup");
        new Cleanup(cluster, WAITING, HoldfastCommands.out(session)).run(count(), progress(session, args));
    }

    @Descriptor("writes a backup into a folder of the node's machine: backup [--content] [--progress] <folder>")
    public void backup(CommandSession session, String[] words) {
        Args args = new Args("backup", words, Set.of("--content", PROGRESS), Set.of());
        Path folder = CallerPaths.resolve(session, "backup", args.one("a folder"));
        if (args.flag("--content")) {
            TransferReport report = new TransferReport("backup", HoldfastCommands.out(session), progress(session, args));
            Backup pinset = new Backup(parts, node.data());
            report.backedUp(io("backup", () -> transfers("backup").backup(folder, part -> pinset.write(part, true), report)));
            return;
        }
        long begin = System.nanoTime();
        Checkpoint made = io("backup", () -> new Backup(parts, node.data()).write(folder, false));
        HoldfastCommands.out(session).printf("%d pins, %d bytes, in %d ms: %s%n", made.count(), made.length(), (System.nanoTime() - begin) / 1_000_000,
                folder);
    }

    @Descriptor("copies the content of the pinset from a backup to this peer: restore --content-only [--progress] <folder>")
    public void restore(CommandSession session, String[] words) {
        Args args = new Args("restore", words, Set.of("--content-only", PROGRESS), Set.of());
        Path folder = CallerPaths.resolve(session, "restore", args.one("a folder"));
        if (args.flag("--content-only")) {
            TransferReport report = new TransferReport("restore", HoldfastCommands.out(session), progress(session, args));
            report.restored(io("restore", () -> transfers("restore").restore(folder, report)));
            return;
        }
        if (!offline) {
            throw new CommandException("restore: this node runs; stop it, then use bin/holdfast restore");
        }
        Checkpoint made = io("restore", () -> new Backup(parts, node.data()).restore(folder));
        HoldfastCommands.out(session).printf("%d pins%n", made.count());
    }

    private ContentTransfers transfers(String command) {
        ContentTransfers present = transfers;
        if (present == null) {
            throw new CommandException(command + ": cannot copy content, because the bundle io.holdfast.transfer is not active");
        }
        return present;
    }

    private interface Work<T> {
        T run() throws IOException;
    }

    private static <T> T io(String command, Work<T> work) {
        try {
            return work.run();
        } catch (IOException | ClusterException | IllegalArgumentException | IllegalStateException e) {
            throw new CommandException(command + ": " + (e instanceof IOException ? e.toString() : e.getMessage()));
        }
    }

    private long count() {
        return parts.part(State.class).get(State::count);
    }

    /** With a log that peers agree on, the pinset follows that log, and must not be changed past it. */
    private void refuseBesideLog(String command) {
        if (offline && !consensus.isEmpty() && !consensus.equals("local")) {
            throw new CommandException(command + ": the pinset of this node is agreed on by " + consensus + ", and its log knows nothing of what is"
                    + " changed here while it is stopped: start the node, and " + command + " while it runs");
        }
    }

    private static Progress progress(CommandSession session, Args args) {
        Process process = Process.Utils.current();
        PrintStream terminal = !args.flag(PROGRESS) ? null : process == null ? session.getConsole() : process.err();
        return new Progress(terminal, System::nanoTime);
    }

    private static int number(Args args, String name) {
        Integer number = args.number(name);
        return number == null ? 0 : number;
    }

    private static List<PeerId> peers(String text) {
        if (text == null) {
            return null;
        }
        List<PeerId> peers = new ArrayList<>();
        for (String one : text.split(",")) {
            try {
                peers.add(PeerId.parse(one.strip()));
            } catch (IllegalArgumentException e) {
                throw new CommandException("import --allocs: found " + one + ", expected peer IDs");
            }
        }
        return peers;
    }
}
