package io.holdfast.itest.node.access;

import static io.holdfast.itest.Eventually.eventually;
import static io.holdfast.itest.node.access.ProtectedNode.BOUND;
import static io.holdfast.itest.node.access.ProtectedNode.LOGIN;
import static io.holdfast.itest.node.access.ProtectedNode.NEW_PASSWORD;
import static io.holdfast.itest.node.access.ProtectedNode.PASSWORD;
import static io.holdfast.itest.node.access.ProtectedNode.ask;
import static io.holdfast.itest.node.access.ProtectedNode.section;
import static io.holdfast.itest.node.access.ProtectedNode.tcp;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.itest.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No request without credentials passes, from the start of a node to its end. */
class FailClosedIT {
    private static final String NO_PASSWORD = "'basic_auth_credentials':null";
    private static final Pattern BUNDLE_ROW = Pattern.compile("(\\d+)\\|Active.*\\|\\s*(\\S+) \\(");

    @TempDir
    private Path data;
    private ProtectedNode node;
    private AnonymousClients clients;

    @BeforeEach
    void launch() throws IOException {
        node = new ProtectedNode(data);
        clients = new AnonymousClients(List.of(new InetSocketAddress("127.0.0.1", node.restPort),
                new InetSocketAddress("127.0.0.1", node.pinsvcPort), UnixDomainSocketAddress.of(node.socket)));
    }

    @AfterEach
    void close() {
        clients.close();
        node.close();
    }

    @Test
    void nobodyPassesWithoutCredentials() throws Exception {
        try {
            node.process.awaitServing(BOUND);
            nobodyPassed("the start");
            changeTheConfiguration();
            swapUnderAuthorisedRequests();
            restartEachBundle();
            replaceThePasswordByAPlugin();
            assertThat(node.process.stop()).isZero();
            assertThat(clients.passed()).as("the stop").isEmpty();
        } catch (AssertionError | IOException e) {
            throw new AssertionError(e.getMessage() + "\n" + String.join("\n", node.process.log()), e);
        }
    }

    private void changeTheConfiguration() throws IOException {
        save(node.rest(NEW_PASSWORD), node.pinsvc(NEW_PASSWORD));
        nobodyPassed("a new password");
        save(node.pinsvc(PASSWORD), node.rest(PASSWORD));
        eventually("the REST API has moved", BOUND, () -> ask(node.pinsvcPort, "GET", "/version", LOGIN).status() == 200);
        nobodyPassed("exchanged addresses");
        save(section(NO_PASSWORD, tcp(0)), section(NO_PASSWORD, tcp(0)));
        restoreOnceClosed();
        nobodyPassed("a move to open listeners");
        save("null", "null");
        restoreOnceClosed();
        nobodyPassed("removed sections");
    }

    private void restoreOnceClosed() throws IOException {
        eventually("the old listeners close", BOUND, () -> Files.notExists(node.socket));
        node.restore();
    }

    private void swapUnderAuthorisedRequests() throws Exception {
        AtomicBoolean isSwapping = new AtomicBoolean(true);
        FutureTask<Void> authorised = new FutureTask<>(() -> {
            do {
                assertThat(ask(node.restPort, "GET", "/version", LOGIN).status()).isEqualTo(200);
                assertThat(ask(node.pinsvcPort, "POST", "/token", LOGIN).status()).isEqualTo(200);
            } while (isSwapping.get());
            return null;
        });
        new Thread(authorised).start();
        for (String swap : List.of("tracker map", "state mvstore", "ipfs http", "allocator spread")) {
            run("use " + swap);
            nobodyPassed(swap);
        }
        for (String onlyVariant : List.of("api-rest", "api-pinsvc", "consensus-local", "monitor")) {
            restart("io.holdfast." + onlyVariant);
        }
        isSwapping.set(false);
        authorised.get();
    }

    private void restartEachBundle() throws IOException {
        for (String name : activeBundles().keySet()) {
            // The shell runs these commands.
            if (name.endsWith("configadmin") || name.startsWith("io.holdfast.") && !name.endsWith("shell")) {
                restart(name);
            }
        }
        node.awaitLogin();
    }

    private void replaceThePasswordByAPlugin() throws IOException {
        node.process.deploy(DenyingAccess.pack(data.resolve("denying.jar")), "denying.jar");
        eventually("the plug-in decides", BOUND, () -> ask(node.restPort, "GET", "/id").body().contains(DenyingAccess.BUNDLE));
        save(node.rest(NO_PASSWORD), node.pinsvc(NO_PASSWORD));
        Map<String, String> ids = activeBundles();
        run("felix:stop " + ids.get(DenyingAccess.BUNDLE));
        eventually("503 without the plug-in", BOUND, () -> ask(node.restPort, "GET", "/id").status() == 503);
        run("felix:stop %1$s; felix:start %1$s".formatted(ids.get("io.holdfast.http")));
        eventually("503 from the new front", BOUND, () -> ask(node.restPort, "GET", "/id").status() == 503);
        run("felix:start " + ids.get(DenyingAccess.BUNDLE));
        nobodyPassed("a restart of the plug-in");
        // The new address shows when the password is back.
        save(node.rest(PASSWORD), section(PASSWORD, tcp(node.pinsvcPort), "/unix" + data.resolve("back.sock")));
        node.process.awaitLog(BOUND, line -> line.contains("back.sock"));
        node.process.undeploy("denying.jar");
        node.awaitLogin();
        nobodyPassed("the removal of the plug-in");
    }

    private void save(String rest, String pinsvc) throws IOException {
        assertThat(node.save(rest, pinsvc)).contains("updated");
    }

    private void restart(String bundle) throws IOException {
        run("felix:stop %1$s; felix:start %1$s".formatted(activeBundles().get(bundle)));
        nobodyPassed("a restart of " + bundle);
    }

    /** The IDs, by symbolic name. */
    private Map<String, String> activeBundles() throws IOException {
        Map<String, String> ids = new TreeMap<>();
        BUNDLE_ROW.matcher(run("felix:lb -s")).results().forEach(row -> ids.put(row.group(2), row.group(1)));
        return ids;
    }

    private String run(String command) throws IOException {
        try (Shell shell = eventually("the console", BOUND, () -> new Shell(data), opened -> true)) {
            return shell.run(command);
        }
    }

    private void nobodyPassed(String step) {
        clients.awaitRefusals(step);
        assertThat(clients.passed()).as(step).isEmpty();
    }
}
