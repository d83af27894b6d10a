package io.holdfast.launcher;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code demo}: a cluster on this machine, to look at and to break. Everything is in a temporary folder and on loopback; at the end, which a
 * signal asks for, its processes are stopped and the folder is removed. What else runs here is not touched.
 */
final class Demo {
    private static final int MOST = 9;
    private static final long PATIENCE_SECONDS = 60;
    private static final String CONTENT = "hello cluster\n";
    private static final Pattern CID = Pattern.compile("\"cid\":\"([^\"]+)\"");

    private final Home home;
    private final PrintStream out;
    private final CountDownLatch told = new CountDownLatch(1);
    private final List<DemoPeer> peers = new ArrayList<>();

    private Demo(Home home, PrintStream out) {
        this.home = home;
        this.out = out;
    }

    /** Told to end while something was waited for. */
    private static final class Told extends Exception {
        private static final long serialVersionUID = 1L;
    }

    static int run(Home home, CommandLine line) throws UsageException, StartException, IOException {
        int count = count(line.rest());
        Demo demo = new Demo(home, System.out);
        Signals.handle(List.of("INT", "TERM", "HUP"), demo.told::countDown, () -> { });
        Path folder = Files.createTempDirectory("holdfast-demo");
        try {
            demo.show(folder, count);
            return 0;
        } catch (Told e) {
            return 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        } finally {
            demo.end(folder);
        }
    }

    private static int count(List<String> words) throws UsageException {
        if (words.size() > 1 || words.size() == 1 && !words.get(0).matches("[1-" + MOST + "]")) {
            throw new UsageException("demo: found " + String.join(" ", words) + ", expected the number of peers, 1 to " + MOST + "; 3 when there is none");
        }
        return words.isEmpty() ? 3 : Integer.parseInt(words.get(0));
    }

    private void show(Path folder, int count) throws StartException, IOException, InterruptedException, Told {
        out.println("Starting " + count + (count == 1 ? " peer in " : " peers in ") + folder);
        List<Integer> ports = freePorts(3 * count);
        for (int i = 0; i < count; i++) {
            peers.add(new DemoPeer(home, folder.resolve("peer" + (i + 1)), ports.subList(3 * i, 3 * i + 3)));
        }
        found();
        for (DemoPeer peer : peers) {
            peer.start();
        }
        for (DemoPeer peer : peers) {
            // what is added brings its blocks only to those who can be reached then
            await(peer + " reaches all and their daemons", () -> DemoTexts.reached(peer.get("/peers")) == 2L * peers.size());
            out.println("  " + peer + "  " + peer.rest() + "  " + peer.id() + "  pid " + peer.pid());
        }
        String cid = add();
        out.print(DemoTexts.next(home, peers, cid));
        out.flush();
        watch();
    }

    /** Lets the peers know each other: each has its identity before any of them gets its configuration. */
    private void found() throws StartException, IOException {
        String secret = DemoPeer.secret();
        for (DemoPeer peer : peers) {
            peer.init(secret, List.of());
        }
        for (DemoPeer peer : peers) {
            peer.init(secret, peers.stream().filter(p -> p != peer).map(DemoPeer::address).toList());
        }
    }

    /** Adds a file through the first peer, and shows it on all. */
    private String add() throws StartException, IOException, InterruptedException, Told {
        List<String> cids = new ArrayList<>();
        // refused as long as there is no leader; the same file may be added again
        await("a file is added", () -> {
            String answer = peers.get(0).add("hello.txt", CONTENT);
            Matcher cid = CID.matcher(answer);
            if (!cid.find()) {
                throw new IOException(answer.strip());
            }
            return cids.add(cid.group(1));
        });
        String cid = cids.get(0);
        out.println("Added hello.txt through " + peers.get(0) + ": " + cid);
        DemoPeer last = peers.get(peers.size() - 1);
        await("it is pinned on all", () -> DemoTexts.pinned(last.get("/pins/" + cid)) == peers.size());
        for (DemoPeer peer : peers) {
            String content = peer.gateway("/ipfs/" + cid);
            if (!content.equals(CONTENT)) {
                throw new StartException(peer + " has something else: " + content.strip());
            }
            out.println("  " + peer + "  pinned, read back from " + peer.gateway() + "/ipfs/" + cid);
        }
        return cid;
    }

    @FunctionalInterface
    private interface Check {
        boolean isSo() throws IOException, InterruptedException;
    }

    private void await(String what, Check check) throws StartException, IOException, InterruptedException, Told {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        String last = "";
        while (System.nanoTime() < end) {
            for (DemoPeer peer : peers) {
                if (!peer.isAlive()) {
                    throw new StartException(peer + " has ended with status " + peer.status() + ":\n" + peer.lastWords());
                }
            }
            try {
                if (check.isSo()) {
                    return;
                }
            } catch (IOException e) {
                last = ": " + e.getMessage();
            }
            if (told.await(100, TimeUnit.MILLISECONDS)) {
                throw new Told();
            }
        }
        throw new StartException("not within " + PATIENCE_SECONDS + " s: " + what + last);
    }

    /** Until told to end: says which peer has gone, and starts those again when somebody presses Enter. */
    private void watch() throws InterruptedException, IOException {
        List<DemoPeer> gone = new ArrayList<>();
        while (!told.await(200, TimeUnit.MILLISECONDS)) {
            for (DemoPeer peer : peers) {
                if (!peer.isAlive() && !gone.contains(peer)) {
                    gone.add(peer);
                    out.println(peer + " has ended with status " + peer.status() + "; Enter starts it again");
                }
            }
            if (System.in.available() > 0 && System.in.read() == '\n') {
                for (DemoPeer peer : gone) {
                    peer.start();
                    out.println(peer + " is started again, pid " + peer.pid());
                }
                gone.clear();
            }
        }
    }

    private void end(Path folder) throws IOException {
        out.println("Stopping the peers and removing " + folder);
        peers.forEach(DemoPeer::stop);
        for (DemoPeer peer : peers) {
            peer.awaitEnd();
        }
        WorkFolders.delete(folder);
    }

    /** Ports that nobody has now: all are held until all are known, so that none is there twice. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                held.add(socket);
                ports.add(socket.getLocalPort());
            }
            return ports;
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }
}
