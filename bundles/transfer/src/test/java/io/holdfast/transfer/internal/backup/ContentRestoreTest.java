package io.holdfast.transfer.internal.backup;

import static io.holdfast.transfer.internal.TestPeer.file;
import static io.holdfast.transfer.internal.TestPeer.pinOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.testkit.ipfs.DagPb.Block;
import io.holdfast.transfer.internal.MemoryDaemon;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentRestoreTest extends BackupFixture {

    @ParameterizedTest
    @ValueSource(strings = {"flipped", "cut", "deleted", "deleted with its index"})
    void aBadFileIsNamedAndCostsNoOtherContent(String fault) throws IOException {
        Pin first = source.add(file("first", 3));
        backup();
        Pin second = source.add(file("second", 3));
        backup();
        Path car = cars().get(0);
        switch (fault) {
            case "flipped" -> flip(car, -1);
            case "cut" -> Files.write(car, Arrays.copyOf(Files.readAllBytes(car), (int) Files.size(car) - 1));
            default -> Files.delete(car);
        }
        if (fault.endsWith("index")) {
            Files.delete(BackupFolder.indexOf(car));
        }

        assertThat(restore(first, second).failed()).isEqualTo(1);

        assertThat(target.failures).containsOnlyKeys(first.cid());
        assertThat(target.damage).singleElement().asString().contains(car.getFileName().toString());
        assertThat(target.daemon.pins).containsOnlyKeys(second.cid());
        assertThat(target.daemon.holds(second)).isTrue();
    }

    @Test
    void aDamagedLengthOrADamagedIndexCostsNothing() throws IOException {
        Pin first = source.add(file("first", 3));
        backup();
        Pin second = source.add(file("second", 3));
        backup();
        flip(cars().get(0), CarWriter.HEADER_BYTES);
        flip(BackupFolder.indexOf(cars().get(1)), 9);

        assertThat(restore(first, second).failed()).isZero();

        assertThat(List.of(first, second)).allMatch(target.daemon::holds);
    }

    @Test
    void aSmallPinSurvivesACollectionAfterEveryFewBlocks() throws IOException {
        Pin pin = source.add(file("small", 20));
        backup();
        collectEvery(5);

        assertThat(restore(pin).failed()).isZero();

        assertThat(target.daemon.holds(pin)).isTrue();
        assertThat(target.daemon.pins).containsOnlyKeys(pin.cid());
    }

    private void collectEvery(int blocks) {
        AtomicInteger puts = new AtomicInteger();
        target.daemon.onPut = cid -> {
            if (puts.incrementAndGet() % blocks == 0) {
                target.daemon.collectGarbage();
            }
        };
    }

    @Test
    void aFullDaemonStopsTheRestoreAndARetryKeepsWhatHasArrived() throws IOException {
        List<Block> large = file("large", 4200);
        Pin pin = source.add(large);
        backup();
        target.daemon.onPut = cid -> {
            if (cid.equals(large.get(4150).cid())) {
                throw new ClusterException.NoSpace("no space left on device");
            }
        };

        assertThatThrownBy(() -> restore(pin)).isInstanceOf(ClusterException.NoSpace.class);

        target.daemon.collectGarbage();
        assertThat(target.daemon.blocks).hasSizeGreaterThan(4096);
        target.daemon.onPut = cid -> {};
        assertThat(restore().copied()).isEqualTo(1);
        assertThat(target.daemon.holds(pin)).isTrue();
        assertThat(target.daemon.pins).containsOnlyKeys(pin.cid());
        assertThat(target.node.data().resolve("transfers")).isDirectoryNotContaining("glob:**/pins-on-*");
    }

    @Test
    void aRetrySkipsIntactCopiesAndHealsDamagedOnes() throws IOException {
        List<Block> rotten = file("rotten", 2);
        Pin first = source.add(file("intact", 50));
        Pin second = source.add(rotten);
        backup();
        restore(first, second);
        target.daemon.rot(rotten.get(1).cid());
        target.daemon.puts.set(0);

        assertThat(restore().copied()).isEqualTo(1);

        assertThat(target.daemon.puts).hasValue(3);
        assertThat(target.daemon.holds(second)).isTrue();
    }

    private Pin addForDeadPeer(String name) {
        List<Block> content = file(name, 1);
        return source.add(source.daemon, content, Pin.of(content.get(0).cid(), pinOf(content).options().withReplication(1, 1))
                .withAllocations(List.of(new MemoryDaemon().id)));
    }

    @Test
    void theKeeperGetsTheCopiesOfOtherPeersAtTheFirstStart() throws IOException {
        Pin own = source.add(file("own", 1));
        Pin other = addForDeadPeer("other");
        backup();
        restore(own, other);
        assertThat(target.kept).isEmpty();
        ContentRestore running = new ContentRestore(target.transferPeer(false), pin -> false);
        assertThat(running.isUnfinished()).isTrue();

        running.finish(target);

        assertThat(target.daemon.holds(other)).isTrue();
        assertThat(target.kept).containsExactly(other.cid());
        assertThat(running.isUnfinished()).isFalse();
    }

    @Test
    void aRunningNodeFinishesARestoreAndLeavesOutWhatOthersHold() throws IOException {
        Pin own = target.commit(source.add(file("own", 1)));
        Pin lost = target.commit(addForDeadPeer("lost"));
        Pin held = target.commit(addForDeadPeer("held"));
        Files.writeString(target.node.data().resolve("restore.content"), Path.of(backup().name()).toUri().toString());
        ContentRestore running = new ContentRestore(target.transferPeer(false), pin -> pin.cid().equals(held.cid()));

        Transfer result = running.finish(target);

        assertThat(result.visited()).isEqualTo(3);
        assertThat(target.daemon.pins).containsOnlyKeys(own.cid(), lost.cid());
        assertThat(target.recovered).contains(own.cid());
        assertThat(running.isUnfinished()).isFalse();
    }
}
