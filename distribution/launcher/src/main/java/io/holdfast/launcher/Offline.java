package io.holdfast.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs a console command on the data of a node: in the node itself when it runs, else in one that serves nobody, here. */
final class Offline {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 20;
    private static final long STOP_MILLIS = 10_000;

    private Offline() {
    }

    /** As {@link #run}, when no node may run with this folder, which the caller has locked. */
    static int alone(Home home, DataFolder data, Node.Scope scope, String logLevel, String command, PrintStream out, PrintStream err)
            throws StartException, IOException {
        System.setProperty(Logging.LEVEL, logLevel.isEmpty() ? "error" : logLevel);
        System.setProperty(Logging.DATA, data.root().toString());
        Logging.begin();
        Node node = Node.offline(home, data, scope);
        CountDownLatch stopped = new CountDownLatch(1);
        Thread caller = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cancel(caller, stopped), "cancel"));
        try {
            if (!node.start()) {
                throw new StartException("the pinset in " + data.root() + " cannot be opened; what is wrong is said above");
            }
            return send(data.root(), command, out, err);
        } finally {
            stop(node);
            stopped.countDown();
        }
    }

    /** On Ctrl-C, disconnects the caller from the console, and gives the command and the node time to clean up. */
    private static void cancel(Thread caller, CountDownLatch stopped) {
        if (stopped.getCount() > 0) {
            caller.interrupt();
            try {
                stopped.await(STOP_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The status of the command. */
    static int run(Home home, CommandLine line, String command, PrintStream out, PrintStream err) throws StartException, IOException {
        return run(home, line, Node.Scope.PINSET, command, out, err);
    }

    static int run(Home home, CommandLine line, Node.Scope scope, String command, PrintStream out, PrintStream err)
            throws StartException, IOException {
        Integer status = ConsoleClient.tryRun(line.data(), command, out, err);
        if (status != null) {
            return status;
        }
        if (!Files.isDirectory(line.data())) {
            throw new StartException("there is no data folder " + line.data());
        }
        try (DataFolder data = DataFolder.open(line.data())) {
            return alone(home, data, scope, line.logLevel(), command, out, err);
        }
    }

    private static int send(Path data, String command, PrintStream out, PrintStream err) throws StartException, IOException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        try {
            for (; System.nanoTime() < end; Thread.sleep(POLL_MILLIS)) {
                Integer status = ConsoleClient.tryRun(data, command, out, err);
                if (status != null) {
                    return status;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new StartException("the console in " + data + " did not come up");
    }

    private static void stop(Node node) {
        // the interrupt that cancelled the command must not cut the stop short
        Thread.interrupted();
        node.stop();
        try {
            node.await(STOP_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** What has the console draw how far it is; empty when nobody looks. */
    static String progress() {
        return Boolean.getBoolean("holdfast.progress") ? " --progress" : "";
    }
}
