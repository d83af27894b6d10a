package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.unixfs.ImportListener;
import io.holdfast.unixfs.ImportOptions;
import io.holdfast.unixfs.Importer;
import io.holdfast.unixfs.UnixFs;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.ee10.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;

/** A gateway over blocks in memory, behind a real HTTP server. */
final class GatewayServer implements AutoCloseable {
    /** What is held here. */
    final Map<Cid, byte[]> blocks = new ConcurrentHashMap<>();
    /** What only other nodes hold. */
    final Map<Cid, byte[]> remote = new ConcurrentHashMap<>();
    private final Server server = new Server();
    private final ServerConnector port = new ServerConnector(server);
    private final HttpClient client = HttpClient.newHttpClient();

    /** An answer with its body. */
    record Answer(HttpResponse<byte[]> response) {
        int status() {
            return response.statusCode();
        }

        byte[] bytes() {
            return response.body();
        }

        String text() {
            return new String(response.body(), StandardCharsets.UTF_8);
        }

        String header(String name) {
            return response.headers().firstValue(name).orElse(null);
        }
    }

    GatewayServer() throws Exception {
        Gateway gateway = new Gateway(new GatewayContent() {
            @Override
            public CompletionStage<ByteBuffer> get(Cid cid) {
                return remote.containsKey(cid) ? CompletableFuture.completedFuture(ByteBuffer.wrap(remote.get(cid))) : getLocal(cid);
            }

            @Override
            public CompletionStage<ByteBuffer> getLocal(Cid cid) {
                byte[] block = cid.multihash().code() == 0 ? cid.multihash().digest() : blocks.get(cid);
                return block == null ? CompletableFuture.failedFuture(new ClusterException.NotFound("block not found: " + cid))
                        : CompletableFuture.completedFuture(ByteBuffer.wrap(block));
            }

            @Override
            public void missed(Cid root) {
                // no keeper listens
            }
        }, () -> Duration.ofMinutes(1));
        port.setHost("127.0.0.1");
        server.addConnector(port);
        ServletContextHandler context = new ServletContextHandler();
        context.getServletHandler().setDecodeAmbiguousURIs(true);
        context.addServlet(new ServletHolder(new Front(gateway)), "/*");
        server.setHandler(context);
        server.start();
    }

    /** Cuts the connection of an answer that fails after it has begun, as the node's front does. */
    private static final class Front extends HttpServlet {
        private static final long serialVersionUID = 1L;
        private final transient Gateway gateway;

        Front(Gateway gateway) {
            this.gateway = gateway;
        }

        @Override
        protected void service(HttpServletRequest request, HttpServletResponse response) {
            AsyncContext async = request.startAsync();
            async.setTimeout(0);
            gateway.handle(request, response).whenComplete((ok, e) -> {
                if (e != null && response.isCommitted()) {
                    org.eclipse.jetty.ee10.servlet.ServletContextRequest.getServletContextRequest(request).getConnectionMetaData()
                            .getConnection()
                            .getEndPoint().close();
                } else if (e != null) {
                    response.setStatus(500);
                }
                async.complete();
            });
        }
    }

    Cid put(int codec, byte[] bytes) {
        Cid cid = Cid.ofRaw(bytes).withCodec(codec);
        blocks.put(cid, bytes);
        return cid;
    }

    Cid put(int codec, String text) {
        return put(codec, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Makes a directory of these files. */
    Cid add(String chunker, Map<String, byte[]> files) {
        Importer importer = new Importer(new ImportOptions(chunker, 1, true, true, false), blocks::put, ImportListener.NONE);
        files.forEach((path, bytes) -> {
            importer.file(path);
            importer.data(ByteBuffer.wrap(bytes));
            importer.endFile();
        });
        return importer.finish();
    }

    Cid find(Cid root, String path) {
        return UnixFs.lookup(cid -> CompletableFuture.completedFuture(ByteBuffer.wrap(blocks.get(cid))), root, path).toCompletableFuture()
                .join();
    }

    Answer get(String path, String... headers) throws Exception {
        return ask("GET", path, headers);
    }

    Answer ask(String method, String path, String... headers) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + port.getLocalPort() + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return new Answer(client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()));
    }

    @Override
    public void close() throws Exception {
        server.stop();
    }
}
