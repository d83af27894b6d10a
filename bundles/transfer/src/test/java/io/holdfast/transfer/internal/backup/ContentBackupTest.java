package io.holdfast.transfer.internal.backup;

import static io.holdfast.transfer.internal.TestPeer.file;
import static io.holdfast.transfer.internal.TestPeer.pinOf;
import static io.holdfast.transfer.internal.TestPeer.withRoot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinType;
import io.holdfast.spi.transfer.Transfer;
import io.holdfast.testkit.ipfs.DagPb;
import io.holdfast.testkit.ipfs.DagPb.Block;
import io.holdfast.unixfs.CarImporter;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.ImportListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class ContentBackupTest extends BackupFixture {

    /** Reads the files with the importer of {@code add?format=car}, which checks the framing and each hash. */
    private List<Cid> blocksInCars() throws IOException {
        List<Cid> found = new ArrayList<>();
        for (Path car : cars()) {
            CarImporter importer = new CarImporter((cid, data) -> found.add(cid), ImportListener.NONE);
            importer.file("car", EntryAttributes.NONE);
            importer.data(ByteBuffer.wrap(Files.readAllBytes(car)));
            importer.endFile();
            assertThat(importer.finish()).hasToString("bafkqaaa");
        }
        return found;
    }

    private static List<Cid> cids(List<Block> content) {
        return content.stream().map(Block::cid).toList();
    }

    @Test
    void aLaterBackupWritesOnlyNewBlocksAndChangesNoFile() throws IOException {
        carBytes = 300;
        List<Block> first = file("first", 20);
        source.add(first);
        backup();
        Map<Path, String> before = files();
        List<Block> second = withRoot("second", List.of(first.get(3), DagPb.leaf("new")));
        source.add(second);
        source.daemon.blocks.keySet().removeAll(cids(first).stream().map(Cid::multihash).toList());

        Transfer result = backup();

        assertThat(result.bytes()).isEqualTo(second.get(0).data().length + 3);
        assertThat(result.failed()).isZero();
        assertThat(Path.of(result.name()).getFileName().toString()).startsWith("000002-");
        assertThat(files()).containsAllEntriesOf(before);
        assertThat(cars()).hasSizeGreaterThan(3);
        assertThat(blocksInCars()).hasSize(23).containsAll(cids(first)).containsAll(cids(second));
        assertThat(backup().bytes()).isZero();
    }

    @Test
    void aCopyWithAnUnreadableBlockIsVerified() throws IOException {
        List<Block> broken = file("broken", 3);
        source.add(broken);
        source.add(file("whole", 3));
        source.daemon.blocks.remove(broken.get(2).cid().multihash());

        backup();

        assertThat(source.verified).containsExactly(broken.get(0).cid());
    }

    @Test
    void eachKindOfPinGetsTheBlocksThatItCovers() throws IOException {
        List<Block> direct = file("direct", 2);
        Pin directPin = source.add(source.daemon, direct, Pin.of(direct.get(0).cid(), pinOf(direct).options().withMode(PinMode.DIRECT)));
        List<Block> film = file("film", 2);
        Pin meta = source
                .commit(new Pin(film.get(0).cid(), pinOf(film).options(), PinType.META, List.of(), -1, null, pinOf(film).timestamp()));
        List<Block> shard = withRoot("shard", film.stream().map(block -> new Block(block.cid().withCodec(Cid.RAW), block.data())).toList());
        Pin shardPin = source.add(source.daemon, shard,
                new Pin(shard.get(0).cid(), meta.options(), PinType.SHARD, List.of(), 1, null, meta.timestamp()));
        Cid inline = Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, new byte[] {1, 2}));
        Pin inlinePin = source.commit(Pin.of(inline, meta.options()));

        assertThat(backup().failed()).isZero();
        assertThat(restore(directPin, meta, shardPin, inlinePin).failed()).isZero();

        assertThat(blocksInCars()).hasSize(5).containsAll(cids(shard)).contains(directPin.cid());
        assertThat(target.daemon.pins).containsOnly(Map.entry(directPin.cid(), 0), Map.entry(shardPin.cid(), 1), Map.entry(inline, -1));
    }

    @Test
    void otherMembersGiveTheBlocksThatAreMissingOrRottenHere() throws IOException {
        List<Block> remote = file("remote", 9);
        List<Block> rotten = file("rotten", 2);
        Pin remotePin = source.add(source.members, remote, pinOf(remote));
        Pin rottenPin = source.add(rotten);
        source.daemon.rot(rotten.get(1).cid());
        source.members.store(rotten);

        assertThat(backup().failed()).isZero();

        restore(remotePin, rottenPin);
        assertThat(List.of(remotePin, rottenPin)).allMatch(target.daemon::holds);
    }

    @Test
    void everyPinWithAnUnreadableBlockIsNamedAndTheRestIsSaved() throws IOException {
        List<Block> one = file("one", 3);
        Cid lost = one.get(1).cid();
        Pin first = source.add(one);
        Pin sharing = source.add(withRoot("sharing", List.of(one.get(0))));
        Pin whole = source.add(file("whole", 1));
        source.daemon.rot(lost);

        assertThat(backup().failed()).isEqualTo(2);

        assertThat(source.failures).containsOnlyKeys(first.cid(), sharing.cid());
        assertThat(source.failures.values()).allMatch(why -> why.contains(lost.toString()) && why.contains("do not match its hash"));
        assertThat(blocksInCars()).contains(whole.cid(), one.get(2).cid(), one.get(3).cid()).doesNotContain(lost);
    }

    @Test
    void aLaterBackupReplacesRottenAndLostBlocks() throws IOException {
        Pin first = source.add(file("first", 3));
        backup();
        Pin second = source.add(file("second", 3));
        backup();
        List<Path> bad = cars();
        flip(bad.get(0), -1);
        Files.delete(bad.get(1));

        assertThat(backup().failed()).isZero();

        assertThat(source.damage).hasSize(2).anyMatch(text -> text.startsWith(bad.get(0) + " is damaged"))
                .contains(bad.get(1) + " is missing");
        restore(first, second);
        assertThat(List.of(first, second)).allMatch(target.daemon::holds);
        assertThat(target.damage).isEmpty();
    }

    @Test
    void anInterruptedBackupLeavesTheEarlierOneAndItsOwnFinishedFiles() throws IOException {
        carBytes = 200;
        source.add(file("first", 3));
        String first = backup().name();
        Map<Path, String> before = files();
        List<Block> second = file("second", 40);
        source.add(second);
        source.daemon.onRead = cid -> {
            if (cid.equals(second.get(30).cid())) {
                Thread.currentThread().interrupt();
            }
        };

        assertThatThrownBy(this::backup).isInstanceOf(CancellationException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(files()).containsAllEntriesOf(before);
        assertThat(files().keySet()).noneMatch(file -> file.toString().contains("unfinished"));
        assertThat(BackupFolder.find(folder.toRealPath())).hasToString(first);
        source.daemon.onRead = cid -> {};
        assertThat(backup().bytes()).isLessThan(second.get(0).data().length);
        assertThat(blocksInCars()).hasSize(45).doesNotHaveDuplicates();
    }

    @Test
    void onlyItsOwnLeftoversAreDeleted() throws IOException {
        source.add(file("first", 1));
        backup();
        Path leftover = Files.writeString(folder.resolve("unfinished-" + UUID.randomUUID()), "half a CAR file");
        List<Path> foreign = List.of(Files.writeString(folder.resolve("unfinished-thoughts"), "mine"),
                Files.writeString(folder.resolve("blocks/holiday.car"), "mine"));

        backup();

        assertThat(leftover).doesNotExist();
        assertThat(foreign).allSatisfy(file -> assertThat(file).hasContent("mine"));
    }

    @Test
    void aFolderWithOtherFilesOrANewerFormatIsRefusedUnchanged() throws IOException {
        Path other = Files.writeString(Files.createDirectory(folder).resolve("lock"), "mine");
        assertThatThrownBy(this::backup).hasMessageContaining("expected a folder that is empty, absent, or written by backup --content");
        Path marker = Files.writeString(folder.resolve("holdfast-backup"), "holdfast backup 2\n");
        assertThatThrownBy(this::backup).hasMessageContaining("has format 2, this version of Holdfast reads 1");
        assertThatThrownBy(this::restore).hasMessageContaining("has format 2");
        assertThat(files()).containsOnlyKeys(other, marker);
    }

    @Test
    void oneBackupAtATimeWritesIntoAFolder() throws IOException {
        try (BackupFolder held = BackupFolder.lock(folder)) {
            assertThatThrownBy(this::backup).hasMessage("another backup is writing into " + held.root());
        }
        assertThat(backup().total()).isZero();
    }
}
