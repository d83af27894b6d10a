package io.holdfast.itest;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** One bulk request, {@code POST /pins} or {@code DELETE /pins}, that goes on and on: some lines, their answers, and so on. */
public final class BulkStream implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(5);
    private static final Duration LAST_ANSWERS = Duration.ofMinutes(1);

    /** Where the lines come from, and who wants to know what became of them. */
    public interface Source {
        /** What to send next; null = nothing at the moment. */
        Line next();

        /** The change of this CID was answered as durable. */
        void done(String cid);
    }

    /** @param text as it is sent, without its end */
    public record Line(String cid, String text) {
    }

    private final URI rest;
    private final String method;
    private final int together;
    private final Source source;
    private final Thread thread;
    private final AtomicLong done = new AtomicLong();
    private final Queue<String> refused = new ConcurrentLinkedQueue<>();
    private volatile String broken;
    private volatile boolean stop;
    private long sent;

    /**
     * Begins at once.
     *
     * @param together lines that are sent before answers are read
     */
    public BulkStream(String rest, String method, int together, Source source) {
        this.rest = URI.create(rest);
        this.method = method;
        this.together = together;
        this.source = source;
        thread = new Thread(this::run, "bulk " + method);
        thread.start();
    }

    /** Lines answered as durable. */
    public long done() {
        return done.get();
    }

    /** Answers that say something else. */
    public List<String> refused() {
        return List.copyOf(refused);
    }

    /** Why the request ended before it was to; null = it did not. */
    public String broken() {
        return broken;
    }

    @Override
    public String toString() {
        List<String> no = refused();
        return method + " to " + rest + ": " + done + " lines done, " + no.size() + " refused" + (no.isEmpty() ? "" : ", the last by " + no.get(no.size() - 1))
                + (broken == null ? "" : "; broken " + broken);
    }

    private void run() {
        try (Socket socket = new Socket(rest.getHost(), rest.getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write((method + " /pins HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            InputStream in = null;
            while (!stop) {
                List<Line> lines = lines();
                if (lines.isEmpty()) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                    continue;
                }
                out.write(chunk(lines));
                in = in == null ? body(socket) : in;
                for (Line line : lines) {
                    take(line(in), line.cid);
                }
            }
            out.write("0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            // without a line there is an answer without lines, as the server likes
            String more = in == null ? null : line(in);
            if (more != null) {
                broken = "more than was asked for: " + more;
            }
        } catch (IOException | RuntimeException e) {
            broken = method + ", after " + sent + " answers" + (stop ? ", ending" : "") + ": " + e;
        }
    }

    private List<Line> lines() {
        List<Line> lines = new ArrayList<>(together);
        for (Line line = source.next(); line != null; line = lines.size() < together ? source.next() : null) {
            lines.add(line);
        }
        return lines;
    }

    private static byte[] chunk(List<Line> lines) {
        StringBuilder text = new StringBuilder();
        lines.forEach(l -> text.append(l.text).append('\n'));
        return (Integer.toHexString(text.length()) + "\r\n" + text + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    private void take(String answer, String cid) throws IOException {
        String begin = "{\"line\":" + (sent + 1) + ",\"cid\":\"" + cid + "\",\"ok\":";
        if (answer == null || !answer.startsWith(begin)) {
            throw new EOFException("found " + answer + ", expected " + begin);
        }
        sent++;
        if (answer.equals(begin + "true}")) {
            source.done(cid);
            done.incrementAndGet();
        } else {
            refused.add(answer);
        }
    }

    /** The body of the answer, its chunks put together. */
    private static InputStream body(Socket socket) throws IOException {
        InputStream in = new BufferedInputStream(socket.getInputStream());
        String status = line(in);
        if (status == null || !status.contains(" 200 ")) {
            throw new IOException("answered " + status);
        }
        for (String header = line(in); header != null && !header.isEmpty(); header = line(in)) {
            continue;
        }
        return new Chunks(in);
    }

    private static final class Chunks extends InputStream {
        private final InputStream in;
        private long left;
        private boolean ended;
        private boolean first = true;

        Chunks(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            if (left == 0 && !ended) {
                if (!first) {
                    line(in);
                }
                first = false;
                String size = line(in);
                if (size == null) {
                    throw new EOFException("cut off");
                }
                left = Long.parseLong(size, 16);
                ended = left == 0;
            }
            if (ended) {
                return -1;
            }
            left--;
            int b = in.read();
            if (b < 0) {
                throw new EOFException("cut off");
            }
            return b;
        }
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                return line.isEmpty() ? null : line.toString();
            }
            if (c != '\r') {
                line.append((char) c);
            }
        }
        return line.toString();
    }

    /** Ends the body and waits for the last answers. */
    @Override
    public void close() throws InterruptedException {
        stop = true;
        thread.join(LAST_ANSWERS.toMillis());
        if (thread.isAlive()) {
            broken = "no answers for " + LAST_ANSWERS;
        }
    }
}
