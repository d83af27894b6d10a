package io.holdfast.ipfs.http.internal;

import static io.holdfast.ipfs.http.internal.Connectors.eventually;
import static io.holdfast.ipfs.http.internal.Connectors.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import io.holdfast.spi.ipfs.BlockUpload;
import io.holdfast.spi.ipfs.ReadPace;
import io.holdfast.spi.ipfs.Verification;
import io.holdfast.testkit.ipfs.DaemonCall;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.FakeIpfsDaemon;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clauses on the fake daemon, and the faults that only a fake can inject. */
class SafeCopyTest extends SafeCopyClauses {
    private final FakeIpfsDaemon daemon = FakeIpfsDaemon.start();

    @AfterEach
    void stopDaemon() {
        daemon.close();
    }

    @Override
    String address() {
        return daemon.multiaddress();
    }

    @Override
    void alter(Cid cid) {
        daemon.repo().alter(cid);
    }

    @Override
    void delete(Cid cid) {
        daemon.repo().lose(cid);
    }

    @Override
    boolean isCollectionWaiting() {
        return daemon.isCollectionWaiting();
    }

    private long calls(String path) {
        return daemon.calls().stream().filter(call -> call.startsWith(path)).count();
    }

    @Test
    void aRepairThatBreaksOffAfterTheRemovalCanBeRepeated() {
        Tree tree = added("broken off");
        alter(tree.leaf().cid());
        members.offer(tree.leaf());
        daemon.next("block/put", call -> call.answer(200, "{\"Key\":\"" + tree.leaf().cid() + "\"}"));
        daemon.next("block/put", call -> call.error("context canceled"));
        assertThatThrownBy(() -> get(connector.repair(tree.pin(), n -> {}))).isInstanceOf(ClusterException.NotReady.class);
        assertThat(daemon.repo().has(tree.leaf().cid())).isFalse();
        get(collect());
        get(connector.repair(tree.pin(), n -> {}));
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
        assertThat(daemon.calls())
                .noneMatch(call -> call.startsWith("pin/rm") || call.startsWith("pin/add") || call.startsWith("repo/verify"));
    }

    @Test
    void restoresMissingBlocksFirstSoThatKuboNeedNotReadItsRepository() {
        Tree tree = added("missing first");
        delete(tree.inner().cid());
        alter(tree.leaf().cid());
        members.offer(tree.inner(), tree.leaf());
        List<Long> progress = new CopyOnWriteArrayList<>();
        get(connector.repair(tree.pin(), progress::add));
        assertThat(calls("repo/verify")).isZero();
        assertThat(progress).isSorted().doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(4);
    }

    @Test
    void asksAKuboThatCannotDropBlocksToReadItsRepositoryOnlyOnce() {
        Tree tree = added("old kubo");
        alter(tree.leaf().cid());
        members.offer(tree.leaf());
        daemon.always("block/rm", call -> call.answer(403, "Kubo RPC Access Denied"));
        daemon.always("repo/verify", call -> {
            call.chunk("{\"Msg\":\"\",\"Progress\":1}\n");
            call.end("verify complete, 1 blocks corrupt");
        });
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> get(connector.repair(tree.pin(), n -> {}))).hasMessageContaining("delete its file");
        }
        assertThat(calls("repo/verify")).isEqualTo(1);
    }

    @Test
    void anUnreadableBlockIsDamageAndStaysWithoutAGoodCopy() {
        Tree tree = added("unreadable");
        daemon.always("block/get", call -> call.error("read /blocks/X.data: input/output error"));
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.DAMAGED);
        assertThatThrownBy(() -> get(connector.repair(tree.pin(), n -> {}))).isInstanceOf(ClusterException.NotFound.class);
        assertThat(calls("block/rm") + calls("repo/verify") + calls("filestore")).isZero();
    }

    @Test
    void aDaemonInTroubleProvesNoDamage() {
        Tree tree = added("unknown");
        daemon.always("block/get", call -> call.error("open /blocks/X.data: too many open files"));
        assertThatThrownBy(() -> verified(tree.pin())).hasMessageContaining("too many open files");
    }

    @Test
    void anUnpinDuringAVerificationIsNoDamage() {
        Tree tree = added("unpinned meanwhile");
        Verification found = get(connector.verify(tree.pin(), bytes -> {
            daemon.repo().wipe();
            return CompletableFuture.completedFuture(null);
        }));
        assertThat(found).isEqualTo(Verification.NOT_PINNED);
    }

    @Test
    void verificationsThatHangDelayNoReaderAndNoPin() {
        Tree tree = added("busy");
        long before = calls("block/get");
        for (int i = 0; i < CallKind.CHECK.places; i++) {
            daemon.next("block/get", DaemonCall::hang);
        }
        List<CompletableFuture<Verification>> hanging =
                IntStream.range(0, 100).mapToObj(i -> connector.verify(tree.pin(), ReadPace.UNLIMITED)).toList();
        eventually(() -> calls("block/get") == before + CallKind.CHECK.places);
        assertThat(get(connector.getLocalBlock(tree.leaf().cid())).hasRemaining()).isTrue();
        get(connector.pin(Pin.of(tree.leaf().cid(), PinOptions.DEFAULT), n -> {}));
        assertThat(hanging).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void anAddDoesNotWaitForPinsThatNobodyHas() {
        daemon.searches(true);
        IntStream.range(0, 12).forEach(i -> connector.pin(Pin.of(DagPb.leaf("nobody has " + i).cid(), PinOptions.DEFAULT), n -> {}));
        eventually(() -> calls("pin/add") == 12);
        Tree tree = added("beside stuck pins");
        get(collect());
        assertThat(verified(tree.pin())).isEqualTo(Verification.Result.INTACT);
    }

    @Test
    void aNamedAddKeepsItsNameWhileNoCollectionWaits() {
        Tree tree = Tree.of("with a name");
        add(tree.blocks(), Pin.of(tree.root().cid(), PinOptions.DEFAULT.withName("report")));
        assertThat(daemon.calls()).anyMatch(call -> call.startsWith("pin/add") && call.endsWith("&name=report"));
    }

    @Test
    void aStalledUploadYieldsToACollectionAndItsAddFails() throws Exception {
        connector.stop();
        connector = Connectors.impatient(address());
        Tree tree = Tree.of("stalled");
        try (BlockUpload upload = get(connector.upload())) {
            get(upload.put(tree.deep().cid(), ByteBuffer.wrap(tree.deep().data())));
            daemon.put(tree.root(), tree.inner(), tree.leaf());
            assertThat(get(collect())).hasSize(3);
            get(upload.end());
        }
        assertThatThrownBy(() -> get(connector.pinStored(tree.pin(), n -> {}))).hasMessageContaining("add the content again");
    }

    @Test
    @Tag("slow")
    void pinStoredStopsKubosSearchForABlockThatVanishedAfterTheCheck() {
        Tree tree = Tree.of("vanished");
        daemon.next("pin/add", call -> {
            delete(tree.leaf().cid());
            call.chunk("{\"Progress\":1}\n");
            call.hang();
        });
        Pin named = Pin.of(tree.root().cid(), PinOptions.DEFAULT.withName("named"));
        assertThatThrownBy(() -> add(tree.blocks(), named)).hasMessageContaining(tree.leaf().cid().toString());
    }

    @Test
    void theRootSurvivesACollectionAfterALoweringBrokeOff() {
        Tree tree = added("half lowered");
        Pin direct = Pin.of(tree.root().cid(), PinOptions.DEFAULT.withMode(PinMode.DIRECT));
        daemon.next("pin/add", call -> call.error("pin: " + direct.cid() + " already pinned recursively"));
        daemon.next("pin/add", call -> call.error("context canceled"));
        assertThatThrownBy(() -> get(connector.pin(direct, n -> {}))).isInstanceOf(ClusterException.NotReady.class);
        assertThat(get(collect())).hasSize(3);
        get(connector.pin(direct, n -> {}));
        assertThat(daemon.repo().pins()).isEqualTo(Map.of(direct.cid(), "direct"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"Message\":\"datastore is read-only\",\"Type\":\"error\"}"})
    void anUnpinFailsUnlessKuboNamesThePin(String answer) {
        daemon.next("pin/rm", call -> call.answer(200, answer));
        assertThatThrownBy(() -> get(connector.unpin(Connectors.CID))).isInstanceOf(ClusterException.class);
    }

    @Test
    void stoppingTheConnectorEndsAVerificationThatWaitsForItsPace() {
        Tree tree = added("stopped");
        CompletableFuture<Verification> waiting = connector.verify(tree.pin(), bytes -> new CompletableFuture<>());
        connector.stop();
        assertThatThrownBy(() -> get(waiting)).isInstanceOf(ClusterException.NotReady.class);
    }
}
