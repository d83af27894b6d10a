package io.holdfast.config.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.spi.node.Node;
import io.holdfast.spi.node.PeerKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.felix.framework.FrameworkFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.launch.Framework;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationEvent;
import org.osgi.service.cm.ConfigurationListener;

/** In a real framework with the real Config Admin. */
class ConfigComponentTest {
    private static final long SECONDS = 20;

    @TempDir
    Path temp;
    private final LinkedBlockingQueue<String> events = new LinkedBlockingQueue<>();
    private Framework framework;
    private ConfigurationAdmin admin;
    private ConfigComponent component;

    @BeforeEach
    void open() throws Exception {
        framework = new FrameworkFactory().newFramework(Map.of(
                Constants.FRAMEWORK_STORAGE, temp.resolve("felix").toString(),
                Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, "org.osgi.service.cm;version=1.6.1",
                Node.DATA, temp.toString()));
        framework.start();
        BundleContext context = framework.getBundleContext();
        Path jar = Path.of(org.apache.felix.cm.PersistenceManager.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        context.installBundle(jar.toUri().toString()).start();
        admin = context.getService(context.getServiceReference(ConfigurationAdmin.class));
        context.registerService(ConfigurationListener.class, this::heard, null);
        context.addServiceListener(e -> events.add(e.getType() == ServiceEvent.REGISTERED ? "node" : "no node"),
                "(objectClass=" + Node.class.getName() + ")");
    }

    private void heard(ConfigurationEvent event) {
        if (!event.getPid().endsWith("fence")) {
            events.add((event.getType() == ConfigurationEvent.CM_DELETED ? "deleted " : "updated ") + event.getPid());
        }
    }

    @AfterEach
    void close() throws Exception {
        System.clearProperty(Node.EXIT_CODE);
        framework.stop();
        framework.waitForStop(10_000);
    }

    private void start() {
        component = new ConfigComponent(framework.getBundleContext(), admin);
        component.start();
    }

    private void write(String json) throws Exception {
        Path next = Files.writeString(temp.resolve("next"), json.replace('\'', '"'));
        Files.move(next, temp.resolve("service.json"), StandardCopyOption.REPLACE_EXISTING);
    }

    private String next() throws InterruptedException {
        return events.poll(SECONDS, TimeUnit.SECONDS);
    }

    private List<String> beforeNode() throws InterruptedException {
        List<String> seen = new ArrayList<>();
        for (String event = next(); !"node".equals(event); event = next()) {
            assertThat(event).as("an event after %s", seen).isNotNull();
            seen.add(event);
        }
        return seen;
    }

    private Object property(String pid, String key) throws Exception {
        Configuration[] found = admin.listConfigurations("(service.pid=" + pid + ")");
        return found == null ? null : found[0].getProperties().get(key);
    }

    @Test
    void theNodeComesWhenEverybodyHasItsConfiguration() throws Exception {
        write("{'pin_tracker':{'stateless':{'concurrent_pins':3}},'holdfast':{'use':{'tracker':'map'}}}");
        start();
        List<String> seen = beforeNode();
        assertThat(seen).as("absent sections").contains("updated io.holdfast.http", "updated io.holdfast.placement")
                .doesNotContain("updated io.holdfast.api.ipfsproxy", "updated io.holdfast.api.pinsvcapi");
        assertThat(seen).contains("updated io.holdfast.pin_tracker.stateless", "updated io.holdfast.use");
        assertThat(property("io.holdfast.pin_tracker.stateless", "concurrent_pins")).isEqualTo(3L);
        assertThat((Object[]) property("io.holdfast.api.restapi", "http_listen_multiaddress")).isEmpty();

        write("{'pin_tracker':{'stateless':{'concurrent_pins':4}},'holdfast':{'use':{'tracker':'map'}}}");
        assertThat(next()).isEqualTo("updated io.holdfast.pin_tracker.stateless");
        write("{'pin_tracker':{'stateless':{'concurrent_pins':4}}}");
        assertThat(next()).isEqualTo("updated io.holdfast.use");
        assertThat(property("io.holdfast.use", "tracker")).isNull();

        component.stop();
        component.stop();
        assertThat(next()).isEqualTo("no node");
        assertThat(events).isEmpty();
        List<Thread> left = Thread.getAllStackTraces().keySet().stream().filter(t -> t.getName().equals("holdfast-config")).toList();
        for (Thread thread : left) {
            thread.join(SECONDS * 1000);
        }
        assertThat(left).noneMatch(Thread::isAlive);
    }

    @Test
    void theKeyOfTheRestApisOwnHostIsAService() throws Exception {
        Identity first = Identity.generate();
        Identity second = Identity.generate();
        BlockingQueue<String> keys = new LinkedBlockingQueue<>();
        framework.getBundleContext().addServiceListener(e -> {
            PeerKey key = (PeerKey) framework.getBundleContext().getService(e.getServiceReference());
            keys.add((e.getType() == ServiceEvent.REGISTERED ? "+ " : "- ") + key.id());
        }, "(&(objectClass=" + PeerKey.class.getName() + ")(holdfast.host=restapi))");
        write(withKey(first));
        start();
        assertThat(keys.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("+ " + first.id());
        assertThat(property("io.holdfast.api.restapi", "private_key")).as("no secret in Config Admin's files").isNull();
        assertThat((Object[]) property("io.holdfast.api.restapi", "libp2p_listen_multiaddress")).containsExactly("/ip4/127.0.0.1/tcp/9100");
        write(withKey(second));
        assertThat(keys.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("- " + first.id());
        assertThat(keys.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("+ " + second.id());
        write("{'api':{'restapi':{}}}");
        assertThat(keys.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("- " + second.id());
        component.stop();
        assertThat(keys).isEmpty();
    }

    private static String withKey(Identity identity) {
        return "{'api':{'restapi':{'libp2p_listen_multiaddress':'/ip4/127.0.0.1/tcp/9100','id':'" + identity.id() + "','private_key':'"
                + identity.privateKey() + "'}}}";
    }

    @Test
    void asBeforeNothingIsUpdatedAtTheNextStart() throws Exception {
        write("{'api':{'restapi':{'headers':{'a':['b']}}}}");
        start();
        assertThat(beforeNode()).contains("updated io.holdfast.api.restapi");
        component.stop();
        assertThat(next()).isEqualTo("no node");
        start();
        assertThat(next()).isEqualTo("node");
        component.stop();
    }

    @Test
    void aFileThatCannotBeUsedEndsTheFramework() throws Exception {
        CountDownLatch ended = new CountDownLatch(1);
        Thread waiter = new Thread(() -> {
            try {
                if (framework.waitForStop(SECONDS * 1000).getType() == FrameworkEvent.STOPPED) {
                    ended.countDown();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        waiter.start();
        write("{'cluster':{'replication_factor_min':-2}}");
        start();
        assertThat(ended.await(SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(System.getProperty(Node.EXIT_CODE)).isEqualTo("1");
        assertThat(framework.getState()).isEqualTo(Bundle.RESOLVED);
        assertThat(events).isEmpty();
        waiter.join();
    }

    @Test
    void aRestartWaitsForADeletedFile() throws Exception {
        String withPassword = "{'api':{'restapi':{'basic_auth_credentials':{'ann':'secret'}}}}";
        write(withPassword);
        start();
        beforeNode();
        component.stop();
        assertThat(next()).isEqualTo("no node");

        Files.delete(temp.resolve("service.json"));
        start();
        // waits for the component's thread, which would have published the defaults
        component.stop();
        assertThat(property("io.holdfast.api.restapi", "basic_auth_credentials")).asString().contains("ann");

        start();
        write(withPassword);
        assertThat(next()).isEqualTo("node");
        component.stop();
    }

    @Test
    void aBrokenLinkDoesNotMeanTheDefaults() throws Exception {
        Files.createSymbolicLink(temp.resolve("service.json"), Path.of("unmounted.json"));
        assertThat(ConfigFiles.problems(temp, Map.of())).singleElement().asString().contains("broken link to unmounted.json");
    }
}
