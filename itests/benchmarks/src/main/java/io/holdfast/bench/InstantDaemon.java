package io.holdfast.bench;

import static io.holdfast.itest.Eventually.eventually;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An IPFS daemon that pins anything at once, for as little processor time as can be: what it takes is taken from both sides. While it is held,
 * whoever asks whether something is pinned waits for the answer, and nothing is pinned.
 */
final class InstantDaemon implements AutoCloseable {
    private static final int LONGEST_REQUEST = 16 * 1024;

    private final ServerSocket server;
    private final AtomicLong pinned = new AtomicLong();
    private final AtomicLong unpinned = new AtomicLong();
    private final Set<String> list = ConcurrentHashMap.newKeySet();
    private final Map<String, String> blocks = new ConcurrentHashMap<>();
    /** What it lists instead; null = there is none. */
    private final Path file;
    private volatile CountDownLatch held = new CountDownLatch(0);

    /** One that has nothing pinned yet. */
    InstantDaemon() throws IOException {
        this(null);
    }

    /** One that has everything pinned already, and lists this file of lines as {@link #line} makes them. */
    InstantDaemon(Path file) throws IOException {
        this.file = file;
        server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        thread(this::accept);
    }

    /** How a daemon lists a CID that is pinned with all below it. */
    static String line(String cid) {
        return "{\"Cid\":\"" + cid + "\",\"Type\":\"recursive\"}\n";
    }

    String multiaddress() {
        return "/ip4/127.0.0.1/tcp/" + server.getLocalPort();
    }

    /** Serves this block from now on. Its content must be ASCII. */
    void store(String cid, String content) {
        blocks.put(cid, content);
    }

    void hold() {
        held = new CountDownLatch(1);
    }

    void release() {
        held.countDown();
    }

    long pinned() {
        return pinned.get();
    }

    /** Waits until so many pins have arrived. */
    void awaitPinned(long n) {
        eventually(n + " pins in the daemon", Duration.ofMinutes(3), pinned::get, p -> p >= n);
    }

    /** Waits until this many pins have been removed. */
    void awaitUnpinned(long n) {
        eventually(n + " unpins in the daemon", Duration.ofMinutes(3), unpinned::get, u -> u >= n);
    }

    private static void thread(Runnable work) {
        Thread thread = new Thread(work, "instant-daemon");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (!server.isClosed()) {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true);
                thread(() -> serve(socket));
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket socket) {
        byte[] in = new byte[LONGEST_REQUEST];
        try (socket) {
            InputStream from = socket.getInputStream();
            OutputStream to = socket.getOutputStream();
            for (int end = head(from, in); end > 0; end = head(from, in)) {
                String request = new String(in, 0, end, StandardCharsets.ISO_8859_1);
                if (target(request).startsWith("/api/v0/pin/ls") && !request.contains("arg=")) {
                    list(to, target(request).contains("type=recursive"));
                    return;
                }
                to.write(answer(target(request)));
            }
        } catch (IOException e) {
            // the cluster peer has closed the connection, which it may
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // a request without a body, which all of these are, ends with its head; 0 = there is none any more
    private static int head(InputStream in, byte[] buffer) throws IOException {
        int length = 0;
        while (true) {
            int n = in.read(buffer, length, buffer.length - length);
            if (n < 0) {
                return 0;
            }
            length += n;
            if (length >= 4 && buffer[length - 4] == '\r' && buffer[length - 3] == '\n' && buffer[length - 2] == '\r' && buffer[length - 1] == '\n') {
                return length;
            }
        }
    }

    private static String target(String request) {
        return request.substring(request.indexOf(' ') + 1, request.indexOf(' ', request.indexOf(' ') + 1));
    }

    // the end of the connection is the end of the list
    private void list(OutputStream to, boolean recursive) throws IOException {
        to.write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        if (recursive && file != null) {
            Files.copy(file, to);
        } else if (recursive) {
            Writer out = new OutputStreamWriter(new BufferedOutputStream(to, 1 << 16), StandardCharsets.ISO_8859_1);
            for (String cid : list) {
                out.write(line(cid));
            }
            out.flush();
        }
    }

    private byte[] answer(String target) throws InterruptedException {
        if (target.startsWith("/api/v0/pin/ls") && target.contains("arg=")) {
            held.await();
            if (file != null || list.contains(cid(target))) {
                return bytes("200 OK", line(cid(target)));
            }
            return bytes("500 Internal Server Error", "{\"Message\":\"path '" + cid(target) + "' is not pinned\",\"Code\":0,\"Type\":\"error\"}");
        }
        if (target.startsWith("/api/v0/pin/add")) {
            list.add(cid(target));
            pinned.incrementAndGet();
            return bytes("200 OK", "{\"Pins\":[\"" + cid(target) + "\"]}\n");
        }
        if (target.startsWith("/api/v0/pin/rm")) {
            if (list.remove(cid(target))) {
                unpinned.incrementAndGet();
            }
            return bytes("200 OK", "{\"Pins\":[\"" + cid(target) + "\"]}\n");
        }
        if (target.startsWith("/api/v0/block/get")) {
            return bytes("200 OK", blocks.getOrDefault(cid(target), ""));
        }
        if (target.startsWith("/api/v0/id")) {
            return bytes("200 OK", "{\"ID\":\"12D3KooWJsAJp8TfhdGfJkgrLZ2no9LkiVssVTUfa1F38yJAScmP\",\"Addresses\":[]}");
        }
        if (target.startsWith("/api/v0/repo/stat")) {
            return bytes("200 OK", "{\"RepoSize\":1000,\"StorageMax\":10000000000}");
        }
        return bytes("200 OK", "{}");
    }

    private static String cid(String target) {
        int from = target.indexOf("arg=") + 4;
        int to = target.indexOf('&', from);
        String path = (to < 0 ? target.substring(from) : target.substring(from, to)).replace("%2F", "/");
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static byte[] bytes(String status, String body) {
        return ("HTTP/1.1 " + status + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        release();
        server.close();
    }
}
