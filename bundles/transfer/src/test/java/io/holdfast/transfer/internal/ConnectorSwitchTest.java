package io.holdfast.transfer.internal;

import static io.holdfast.transfer.internal.TestPeer.eventually;
import static io.holdfast.transfer.internal.TestPeer.file;
import static io.holdfast.transfer.internal.TestPeer.pinOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.ipfs.IpfsConnector;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.spi.transfer.Transfer.Phase;
import io.holdfast.testkit.ipfs.DagPb.Block;
import io.holdfast.transfer.internal.copy.BackgroundTransfer.BackOff;
import io.holdfast.transfer.internal.switching.ConnectorVariants;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectorSwitchTest implements ConnectorVariants {
    private static final Duration SHORT = Duration.ofMillis(5);

    private final MemoryDaemon embedded = new MemoryDaemon();
    private final MemoryDaemon kubo = new MemoryDaemon();
    private final Map<String, MemoryDaemon> daemons = Map.of("embedded", embedded, "http", kubo, "third", new MemoryDaemon());
    private final AtomicInteger open = new AtomicInteger();
    private volatile String serving = "";
    private TestPeer peer;
    private TransferService service;

    @BeforeEach
    void createPeer(@TempDir Path data) throws IOException {
        peer = new TestPeer(data);
    }

    @AfterEach
    void stop() throws Exception {
        service.stop();
        assertThat(open).hasValue(0);
    }

    @Override
    public String serving() {
        return serving;
    }

    @Override
    public boolean shareStore(String one, String other) {
        return false;
    }

    @Override
    public OpenConnector open(String variant) {
        open.incrementAndGet();
        return new OpenConnector() {
            @Override
            public IpfsConnector service() {
                return daemons.get(variant);
            }

            @Override
            public boolean isStale() {
                return false;
            }

            @Override
            public void close() {
                open.decrementAndGet();
            }
        };
    }

    private void use(String variant) {
        serving = variant;
        peer.serve(daemons.get(variant), () -> service.oldStores(variant));
    }

    private void launch(String variant) {
        use(variant);
        service = new TransferService(peer.node, peer.parts, false, this, new BackOff(SHORT, SHORT, SHORT));
        service.start();
    }

    private void start(String variant) {
        launch(variant);
        eventually("the daemon is recorded", () -> journal().contains("serving " + variant + " " + daemons.get(variant).id));
    }

    private Path journalFile() {
        return peer.node.data().resolve("transfers/connectors");
    }

    private String journal() {
        try {
            return Files.exists(journalFile()) ? Files.readString(journalFile()) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Transfer await(String name, Phase phase, String problem) {
        Transfer[] found = new Transfer[1];
        eventually(name + " is " + phase, () -> {
            found[0] = service.list().stream().filter(t -> t.name().equals(name) && t.phase() == phase && t.problem().contains(problem))
                    .findFirst().orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    private Pin add(MemoryDaemon to, String name) {
        List<Block> content = file(name, 2);
        return peer.add(to, content, pinOf(content));
    }

    private Optional<ByteBuffer> read(Cid cid) {
        return peer.parts.part(IpfsConnector.class).get(front -> front.getLocalBlock(cid)).handle((block, e) -> Optional.ofNullable(block))
                .join();
    }

    @Test
    void contentFollowsInBothDirectionsAndTheOldStoreStays() {
        start("embedded");
        Pin first = add(embedded, "first");

        use("http");

        assertThat(await("embedded", Phase.DONE, "").copied()).isEqualTo(1);
        assertThat(kubo.holds(first) && embedded.holds(first)).isTrue();
        assertThat(peer.recovered).containsExactly(first.cid());
        assertThat(service.oldStores("http")).isEmpty();
        assertThat(open).hasValue(0);

        Pin second = add(kubo, "second");
        use("embedded");

        assertThat(await("http", Phase.DONE, "").copied()).isEqualTo(1);
        assertThat(embedded.holds(second)).isTrue();
    }

    @Test
    void keptCopiesFollowAndOtherPeoplesPinsDoNot() {
        start("http");
        List<Block> kept = file("kept", 1);
        List<Block> doubted = file("doubted", 1);
        List<Block> foreign = file("foreign", 1);
        for (List<Block> content : List.of(kept, doubted, foreign)) {
            kubo.store(content);
            kubo.pins.put(content.get(0).cid(), -1);
        }
        peer.doubted.add(doubted.get(0).cid());
        peer.kept.add(kept.get(0).cid());
        peer.commit(pinOf(file("never arrived", 1)));

        use("embedded");

        assertThat(await("http", Phase.DONE, "").failed()).isZero();
        assertThat(embedded.pins).containsOnlyKeys(kept.get(0).cid(), doubted.get(0).cid());
        assertThat(peer.kept).contains(doubted.get(0).cid());
    }

    @Test
    void aRestartWithAnotherConnectorIsASwitchAndTheNextRestartResumesIt() throws Exception {
        start("embedded");
        List<Pin> pins = IntStream.range(0, 200).mapToObj(i -> add(embedded, "pin " + i)).sorted(Comparator.comparing(Pin::cid)).toList();
        service.stop();
        kubo.onPut = cid -> {
            if (cid.equals(pins.get(150).cid())) {
                throw new ClusterException.NoSpace("no space left on device");
            }
        };
        start("http");
        await("embedded", Phase.WAITING, "no space left");
        assertThat(read(pins.get(150).cid())).isPresent();
        service.stop();
        assertThat(journal()).contains(" " + pins.get(127).cid() + " 128 128 ");
        kubo.onPut = cid -> {};

        start("http");

        assertThat(await("embedded", Phase.DONE, "").visited()).isEqualTo(200);
        assertThat(pins).allMatch(kubo::holds);
        assertThat(journal()).doesNotContain("\nold ");
    }

    @Test
    void aSecondSwitchCopiesFromBothOldStores() {
        start("embedded");
        Pin first = add(embedded, "first");
        kubo.onPut = cid -> {
            throw new ClusterException.NoSpace("no space left on device");
        };
        use("http");
        assertThat(read(first.cid())).isPresent();
        Pin second = add(kubo, "second");

        use("third");

        await("embedded", Phase.DONE, "");
        await("http", Phase.DONE, "");
        assertThat(List.of(first, second)).allMatch(daemons.get("third")::holds);
    }

    @Test
    void anAbsentDaemonIsAwaitedUntilItReturns() {
        start("http");
        Pin pin = add(kubo, "pin");
        kubo.isAway = true;
        use("embedded");
        await("http", Phase.WAITING, "the old daemon does not answer");
        assertThat(read(pin.cid())).isEmpty();

        kubo.isAway = false;

        await("http", Phase.DONE, "");
        assertThat(embedded.holds(pin)).isTrue();
    }

    @Test
    void anOperatorEndsTheWaitForGood() throws Exception {
        start("http");
        kubo.isAway = true;
        use("embedded");
        assertThatThrownBy(() -> service.end("kubo").toCompletableFuture().join())
                .hasMessageEndingWith("found no unfinished transfer 'kubo', expected one of [http]");

        service.end("http").toCompletableFuture().join();

        await("http", Phase.DONE, "ended by an operator");
        assertThat(journal()).doesNotContain("\nold ");
    }

    @Test
    void aDaemonThatNeverAnsweredIsNotAwaited() {
        start("embedded");
        kubo.isAway = true;
        use("http");
        eventually("the switch is recorded", () -> journal().contains("serving http"));

        use("embedded");

        assertThat(await("http", Phase.DONE, "").visited()).isZero();
    }

    @Test
    void anotherDaemonAtTheOldAddressDoesNotFinishTheTransfer() throws Exception {
        start("http");
        service.stop();
        String expected = kubo.id.toString();
        kubo.id = new MemoryDaemon().id;

        start("embedded");

        assertThat(await("http", Phase.WAITING, "found the IPFS daemon " + kubo.id).problem()).contains("expected " + expected);
    }

    @Test
    void aRottenBlockIsNeitherServedNorCopiedAndTheOtherPinsGoOn() {
        start("http");
        List<Block> rotten = file("rotten", 2);
        Pin bad = peer.add(kubo, rotten, pinOf(rotten));
        Pin good = add(kubo, "good");
        kubo.rot(rotten.get(1).cid());

        use("embedded");

        assertThat(await("http", Phase.WAITING, rotten.get(1).cid().toString()).failed()).isEqualTo(1);
        assertThat(embedded.holds(good)).isTrue();
        assertThat(read(rotten.get(1).cid())).isEmpty();
        embedded.store(List.of(rotten.get(1)));
        await("http", Phase.DONE, "");
        assertThat(embedded.holds(bad)).isTrue();
    }

    @Test
    void theEmbeddedStoreOfAnOlderVersionIsFound() throws IOException {
        Files.createDirectories(peer.node.data().resolve("blocks/segments"));
        Pin pin = add(embedded, "pin");

        start("http");

        await("embedded", Phase.DONE, "");
        assertThat(kubo.holds(pin)).isTrue();
    }

    @Test
    void aJournalOfANewerVersionStaysUnchanged() throws Exception {
        Files.createDirectories(journalFile().getParent());
        Files.writeString(journalFile(), "holdfast connectors 2\n");

        launch("http");

        eventually("the file is refused", () -> service.oldStores("http").isEmpty());
        service.stop();
        assertThat(journal()).isEqualTo("holdfast connectors 2\n");
    }
}
