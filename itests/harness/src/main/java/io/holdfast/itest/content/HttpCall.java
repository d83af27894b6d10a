package io.holdfast.itest.content;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One HTTP request to a port on loopback. Unlike the JDK's client, it reads the trailer that reports a failed stream, and never repeats a
 * request. A {@link java.net.ConnectException} means that nothing was sent.
 */
public final class HttpCall implements AutoCloseable {
    /** The header of a body from {@link #multipart}. */
    public static final String MULTIPART = "Content-Type: multipart/form-data; boundary=edge-of-a-test";
    private static final Duration SILENCE = Duration.ofMinutes(2);

    private final Socket socket;

    /** @param streamError the trailer {@code X-Stream-Error}; empty if there was none */
    public record Answer(int status, byte[] body, String streamError) {
        public boolean isOk() {
            return status / 100 == 2 && streamError.isEmpty();
        }

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return (status + " " + streamError + " " + text()).strip();
        }
    }

    /** Sends the head of a request whose body has this length. */
    public HttpCall(int port, String method, String target, int length, String... headers) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) SILENCE.toMillis());
        StringBuilder head = new StringBuilder("%s %s HTTP/1.1\r\nHost: 127.0.0.1:%d\r\nConnection: close\r\nContent-Length: %d\r\n"
                .formatted(method, target, port, length));
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        try {
            write((head + "\r\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a whole request and reads its answer. */
    public static Answer send(int port, String method, String target, byte[] body, String... headers) throws IOException {
        try (HttpCall call = new HttpCall(port, method, target, body.length, headers)) {
            call.write(body);
            return call.answer();
        }
    }

    /** Sends a request without a body. */
    public static Answer send(int port, String method, String target) throws IOException {
        return send(port, method, target, new byte[0]);
    }

    /** The body of an add of one file. */
    public static byte[] multipart(byte[] file) {
        String head = "--edge-of-a-test\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n";
        return Block.concat(head.getBytes(StandardCharsets.UTF_8), file, "\r\n--edge-of-a-test--\r\n".getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a part of the body. */
    public void write(byte[] part) throws IOException {
        socket.getOutputStream().write(part);
    }

    /** Reads the answer. Fails if it is cut off. */
    public Answer answer() throws IOException {
        InputStream in = new BufferedInputStream(socket.getInputStream());
        int status = Integer.parseInt(line(in).split(" ")[1]);
        Map<String, String> fields = fields(in);
        byte[] body;
        if (fields.containsKey("transfer-encoding")) {
            body = chunks(in);
            fields.putAll(fields(in));
        } else if (fields.containsKey("content-length")) {
            body = exactly(in, Integer.parseInt(fields.get("content-length")));
        } else {
            body = in.readAllBytes();
        }
        return new Answer(status, body, fields.getOrDefault("x-stream-error", ""));
    }

    private static byte[] chunks(InputStream in) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int size = Integer.parseInt(line(in), 16); size > 0; size = Integer.parseInt(line(in), 16)) {
            body.writeBytes(exactly(in, size));
            line(in);
        }
        return body.toByteArray();
    }

    private static byte[] exactly(InputStream in, int size) throws IOException {
        byte[] bytes = in.readNBytes(size);
        if (bytes.length < size) {
            throw new EOFException("the answer ends after " + bytes.length + " bytes, expected " + size);
        }
        return bytes;
    }

    private static Map<String, String> fields(InputStream in) throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] field = line.split(":", 2);
            fields.put(field[0].toLowerCase(Locale.ROOT), field[1].strip());
        }
        return fields;
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("the answer is cut off");
            }
            line.append((char) c);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
