package io.holdfast.ipfs.http.internal;

import static io.holdfast.ipfs.http.internal.Connectors.eventually;
import static io.holdfast.ipfs.http.internal.Connectors.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.event.EventKind;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.testkit.ipfs.DagPb;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Damaged files in a real kubo's repository. An upgrade of kubo that changes what docs/rationale/032 says fails this test. */
@EnabledIf(value = "io.holdfast.ipfs.http.internal.Kubo#isThere", disabledReason = Kubo.MISSING)
class KuboRepairIT {
    @TempDir
    static Path folder;
    private static Kubo plain;
    private static Kubo strict;

    @BeforeAll
    static void start() throws IOException {
        plain = Kubo.start(folder.resolve("plain"), true);
        strict = Kubo.init(folder.resolve("strict"), true);
        strict.run("config", "--json", "Datastore.HashOnRead", "true");
        strict.run("config", "--json", "Datastore.WriteThrough", "false");
        strict.run("config", "--json", "Experimental.FilestoreEnabled", "true");
        strict.restart();
    }

    @AfterAll
    static void stop() {
        Stream.of(plain, strict).filter(kubo -> kubo != null).forEach(Kubo::close);
    }

    abstract static class OnKubo extends SafeCopyClauses {
        abstract Kubo kubo();

        @Override
        String address() throws IOException {
            return kubo().address();
        }

        @Override
        void alter(Cid cid) {
            kubo().alter(cid);
        }

        @Override
        void delete(Cid cid) {
            kubo().delete(cid);
        }

        /** Kubo grants no further hold while a collection waits. */
        @Override
        boolean isCollectionWaiting() {
            ImportHold probe = new ImportHold(connector, Runnable::run, Duration.ofMinutes(1));
            boolean isGranted = get(probe.granted().copy().completeOnTimeout(false, 200, TimeUnit.MILLISECONDS));
            probe.release();
            return !isGranted;
        }
    }

    @Nested
    class WithDefaults extends OnKubo {
        @Override
        Kubo kubo() {
            return plain;
        }

        @Test
        void kuboLosesAPinThatItFailsToPinAgain() {
            Tree tree = added("pinned twice");
            delete(tree.leaf().cid());
            assertThatThrownBy(() -> get(connector.addPin(tree.pin(), n -> {}))).isInstanceOf(ClusterException.Refused.class);
            assertThat(verified(tree.pin())).isEqualTo(Verification.Result.NOT_PINNED);
        }
    }

    @Nested
    class WithHashOnReadAndFilestore extends OnKubo {
        @Override
        Kubo kubo() {
            return strict;
        }

        @Test
        void replacesABrokenReferenceOnlyWithAGoodCopy() throws IOException {
            DagPb.Block leaf = DagPb.leaf("in a file");
            Path file = Files.write(folder.resolve("file"), leaf.data());
            strict.run("add", "--nocopy", file.toString());
            Pin pin = Pin.of(leaf.cid(), PinOptions.DEFAULT);
            Files.delete(file);
            assertThatThrownBy(() -> get(connector.repair(pin, n -> {}))).isInstanceOf(ClusterException.NotFound.class);
            Files.write(file, leaf.data());
            assertThat(verified(pin)).isEqualTo(Verification.Result.INTACT);
            Files.writeString(file, "in a fill");
            assertThat(verified(pin)).isEqualTo(Verification.Result.DAMAGED);
            members.offer(leaf);
            get(connector.repair(pin, n -> {}));
            assertThat(verified(pin)).isEqualTo(Verification.Result.INTACT);
        }
    }

    @Test
    void repairsFromKubosNetworkAndNoticesARestart() throws IOException {
        try (Kubo damaged = Kubo.start(folder.resolve("damaged"), false); Kubo other = Kubo.start(folder.resolve("other"), false)) {
            HttpIpfsConnector here = Connectors.lingering(damaged.address(), Duration.ofMillis(100));
            HttpIpfsConnector there = Connectors.to(other.address());
            try {
                SafeCopyClauses.Tree tree = SafeCopyClauses.Tree.of("on the network");
                for (HttpIpfsConnector connector : List.of(here, there)) {
                    tree.blocks().forEach(block -> get(connector.putBlock(block.cid(), ByteBuffer.wrap(block.data()))));
                    get(connector.pinStored(tree.pin(), n -> {}));
                }
                get(here.swarmConnect(get(there.id()).addresses().get(0)));
                damaged.alter(tree.leaf().cid());
                damaged.delete(tree.inner().cid());
                assertThat(get(here.verify(tree.pin(), ReadPace.UNLIMITED)).result()).isEqualTo(Verification.Result.DAMAGED);
                get(here.repair(tree.pin(), n -> {}));
                assertThat(get(here.verify(tree.pin(), ReadPace.UNLIMITED)).result()).isEqualTo(Verification.Result.INTACT);

                List<EventKind> events = new CopyOnWriteArrayList<>();
                here.addListener(event -> events.add(event.kind()));
                eventually(() -> events.contains(EventKind.IPFS_UP));
                events.clear();
                damaged.kill();
                damaged.restart();
                eventually(() -> events.contains(EventKind.IPFS_UP));
            } finally {
                here.stop();
                there.stop();
            }
        }
    }
}
