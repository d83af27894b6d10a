package io.holdfast.launcher;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Enumeration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;
import org.osgi.framework.hooks.weaving.WovenClassListener;
import org.osgi.util.tracker.ServiceTracker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The run of a node whose loaded classes go into the archive: started, asked what clients ask most, stopped. */
final class TrainingRun {
    private static final String LISTENERS = "io.holdfast.spi.api.Listeners";
    /** An empty block's CID: any will do. */
    private static final String CID = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** For one request: what does not answer yet costs classes in the archive, not time. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    private final Home home;
    private final Path folder;
    private final Queue<Class<?>> defined = new ConcurrentLinkedQueue<>();

    private TrainingRun(Home home, Path folder) {
        this.home = home;
        this.folder = folder;
    }

    static int run(Home home, CommandLine line) throws StartException, IOException {
        System.setProperty(Logging.LEVEL, line.logLevel());
        return new TrainingRun(home, line.data()).run();
    }

    private int run() throws StartException, IOException {
        try (DataFolder data = DataFolder.open(folder)) {
            Node node = Node.prepared(home, data, this::watchClasses);
            if (!node.start()) {
                return 1;
            }
            Logger log = LoggerFactory.getLogger(TrainingRun.class);
            try {
                exercise(rest(node.context()), log);
                loadOwn(node.context(), log);
                linkAll(log);
            } finally {
                node.stop();
                node.await(10_000);
            }
            return 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    /** The framework tells of the classes only if there is somebody who may change them. */
    private void watchClasses(BundleContext context) {
        context.registerService(WeavingHook.class, woven -> { }, null);
        context.registerService(WovenClassListener.class, woven -> {
            if (woven.getState() == WovenClass.DEFINED) {
                defined.add(woven.getDefinedClass());
            }
        }, null);
    }

    /** Links the classes of the bundles, because the JVM leaves out those that are only loaded. To ask for its methods links a class. */
    private void linkAll(Logger log) {
        for (Class<?> type : defined) {
            try {
                type.getDeclaredMethods();
            } catch (LinkageError e) {
                log.debug("not linked: {}", e.toString());
            }
        }
    }

    /** Loads all classes of Holdfast, because other nodes use other variants of the parts than this one. */
    private static void loadOwn(BundleContext context, Logger log) {
        for (Bundle bundle : context.getBundles()) {
            Enumeration<URL> classes = bundle.findEntries("io/holdfast", "*.class", true);
            while (classes != null && classes.hasMoreElements()) {
                String file = classes.nextElement().getPath();
                try {
                    bundle.loadClass(file.substring(1, file.length() - ".class".length()).replace('/', '.'));
                } catch (ClassNotFoundException | LinkageError e) {
                    log.debug("not loaded: {}", e.toString());
                }
            }
        }
    }

    private static void exercise(String rest, Logger log) throws InterruptedException {
        HttpClient http = HttpClient.newBuilder().connectTimeout(ANSWER).build();
        String form = "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a\"\r\nContent-Type: application/octet-stream\r\n\r\na\r\n--b--\r\n";
        List<HttpRequest.Builder> requests = List.of(
                request(rest + "/version"), request(rest + "/id"), request(rest + "/pins?local=true"), request(rest + "/allocations"),
                request(rest + "/pins/" + CID).POST(HttpRequest.BodyPublishers.noBody()), request(rest + "/pins/" + CID), request(rest + "/pins"),
                request(rest + "/allocations"), request(rest + "/pins/" + CID).DELETE(),
                request(rest + "/add").header("Content-Type", "multipart/form-data; boundary=b").POST(HttpRequest.BodyPublishers.ofString(form)));
        for (HttpRequest.Builder request : requests) {
            try {
                http.send(request.timeout(ANSWER).build(), HttpResponse.BodyHandlers.discarding());
            } catch (IOException e) {
                log.debug("a request of the training failed: {}", e.toString());
            }
        }
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url));
    }

    /** The REST API's address, as the node says when it listens; by reflection, as the type lies in a bundle. */
    private static String rest(BundleContext context) throws StartException, InterruptedException {
        ServiceTracker<Object, Object> tracker = new ServiceTracker<>(context, LISTENERS, null);
        tracker.open();
        try {
            Object listeners = tracker.waitForService(PATIENCE.toMillis());
            long end = System.nanoTime() + PATIENCE.toNanos();
            while (listeners != null && System.nanoTime() < end) {
                for (Object listener : (List<?>) call(listeners, "listeners")) {
                    if ("rest".equals(call(listener, "slot"))) {
                        return (String) call(listener, "address");
                    }
                }
                Thread.sleep(20);
            }
            throw new StartException("no listener to train with");
        } catch (ReflectiveOperationException e) {
            throw new StartException("no listener to train with: " + e, e);
        } finally {
            tracker.close();
        }
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        Class<?> type = target.getClass();
        for (Class<?> contract : type.getInterfaces()) {
            type = contract.getName().equals(LISTENERS) ? contract : type;
        }
        return type.getMethod(method).invoke(target);
    }
}
