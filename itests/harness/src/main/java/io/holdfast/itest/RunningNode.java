package io.holdfast.itest;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A node of the packed distribution, running or ended. Closing it kills it if it still runs. */
public final class RunningNode implements AutoCloseable {
    private static final Pattern LISTENS = Pattern.compile("(REST API|gateway|pinning service) listening on (http://\\S+)");
    /**
     * Class loaders of bundles that have gone which Java 17 itself keeps: that of the last record class for which it has bound an equals
     * ({@code ObjectMethods.OBJECT_EQ.asTypeCache}, seen in a heap dump).
     */
    public static final int KEPT_LOADERS = 1;

    private static final Duration HANG = Duration.ofMinutes(1);
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final Distribution distribution;
    private final Path data;
    private final Process process;
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final Thread reader;
    private final long started = System.nanoTime();

    RunningNode(Distribution distribution, Path data, Process process) {
        this.distribution = distribution;
        this.data = data;
        this.process = process;
        this.reader = new Thread(this::read, "log of " + process.pid());
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                log.add(line);
            }
        } catch (IOException e) {
            log.add("(the log ends: " + e + ")");
        }
    }

    /** Waits until {@code GET /version} is answered with 200 or asks for a password, and all that comes after the REST API is there too. */
    public RunningNode awaitServing(Duration bound) {
        try {
            Eventually.eventually("HTTP 200 from a new node", bound, () -> {
                if (!process.isAlive()) {
                    throw new AssertionError("the node has ended with " + process.exitValue() + ":\n" + String.join("\n", log));
                }
                return get("/version").statusCode();
            }, status -> status == 200 || status == 401);
            awaitLog(bound, line -> line.contains(" started in "));
        } catch (AssertionError e) {
            close();
            throw new AssertionError(e.getMessage() + "\n" + String.join("\n", log), e);
        }
        return this;
    }

    /** The REST API's address, without a slash at the end. */
    public String rest() {
        return listener("REST API");
    }

    /** The gateway's address, without a slash at the end. */
    public String gateway() {
        return listener("gateway");
    }

    /** The pinning service's address, without a slash at the end. */
    public String pinningService() {
        return listener("pinning service");
    }

    private String listener(String title) {
        String found = null;
        for (String line : log) {
            Matcher matcher = LISTENS.matcher(line);
            if (matcher.find() && matcher.group(1).equals(title)) {
                found = matcher.group(2);
            }
        }
        if (found == null) {
            throw new IllegalStateException("no " + title + " listens yet");
        }
        return found;
    }

    /** {@code GET} from the REST API. */
    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return request("GET", path, HttpRequest.BodyPublishers.noBody());
    }

    /** {@code POST} to the REST API, without a body. */
    public HttpResponse<String> post(String path) throws IOException, InterruptedException {
        return request("POST", path, HttpRequest.BodyPublishers.noBody());
    }

    /** {@code DELETE} on the REST API. */
    public HttpResponse<String> delete(String path) throws IOException, InterruptedException {
        return request("DELETE", path, HttpRequest.BodyPublishers.noBody());
    }

    /** Any request to the REST API; an answer takes at most a minute. */
    public HttpResponse<String> request(String method, String path, HttpRequest.BodyPublisher body, String... headers)
            throws IOException, InterruptedException {
        return request(HANG, method, path, body, headers);
    }

    private HttpResponse<String> request(Duration bound, String method, String path, HttpRequest.BodyPublisher body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(rest() + path)).timeout(bound).method(method, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Adds one file; its name is {@code f}. */
    public HttpResponse<String> upload(String query, byte[] content) throws IOException, InterruptedException {
        return upload(query, content, HANG);
    }

    /** As {@link #upload(String, byte[])}, for content that takes the daemon long to pin. */
    public HttpResponse<String> upload(String query, byte[] content, Duration bound) throws IOException, InterruptedException {
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.concat(
                HttpRequest.BodyPublishers.ofString("--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f\"\r\n\r\n"),
                HttpRequest.BodyPublishers.ofByteArray(content), HttpRequest.BodyPublishers.ofString("\r\n--x--\r\n"));
        return request(bound, "POST", "/add?" + query, body, "Content-Type", "multipart/form-data; boundary=x");
    }

    /** Runs one console command; fails when the command does. */
    public String exec(String command) {
        Distribution.Result result = tryExec(command);
        if (result.status() != 0) {
            throw new AssertionError(command + " ended with " + result.status() + ": " + result.output());
        }
        return result.output();
    }

    /** Runs one console command. */
    public Distribution.Result tryExec(String command) {
        return distribution.run(data, Map.of(), "exec", command);
    }

    /** Puts a jar into the deploy folder by an atomic rename, replacing one of the same name. */
    public void deploy(Path jar, String name) {
        try {
            Path fresh = data.resolve("cache").resolve(name + ".new");
            Files.copy(jar, fresh, StandardCopyOption.REPLACE_EXISTING);
            Files.move(fresh, data.resolve("deploy").resolve(name), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new AssertionError("cannot deploy " + jar, e);
        }
    }

    /** Takes a jar out of the deploy folder. */
    public void undeploy(String name) {
        try {
            Files.delete(data.resolve("deploy").resolve(name));
        } catch (IOException e) {
            throw new AssertionError("cannot remove " + name + " from the deploy folder", e);
        }
    }

    /** Writes a line to the process' standard input. */
    public void type(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new AssertionError("cannot write to the node's standard input", e);
        }
    }

    /** Ends the process' standard input. */
    public void endInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new AssertionError("cannot end the node's standard input", e);
        }
    }

    /** Sends this signal, {@code HUP} for one, and waits for the end; gives the exit status. */
    public int stop(String signal) {
        Distribution.Result sent = distribution.run(List.of("sh", "-c", "kill -" + signal + " " + pid()), Map.of());
        if (sent.status() != 0) {
            throw new AssertionError("cannot send " + signal + ": " + sent.output());
        }
        return awaitExit(HANG);
    }

    /** The lines logged so far, also what the process printed otherwise. */
    public List<String> log() {
        return List.copyOf(log);
    }

    /** Waits for a log line; gives it. */
    public String awaitLog(Duration bound, Predicate<String> passes) {
        return Eventually.eventually("a log line", bound, () -> log.stream().filter(passes).findFirst().orElse(null), line -> line != null);
    }

    public long pid() {
        return process.pid();
    }

    public Path data() {
        return data;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Resident memory in KiB (Linux). */
    public long residentKiB() {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid() + "/status"))) {
                if (line.startsWith("VmRSS:")) {
                    return Long.parseLong(line.replaceAll("\\D", ""));
                }
            }
            throw new AssertionError("no VmRSS of " + pid());
        } catch (IOException e) {
            throw new AssertionError("cannot read the memory of " + pid(), e);
        }
    }

    /** What {@code jcmd} says to this command. */
    public String diagnose(String command) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Distribution.Result result = distribution.run(List.of(jcmd, Long.toString(pid()), command), Map.of());
        if (result.status() != 0) {
            throw new AssertionError("jcmd " + command + ": " + result.output());
        }
        return result.output();
    }

    /**
     * The class loaders alive after a full collection that hold classes of a bundle: its own, and those of what it was before and of its copies.
     * Of those that have gone {@link #KEPT_LOADERS} may still be there, whatever their number. Other bundles are not counted: a class loader is
     * made when its first class is needed, which may be in the middle of a test.
     *
     * @param packages the beginning of its packages' names, with a dot at the end
     */
    public Set<String> loaders(String packages) {
        diagnose("GC.class_histogram");
        // a line: the class, then its loader
        return diagnose("VM.class_hierarchy").lines().filter(l -> l.contains("--" + packages)).map(l -> l.split(" \\(intf")[0])
                .map(l -> l.substring(l.lastIndexOf('/') + 1)).collect(Collectors.toSet());
    }

    /** Since the process was started. */
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    /** Sends SIGTERM and waits for the end; gives the exit status. */
    public int stop() {
        // by its handle: Process.destroy would close the log too
        process.toHandle().destroy();
        return awaitExit(HANG);
    }

    /** Sends SIGKILL and waits for the end. */
    public void kill9() {
        process.toHandle().destroyForcibly();
        awaitExit(HANG);
    }

    /** Waits for the end; gives the exit status. The log is complete then. */
    public int awaitExit(Duration bound) {
        try {
            if (!process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError("the node does not end within " + bound + ":\n" + String.join("\n", log));
            }
            reader.join(HANG.toMillis());
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for the node's end", e);
        }
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            kill9();
        }
    }
}
