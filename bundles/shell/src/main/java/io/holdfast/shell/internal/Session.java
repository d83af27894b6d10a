package io.holdfast.shell.internal;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URI;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one client of the console: a command per line, an answer in frames. If the client leaves, its command is interrupted. */
final class Session {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final String FOLDER_LINE = "#folder ";
    /** The variable in which Gogo's {@code cd}, {@code install} and {@code update} keep the current folder. */
    private static final String FOLDER_VARIABLE = "_cwd";
    private static final long PROBE_MILLIS = 100;

    private final CommandProcessor processor;
    private final ByteChannel client;
    private final Frames frames;
    private final PrintStream out;
    private final PrintStream err;
    // runs the latest command, while the session's own thread watches the connection; null before the first
    private Thread command;

    Session(CommandProcessor processor, ByteChannel client) {
        this.processor = processor;
        this.client = client;
        frames = new Frames(client);
        out = new PrintStream(frames.stream(Frames.OUTPUT), false, StandardCharsets.UTF_8);
        // flushes itself, because Gogo does not pass on the flush of a progress bar
        err = new PrintStream(frames.stream(Frames.ERROR), true, StandardCharsets.UTF_8);
    }

    /** Answers until the client leaves. */
    void run() throws IOException {
        // commands read nothing: the client's lines are commands
        InputStream nothing = new ByteArrayInputStream(new byte[0]);
        // closing a Gogo session interrupts its running commands, and starts no further one
        try (CommandSession session = processor.createSession(nothing, out, err)) {
            // Holdfast's own commands are found without their scope, and before others of the same name
            session.put("SCOPE", "holdfast:*");
            session.put("cd", (Function) Session::changeFolder);
            serve(session);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(CommandSession session) throws IOException, InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(Channels.newInputStream(client), StandardCharsets.UTF_8));
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                awaitCommand();
                start(session, line);
            }
            awaitCommand();
        } catch (ClosedChannelException e) {
            // the server stops, perhaps because this command updates its bundle
            if (command != null) {
                command.join();
            }
        }
    }

    /** The end of the input does not prove that the client has left: it may have closed only its sending side. */
    private void awaitCommand() throws IOException, InterruptedException {
        while (command != null && command.isAlive()) {
            frames.probe();
            command.join(PROBE_MILLIS);
        }
    }

    private void start(CommandSession session, String line) {
        command = new Thread(() -> answer(session, line), "shell-command");
        command.setDaemon(true);
        command.start();
    }

    private void answer(CommandSession session, String line) {
        boolean ok = false;
        try {
            Object result = execute(session, line);
            if (result != null) {
                out.println(session.format(result, Converter.INSPECT));
            }
            ok = true;
        } catch (Exception e) {
            out.flush();
            err.println("error: " + (e.getMessage() == null ? e.toString() : e.getMessage()));
        } finally {
            end(ok);
        }
    }

    private static Object execute(CommandSession session, String line) throws Exception {
        if (line.startsWith(FOLDER_LINE)) {
            Path folder = new File(URI.create(line.substring(FOLDER_LINE.length()))).toPath();
            session.put(FOLDER_VARIABLE, folder.toFile());
            return folder;
        }
        enterFolder(session);
        return line.isBlank() ? null : session.execute(line);
    }

    /** Runs Gogo's {@code cd}, and applies it to the rest of the line. */
    private static Object changeFolder(CommandSession session, List<Object> arguments) throws Exception {
        Object folder = ((Function) session.get("felix:cd")).execute(session, arguments);
        enterFolder(session);
        return folder;
    }

    /** Wildcards and redirections use the session's own folder, which {@code cd} does not change. */
    private static void enterFolder(CommandSession session) {
        if (session.get(FOLDER_VARIABLE) instanceof File folder) {
            session.currentDir(folder.toPath());
        }
    }

    private void end(boolean ok) {
        out.flush();
        err.flush();
        try {
            frames.end(ok);
        } catch (IOException e) {
            LOG.debug("the console client left before its answer: {}", e.toString());
        }
    }
}
