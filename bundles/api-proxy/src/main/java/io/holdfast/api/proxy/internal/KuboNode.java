package io.holdfast.api.proxy.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.jetty.client.BufferingResponseListener;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Transport;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The IPFS daemon behind the proxy. Requests to it are passed on as they are: no redirects, cookies or decoding of ours. */
final class KuboNode implements AutoCloseable {
    /** Requests that run at a time; others wait. */
    private static final int MOST = 1024;
    private static final int MAX_SMALL = 1 << 20;
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration SMALL = Duration.ofSeconds(30);

    private final Supplier<NodeAddress> address;
    private final HttpClient client;

    KuboNode(Supplier<NodeAddress> address) {
        this.address = address;
        HttpClientTransportOverHTTP transport = new HttpClientTransportOverHTTP();
        // Jetty's header cache would take 100 kB for each connection
        transport.setHeaderCacheSize(0);
        client = new HttpClient(transport);
        QueuedThreadPool threads = new QueuedThreadPool(8, 1);
        threads.setName("api-proxy");
        threads.setDaemon(true);
        client.setExecutor(threads);
        client.setFollowRedirects(false);
        client.setUserAgentField(null);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.setMaxConnectionsPerDestination(MOST);
        client.setMaxRequestsQueuedPerDestination(MOST);
        client.setConnectTimeout(CONNECT.toMillis());
        // a call may wait for content as long as its client does
        client.setIdleTimeout(0);
    }

    void start() throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        // Jetty looks for its services with the thread's class loader
        Thread.currentThread().setContextClassLoader(KuboNode.class.getClassLoader());
        try {
            client.start();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        client.getContentDecoderFactories().clear();
        client.getProtocolHandlers().clear();
    }

    /** A request to be sent. @param target path and query, as they came */
    Request request(String method, String target) {
        NodeAddress to = address.get();
        Path socket = to.socket();
        Request request = client.newRequest(to.host(), to.port()).scheme(to.scheme()).method(method).path(legal(target));
        return socket == null ? request : request.transport(new Transport.TCPUnix(socket));
    }

    /** What a URI may not hold goes escaped: Go's clients send some of it as it is. */
    private static String legal(String target) {
        StringBuilder out = new StringBuilder(target.length());
        for (int i = 0; i < target.length(); i++) {
            char c = target.charAt(i);
            if (c <= ' ' || c >= 0x7f || "\"<>\\^`{|}".indexOf(c) >= 0) {
                out.append(String.format("%%%02X", (int) c));
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** A whole, short answer. */
    record Small(int status, HttpFields headers, byte[] body) {}

    /** Sends the proxy's own request to the daemon. Cancelling the result ends the request. */
    CompletableFuture<Small> ask(String method, String target, HttpFields headers) {
        CompletableFuture<Small> answer = new CompletableFuture<>();
        Request request = request(method, target);
        answer.whenComplete((small, e) -> {
            if (answer.isCancelled()) {
                request.abort(e);
            }
        });
        request.headers(h -> headers.forEach(h::add)).timeout(SMALL.toMillis(), TimeUnit.MILLISECONDS)
                .send(new BufferingResponseListener(MAX_SMALL) {
                    @Override
                    public void onComplete(Result result) {
                        Response response = result.getResponse();
                        if (result.isFailed()) {
                            answer.completeExceptionally(away(result.getFailure()));
                        } else {
                            answer.complete(new Small(response.getStatus(), response.getHeaders(), getContent()));
                        }
                    }
                });
        return answer;
    }

    /** Says whom it was that did not answer. */
    IOException away(Throwable failure) {
        return new IOException("no answer from the IPFS daemon at " + address.get().text() + ": " + failure.getMessage()
                + ". The proxy needs kubo for all but pin, add, repo stat and repo gc", failure);
    }

    @Override
    public void close() throws Exception {
        client.stop();
    }
}
