package io.holdfast.itest.node.access;

import static io.holdfast.itest.Eventually.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Sends requests without credentials until it is closed: to each address on a kept-alive connection and on new ones. */
final class AnonymousClients implements AutoCloseable {
    private static final String BODY = "{\"cid\":\"" + ProtectedNode.CID + "\"}";
    /** A route of both the REST API and the pinning service. */
    private static final String REQUEST = "POST /pins HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + BODY.length() + "\r\n\r\n" + BODY;
    private static final long PAUSE_NANOS = 5_000_000;

    private final List<Thread> clients = new ArrayList<>();
    private final Set<Thread> refused = ConcurrentHashMap.newKeySet();
    private final Set<String> passed = ConcurrentHashMap.newKeySet();

    AnonymousClients(List<SocketAddress> addresses) {
        for (SocketAddress address : addresses) {
            clients.add(new Thread(() -> run(address, Integer.MAX_VALUE)));
            clients.add(new Thread(() -> run(address, 1)));
        }
        clients.forEach(Thread::start);
    }

    private void run(SocketAddress address, int requestsPerConnection) {
        while (!Thread.currentThread().isInterrupted()) {
            try (SocketChannel channel = SocketChannel.open(address)) {
                BufferedReader in = new BufferedReader(Channels.newReader(channel, US_ASCII));
                for (int i = 0; i < requestsPerConnection; i++) {
                    channel.write(US_ASCII.encode(REQUEST));
                    note(address, in.lines().filter(line -> line.contains("HTTP/1.1 ")).findFirst().orElseThrow(IOException::new));
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (IOException | UncheckedIOException expected) {
                // The listener is closed.
            }
            LockSupport.parkNanos(4 * PAUSE_NANOS);
        }
    }

    private void note(SocketAddress address, String statusLine) {
        if (statusLine.contains(" 401 ")) {
            refused.add(Thread.currentThread());
        } else if (!statusLine.contains(" 503 ")) {
            passed.add(address + ": " + statusLine);
        }
    }

    /** Waits until each client has got another 401, or one has passed. */
    void awaitRefusals(String step) {
        refused.clear();
        eventually("401 on all listeners after " + step, ProtectedNode.BOUND, () -> refused.containsAll(clients) || !passed.isEmpty());
    }

    /** All answers other than 401 and 503. */
    Set<String> passed() {
        return passed;
    }

    @Override
    public void close() {
        clients.forEach(Thread::interrupt);
    }
}
