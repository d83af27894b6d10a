package io.holdfast.console.internal;

import io.holdfast.model.AddedOutput;
import io.holdfast.spi.cluster.AddParams;
import io.holdfast.spi.cluster.Adder;
import io.holdfast.spi.cluster.Cluster;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;

/** What concerns content: add and cat. */
final class ContentCommands {
    private static final String PRESERVE_MODE = "--preserve-mode";
    private static final String PRESERVE_MTIME = "--preserve-mtime";
    private static final Set<String> FLAGS = Set.of("-w", "--wrap-with-directory", "-q", "--quiet", "--local", "--hidden", "-H",
            "--raw-leaves", "--no-pin", "--recursive", "--only-hash", "-n", PRESERVE_MODE, PRESERVE_MTIME);
    private static final Set<String> VALUED = values();
    private static final int PIECE = 256 * 1024;

    private final Cluster cluster;
    private final Waiting waiting;
    private final PrintStream out;
    private final Clock clock;

    ContentCommands(Cluster cluster, Waiting waiting, PrintStream out, Clock clock) {
        this.cluster = cluster;
        this.waiting = waiting;
        this.out = out;
        this.clock = clock;
    }

    private static Set<String> values() {
        Set<String> out = new HashSet<>(PinCommands.PIN_OPTIONS);
        out.addAll(Set.of("--chunker", "-s", "--layout", "--format", "--hash", "--cid-version"));
        return Set.copyOf(out);
    }

    void cat(String... words) {
        String path = new Args("cat", words, Set.of(), Set.of()).one("a CID or a path");
        waiting.each(cluster.cat(path), this::write);
        out.flush();
    }

    private void write(ByteBuffer piece) {
        byte[] bytes = new byte[piece.remaining()];
        piece.get(bytes);
        out.write(bytes, 0, bytes.length);
        if (out.checkError()) {
            throw new CommandException("cat: nobody reads the output any more");
        }
    }

    void add(CommandSession session, ProtectedFiles guard, String... words) throws IOException {
        Args args = new Args("add", words, FLAGS, VALUED);
        if (args.rest().isEmpty()) {
            throw new CommandException("add: found nothing, expected files or directories");
        }
        List<Path> paths = args.rest().stream().map(p -> CallerPaths.resolve(session, "add", p)).toList();
        for (Path path : paths) {
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS) || path.getFileName() == null) {
                throw new CommandException("add: found no file " + path + ", expected files or directories that are there");
            }
            guard.checkArgument(path);
            check(path, args, guard);
        }
        boolean quiet = args.flag("-q", "--quiet");
        try (Adder adder = begin(args, paths.size() > 1, added -> print(added, quiet))) {
            for (Path path : paths) {
                entry(adder, path, path.getFileName().toString(), args, guard);
            }
            Waiting.checkCancelled();
            waiting.of(adder.finish());
        }
    }

    /** Checks a whole tree before the first block is stored. */
    private static void check(Path path, Args args, ProtectedFiles guard) throws IOException {
        Waiting.checkCancelled();
        guard.checkEntry(path);
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : children(path, args.flag("--hidden", "-H"))) {
                check(child, args, guard);
            }
        } else if (!Files.isSymbolicLink(path) && !(Files.isRegularFile(path) && Files.isReadable(path))) {
            throw unreadable(path);
        }
    }

    private static CommandException unreadable(Path path) {
        return new CommandException("add: found " + path + ", expected a file, a directory or a symbolic link that the node may read");
    }

    private Adder begin(Args args, boolean many, java.util.function.Consumer<AddedOutput> output) {
        AddParams d = AddParams.DEFAULT;
        Integer version = args.number("--cid-version");
        String hash = or(args.value("--hash"), d.hash());
        int cidVersion = version != null ? version : hash.equals(d.hash()) ? d.cidVersion() : 1;
        boolean preserves = args.flag(PRESERVE_MODE) || args.flag(PRESERVE_MTIME);
        if (preserves && args.flag("--raw-leaves")) {
            throw new CommandException("add: found --raw-leaves, which cannot keep a mode or a time: expected either");
        }
        AddParams params = new AddParams(PinCommands.options("add", args, clock), or(args.value("--layout"), d.layout()),
                or(args.value("--chunker", "-s"), d.chunker()), hash, or(args.value("--format"), d.format()), cidVersion,
                args.flag("--raw-leaves") || cidVersion > 0 && !preserves, many || args.flag("-w", "--wrap-with-directory"), false, false,
                args.flag("--local"), false, args.flag("--no-pin"), args.flag("--only-hash", "-n"), d.dag(), false);
        try {
            return cluster.add(params, output);
        } catch (io.holdfast.model.ClusterException e) {
            throw new CommandException("add: " + e.getMessage());
        }
    }

    private void print(AddedOutput added, boolean quiet) {
        if (added.cid() != null) {
            out.print(Texts.added(added, quiet));
        }
    }

    private void entry(Adder adder, Path path, String name, Args args, ProtectedFiles guard) throws IOException {
        // checks again, because the tree may have changed
        guard.checkEntry(path);
        attributes(adder, path, args);
        if (Files.isSymbolicLink(path)) {
            waiting.of(adder.symlink(name, Files.readSymbolicLink(path).toString()));
        } else if (Files.isDirectory(path)) {
            waiting.of(adder.directory(name));
            for (Path child : children(path, args.flag("--hidden", "-H"))) {
                entry(adder, child, name + "/" + child.getFileName(), args, guard);
            }
        } else if (Files.isRegularFile(path)) {
            file(adder, path, name);
        } else {
            throw unreadable(path);
        }
    }

    private static void attributes(Adder adder, Path path, Args args) throws IOException {
        int mode = args.flag(PRESERVE_MODE) ? (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & 07777 : 0;
        Instant modified = args.flag(PRESERVE_MTIME) ? Files.getLastModifiedTime(path, LinkOption.NOFOLLOW_LINKS).toInstant() : null;
        if (mode != 0 || modified != null) {
            adder.attributes(mode, modified);
        }
    }

    private static List<Path> children(Path directory, boolean hidden) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(p -> hidden || !p.getFileName().toString().startsWith(".")).sorted().toList();
        }
    }

    private void file(Adder adder, Path path, String name) throws IOException {
        waiting.of(adder.file(name));
        ByteBuffer piece = ByteBuffer.allocate(PIECE);
        try (FileChannel in = FileChannel.open(path)) {
            while (in.read(piece.clear()) >= 0) {
                waiting.of(adder.data(piece.flip()));
            }
        }
        waiting.of(adder.endFile());
    }

    private static String or(String text, String otherwise) {
        return text == null ? otherwise : text;
    }
}
