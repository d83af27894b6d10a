package io.holdfast.ipfs.embedded.internal;

import static io.holdfast.testkit.tracker.PinTrackerFixture.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.ipfs.embedded.internal.segment.BlockSegment;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.IpfsPin;
import io.holdfast.model.IpfsPinStatus;
import io.holdfast.model.Multiaddr;
import io.holdfast.model.Multihash;
import io.holdfast.model.PeerId;
import io.holdfast.model.PinMode;
import io.holdfast.model.RepoGc;
import io.holdfast.spi.exchange.BlockExchange;
import io.holdfast.spi.exchange.BlockReceiver;
import io.holdfast.spi.exchange.BlockSession;
import io.holdfast.spi.ipfs.PinProgress;
import io.holdfast.spi.store.OrderedStore;
import io.holdfast.spi.store.WriteBatch;
import io.holdfast.spi.stream.Feeds;
import io.holdfast.testkit.exchange.FakeExchange;
import io.holdfast.unixfs.UnixFs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedIpfsConnectorTest {
    private static final EnumSet<PinMode> ALL = EnumSet.allOf(PinMode.class);

    @TempDir
    Path data;
    private Stores stores;
    private EmbeddedIpfsConnector ipfs;

    @BeforeEach
    void open() throws Exception {
        stores = new Stores(data);
        ipfs = stores.connector();
    }

    @AfterEach
    void close() {
        ipfs.stop();
        ipfs.stop();
        stores.close();
    }

    private void reopen(EmbeddedSettings settings, Clock clock) throws Exception {
        ipfs.stop();
        ipfs = stores.connector(settings, clock);
    }

    private List<IpfsPin> pins() {
        return Feeds.toList(ipfs.pins(ALL)).toCompletableFuture().join();
    }

    private List<RepoGc> gc() {
        return Feeds.toList(ipfs.repoGc()).toCompletableFuture().join();
    }

    @Test
    void refusesAStoreOfALaterFormat() throws Exception {
        ipfs.stop();
        try (OrderedStore store = stores.stores().open("blocks")) {
            store.write(new WriteBatch().put(Keys.FORMAT, new byte[] {2}), true);
        }
        assertThatThrownBy(stores::connector).isInstanceOf(IOException.class)
                .hasMessageContaining("has format 2, this version of Holdfast reads 1");
    }

    @Test
    void keepsBlocksOverARestart() throws Exception {
        Dags.Dag dag = Dags.file(1, 400_000, true);
        dag.putInto(ipfs);
        reopen(Stores.SETTINGS, Clock.systemUTC());
        dag.blocks().forEach((cid, bytes) -> assertThat(ipfs.getBlock(cid).join()).isEqualTo(ByteBuffer.wrap(bytes)));
    }

    @Test
    void findsABlockByAnyCidOfItsHash() {
        byte[] bytes = {1, 2, 3};
        Cid raw = Cid.ofRaw(bytes);
        ipfs.putBlock(raw, ByteBuffer.wrap(bytes)).join();
        assertThat(ipfs.getBlock(raw.withCodec(Cid.DAG_CBOR)).join()).isEqualTo(ByteBuffer.wrap(bytes));
    }

    @Test
    void refusesBytesOfAnotherBlock() {
        assertThatThrownBy(() -> ipfs.putBlock(Cid.ofRaw(new byte[] {1}), ByteBuffer.wrap(new byte[] {2})).join())
                .hasCauseInstanceOf(ClusterException.Invalid.class).hasMessageContaining("do not match");
    }

    @Test
    void saysWhichBlockIsNotThere() {
        Cid cid = Cid.ofRaw(new byte[] {9});
        assertThatThrownBy(() -> ipfs.getBlock(cid).join()).hasCauseInstanceOf(ClusterException.NotFound.class)
                .hasMessageContaining("block not found: " + cid);
    }

    @Test
    void pinsADagThatIsThere() {
        for (boolean raw : new boolean[] {true, false}) {
            Dags.Dag dag = Dags.file(2, 400_000, raw);
            dag.putInto(ipfs);
            AtomicLong seen = new AtomicLong();
            ipfs.pin(Dags.recursive(dag.root()), seen::set).join();
            assertThat(seen.get()).isEqualTo(dag.blocks().size());
            assertThat(ipfs.pinStatus(dag.root(), PinMode.RECURSIVE).join()).isEqualTo(IpfsPinStatus.RECURSIVE);
            assertThat(ipfs.pinStatus(dag.root(), PinMode.DIRECT).join()).isEqualTo(IpfsPinStatus.UNPINNED);
        }
    }

    @Test
    void namesTheFirstBlockThatADagLacks() {
        Dags.Dag dag = Dags.file(3, 400_000, true);
        Cid lacking = new ArrayList<>(dag.blocks().keySet()).get(100);
        byte[] bytes = dag.blocks().remove(lacking);
        dag.putInto(ipfs);
        assertThatThrownBy(() -> ipfs.pin(Dags.recursive(dag.root()), n -> { }).join())
                .hasCauseInstanceOf(ClusterException.NotFound.class)
                .hasMessageContaining("block not found: " + lacking + " (needed by " + dag.root() + ")");
        assertThat(pins()).isEmpty();
        ipfs.putBlock(lacking, ByteBuffer.wrap(bytes)).join();
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
        assertThat(pins()).hasSize(1);
    }

    @Test
    void getsWhatADagLacksFromOtherMembers() {
        Dags.Dag dag = Dags.file(5, 3_000_000, true);
        Map<Cid, byte[]> there = new HashMap<>(dag.blocks());
        List<Cid> asked = new CopyOnWriteArrayList<>();
        ipfs.addExchange(new FakeExchange(cid -> {
            asked.add(cid);
            byte[] bytes = there.get(cid);
            return bytes == null ? CompletableFuture.failedFuture(new ClusterException.NotFound("no member has this content"))
                    : CompletableFuture.supplyAsync(() -> ByteBuffer.wrap(bytes));
        }));
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
        assertThat(asked).as("each once").doesNotHaveDuplicates().hasSize(dag.blocks().size());
        dag.blocks().forEach((cid, bytes) -> assertThat(ipfs.getBlock(cid).join()).isEqualTo(ByteBuffer.wrap(bytes)));
        Dags.Dag other = Dags.file(6, 100_000, true);
        assertThatThrownBy(() -> ipfs.pin(Dags.recursive(other.root()), n -> { }).join()).hasCauseInstanceOf(ClusterException.NotFound.class)
                .hasMessageContaining("block not found: " + other.root() + ": no member has this content");
    }

    @Test
    void readsBlocksOfOtherMembersAndStoresNone() {
        byte[] bytes = {1, 2, 3};
        Cid cid = Cid.ofRaw(bytes);
        ipfs.addExchange(new FakeExchange(asked -> asked.equals(cid) ? CompletableFuture.completedFuture(ByteBuffer.wrap(bytes))
                : CompletableFuture.failedFuture(new ClusterException.NotFound("no member has " + asked))));
        assertThat(ipfs.getBlock(cid).join()).isEqualTo(ByteBuffer.wrap(bytes));
        assertThatThrownBy(() -> ipfs.getLocalBlock(cid).join()).hasCauseInstanceOf(ClusterException.NotFound.class);
        Cid unknown = Cid.ofRaw(new byte[] {4});
        assertThatThrownBy(() -> ipfs.getBlock(unknown).join()).hasMessageContaining("no member has " + unknown);
    }

    @Test
    void aCancelledCallStopsItsSearchAmongMembers() {
        Cid cid = Cid.ofRaw(new byte[] {5});
        List<Supplier<CompletableFuture<?>>> calls = List.of(() -> ipfs.getBlock(cid), () -> ipfs.resolve(cid + "/a"),
                () -> ipfs.pin(Dags.recursive(cid), n -> { }));
        for (Supplier<CompletableFuture<?>> call : calls) {
            SilentMembers members = new SilentMembers();
            ipfs.addExchange(members);
            CompletableFuture<?> running = call.get();
            until("the members are asked", () -> members.isAsked);
            running.cancel(true);
            until("the search has ended", () -> members.isClosed);
        }
    }

    private static final class SilentMembers implements BlockExchange, BlockSession {
        volatile boolean isAsked;
        volatile boolean isClosed;

        @Override
        public BlockSession open(Collection<PeerId> first, BlockReceiver receiver) {
            return this;
        }

        @Override
        public CompletionStage<Void> fetch(Cid cid) {
            isAsked = true;
            return new CompletableFuture<>();
        }

        @Override
        public void close() {
            isClosed = true;
        }

        @Override
        public void arrived(Cid cid) {
            // nobody waits
        }
    }

    @Test
    void asksForManyBlocksAtATimeWhereverTheyAreInTheDag() {
        Dags.Dag dag = Dags.file(8, 1_000_000, true);
        Map<Cid, CompletableFuture<ByteBuffer>> asked = new ConcurrentHashMap<>();
        AtomicLong progress = new AtomicLong();
        ipfs.addExchange(new FakeExchange(cid -> asked.computeIfAbsent(cid, c -> new CompletableFuture<>())));
        CompletableFuture<Void> pin = ipfs.pin(Dags.recursive(dag.root()), progress::set);
        // what is linked from blocks that have come, and has not come itself
        Deque<Cid> lacking = new ArrayDeque<>(List.of(dag.root()));
        int come = 0;
        for (; !lacking.isEmpty(); come++) {
            int expected = Math.min(512, lacking.size());
            until("so many blocks are asked for: " + expected, () -> asked.size() == expected);
            PinProgress far = ipfs.pinsUnderWay().get(0);
            assertThat(far.cid()).isEqualTo(dag.root());
            assertThat(far.fetched()).as("bytes of " + come + " blocks").isBetween(come * 40L, come * 10_000L);
            Cid next = lacking.stream().filter(asked::containsKey).findFirst().orElseThrow();
            lacking.remove(next);
            ByteBuffer block = ByteBuffer.wrap(dag.blocks().get(next));
            lacking.addAll(UnixFs.links(next, block));
            asked.remove(next).complete(block);
        }
        pin.join();
        assertThat(come).isEqualTo(dag.blocks().size());
        assertThat(progress).hasValue(come);
        until("it is no longer under way", () -> ipfs.pinsUnderWay().isEmpty());
    }

    @Test
    void goesOnWhenLargeBlocksComeAllAtOnce() {
        // after the small nodes, more of the large leaves are asked for than would be by their size
        Dags.Dag dag = Dags.file(9, 40_000_000, 200_000, true);
        Queue<Runnable> held = new ConcurrentLinkedQueue<>();
        ipfs.addExchange(new FakeExchange(cid -> {
            CompletableFuture<ByteBuffer> block = new CompletableFuture<>();
            held.add(() -> block.complete(ByteBuffer.wrap(dag.blocks().get(cid))));
            return block;
        }));
        CompletableFuture<Void> pin = ipfs.pin(Dags.recursive(dag.root()), n -> { });
        until("all have come", () -> {
            // behind what the walk does now: so it stands still when what is held comes
            ipfs.getBlock(Cid.v1(Cid.RAW, Multihash.of(Multihash.IDENTITY, new byte[0]))).join();
            List.copyOf(held).forEach(come -> {
                held.remove(come);
                come.run();
            });
            return pin.isDone();
        });
        pin.join();
    }

    @Test
    void goesOnWithAPinWhoseBlocksCameInPart() {
        Dags.Dag dag = Dags.file(7, 2_000_000, true);
        List<Cid> all = new ArrayList<>(dag.blocks().keySet());
        Set<Cid> away = new HashSet<>(all.subList(all.size() / 2, all.size() / 2 + 3));
        List<Cid> asked = new CopyOnWriteArrayList<>();
        ipfs.addExchange(new FakeExchange(cid -> {
            asked.add(cid);
            return away.contains(cid) ? CompletableFuture.failedFuture(new ClusterException.NotFound("no answer"))
                    : CompletableFuture.completedFuture(ByteBuffer.wrap(dag.blocks().get(cid)));
        }));
        assertThatThrownBy(() -> ipfs.pin(Dags.recursive(dag.root()), n -> { }).join()).hasCauseInstanceOf(ClusterException.NotFound.class);
        int before = asked.size();
        away.clear();
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
        assertThat(asked.size()).as("what had come is not fetched again").isLessThan(before + all.size());
    }

    @Test
    void pinsTheRootOnlyWhenDirect() {
        Dags.Dag dag = Dags.file(4, 10_000, true);
        ipfs.putBlock(dag.root(), ByteBuffer.wrap(dag.blocks().get(dag.root()))).join();
        ipfs.pin(Dags.direct(dag.root()), n -> { }).join();
        assertThat(pins()).containsExactly(new IpfsPin(dag.root(), IpfsPinStatus.DIRECT));
        assertThat(ipfs.pinStatus(dag.root(), PinMode.DIRECT).join()).isEqualTo(IpfsPinStatus.DIRECT);
    }

    @Test
    void listsPinsInOrderAndUnpins() {
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            byte[] bytes = {(byte) i, (byte) (i >> 8), 7};
            ipfs.putBlock(Cid.ofRaw(bytes), ByteBuffer.wrap(bytes)).join();
            all.add(ipfs.pin(Dags.recursive(Cid.ofRaw(bytes)), n -> { }));
        }
        all.forEach(CompletableFuture::join);
        assertThat(ipfs.isOrdered()).isTrue();
        assertThat(pins()).hasSize(500).extracting(IpfsPin::cid).isSorted();
        Cid gone = pins().get(17).cid();
        ipfs.unpin(gone).join();
        ipfs.unpin(gone).join();
        assertThat(pins()).hasSize(499).extracting(IpfsPin::cid).doesNotContain(gone);
    }

    @Test
    void pinsAgainBehindAnUnpinThatIsUnderWay() throws Exception {
        Dags.Dag dag = Dags.file(15, 10_000, true);
        dag.putInto(ipfs);
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
        ipfs.stop();
        UnsyncedWrites index = new UnsyncedWrites(stores.stores());
        ipfs = new EmbeddedIpfsConnector(stores.node, index, Stores.SETTINGS, Clock.systemUTC());
        ipfs.start();
        UnsyncedWrites.Held write = index.hold();
        CompletableFuture<Void> unpin = ipfs.unpin(dag.root());
        write.came().await();
        unpin.cancel(true);
        CompletableFuture<Void> pin = ipfs.pin(Dags.recursive(dag.root()), n -> { });
        // behind it in line: so the pin has looked
        ipfs.getBlock(dag.root()).join();
        write.letGo().countDown();
        pin.join();
        // the next write: so the one of the first unpin has ended
        ipfs.unpin(Cid.ofRaw(new byte[0])).join();
        assertThat(pins()).containsExactly(new IpfsPin(dag.root(), IpfsPinStatus.RECURSIVE));
    }

    @Test
    void collectsWhatNothingNeeds() {
        Dags.Dag kept = Dags.file(5, 300_000, false);
        Dags.Dag garbage = Dags.file(6, 300_000, true);
        kept.putInto(ipfs);
        garbage.putInto(ipfs);
        ipfs.pin(Dags.recursive(kept.root()), n -> { }).join();
        ipfs.pin(Dags.recursive(garbage.root()), n -> { }).join();
        ipfs.unpin(garbage.root()).join();
        EmbeddedSettings later = Stores.SETTINGS;
        reopenIn(later, Duration.ofHours(2));
        assertThat(gc()).hasSize(garbage.blocks().size());
        assertThat(gc()).isEmpty();
        kept.blocks().keySet().forEach(cid -> assertThat(ipfs.getBlock(cid)).succeedsWithin(Duration.ofMinutes(1)));
        assertThatThrownBy(() -> ipfs.getBlock(garbage.root()).join()).hasMessageContaining("block not found");
    }

    private void reopenIn(EmbeddedSettings settings, Duration later) {
        try {
            reopen(settings, Clock.fixed(Instant.now().plus(later), ZoneOffset.UTC));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void keepsYoungBlocksWhenCollecting() {
        Dags.Dag dag = Dags.file(7, 300_000, true);
        dag.putInto(ipfs);
        reopenIn(Stores.settings(1 << 30, Duration.ofHours(3)), Duration.ofHours(2));
        assertThat(gc()).isEmpty();
    }

    @Test
    void blocksFromBeforeTheClockWasSetBackAreOld() {
        Dags.Dag dag = Dags.file(7, 300_000, true);
        dag.putInto(ipfs);
        reopenIn(Stores.SETTINGS, Duration.ofDays(365).negated());
        assertThat(gc()).hasSize(dag.blocks().size());
    }

    @Test
    void aBlockThatIsPutAgainIsYoungAgain() throws Exception {
        EmbeddedSettings settings = Stores.settings(1 << 30, Duration.ofSeconds(10));
        Instant begin = Instant.now();
        Dags.Dag dag = Dags.file(18, 10_000, true);
        for (int seconds : new int[] {0, 9}) {
            reopen(settings, Clock.fixed(begin.plusSeconds(seconds), ZoneOffset.UTC));
            dag.putInto(ipfs);
        }
        reopen(settings, Clock.fixed(begin.plusSeconds(15), ZoneOffset.UTC));
        assertThat(gc()).isEmpty();
    }

    @Test
    @Tag("slow")
    void givesDiskBackByMovingWhatLives() throws IOException {
        List<Dags.Dag> kept = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            Dags.Dag dag = Dags.file(100 + i, 1_000_000, true);
            dag.putInto(ipfs);
            if (i % 10 == 0) {
                ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
                kept.add(dag);
            }
        }
        reopenIn(Stores.SETTINGS, Duration.ofHours(2));
        long before = ipfs.repoStat().join().repoSize();
        gc();
        assertThat(ipfs.repoStat().join().repoSize()).isLessThan(before * 3 / 4);
        reopenIn(Stores.SETTINGS, Duration.ofHours(4));
        gc();
        for (Dags.Dag dag : kept) {
            dag.blocks().keySet().forEach(cid -> assertThat(ipfs.getBlock(cid)).succeedsWithin(Duration.ofMinutes(1)));
        }
    }

    @Test
    void keepsWhatIsPutAndPinnedWhileCollecting() {
        for (int i = 0; i < 5; i++) {
            Dags.file(200 + i, 300_000, true).putInto(ipfs);
        }
        reopenIn(Stores.SETTINGS, Duration.ofHours(2));
        List<Dags.Dag> pinned = new ArrayList<>();
        CompletableFuture<List<RepoGc>> collecting = Feeds.toList(ipfs.repoGc()).toCompletableFuture();
        for (int i = 0; i < 5; i += 2) {
            Dags.Dag dag = Dags.file(200 + i, 300_000, true);
            dag.putInto(ipfs);
            ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
            pinned.add(dag);
        }
        collecting.join();
        for (Dags.Dag dag : pinned) {
            dag.blocks().keySet().forEach(cid -> assertThat(ipfs.getBlock(cid)).succeedsWithin(Duration.ofMinutes(1)));
        }
    }

    @Test
    void refusesBlocksBeyondItsLimit() {
        reopenIn(Stores.settings(1 << 20, Duration.ZERO), Duration.ZERO);
        assertThatThrownBy(() -> Dags.file(8, 2 << 20, true).putInto(ipfs)).hasCauseInstanceOf(ClusterException.Refused.class)
                .hasMessageContaining("full").hasMessageContaining("storage_max");
    }

    @Test
    void aSmallStoreThatIsFullHasRoomAgainWhenItsGarbageIsCollected() throws Exception {
        EmbeddedSettings small = EmbeddedSettingsTest.read("2MB", "0s", "2m");
        reopen(small, Clock.systemUTC());
        assertThatThrownBy(() -> Dags.file(16, 3_000_000, true).putInto(ipfs)).hasMessageContaining("full");
        reopen(small, Clock.fixed(Instant.now().plus(Duration.ofHours(2)), ZoneOffset.UTC));
        gc();
        Dags.file(17, 1_500_000, true).putInto(ipfs);
    }

    @Test
    void findsDamageWhenReading() throws Exception {
        byte[] bytes = new byte[1000];
        Cid cid = Cid.ofRaw(bytes);
        ipfs.putBlock(cid, ByteBuffer.wrap(bytes)).join();
        damage(BlockSegment.path(data.resolve("blocks/segments"), 1), 500);
        assertThatThrownBy(() -> ipfs.getBlock(cid).join()).hasMessageContaining("damaged");
        ipfs.putBlock(cid, ByteBuffer.wrap(bytes)).join();
        assertThat(ipfs.getBlock(cid).join()).isEqualTo(ByteBuffer.wrap(bytes));
        reopen(Stores.SETTINGS, Clock.systemUTC());
        assertThat(ipfs.getBlock(cid).join()).isEqualTo(ByteBuffer.wrap(bytes));
    }

    private static void damage(Path file, long at) throws IOException {
        try (RandomAccessFile f = new RandomAccessFile(file.toFile(), "rw")) {
            f.seek(at);
            f.write(1);
        }
    }

    @Test
    void readsTheFilesAgainWhenTheIndexIsLost() throws Exception {
        Dags.Dag dag = Dags.file(9, 300_000, true);
        dag.putInto(ipfs);
        ipfs.stop();
        stores.close();
        try (var files = Files.walk(data.resolve("blocks/rocksdb"))) {
            for (Path path : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        open();
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
    }

    @Test
    void cutsAnUnfinishedWriteOffAndGoesOn() throws Exception {
        Dags.Dag dag = Dags.file(11, 50_000, true);
        dag.putInto(ipfs);
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
        ipfs.stop();
        Path last = BlockSegment.path(data.resolve("blocks/segments"), 1);
        long whole = Files.size(last);
        Files.write(last, new byte[] {0, 0, 1, 0, 1, 2, 3, 4, 5, 6, 7}, StandardOpenOption.APPEND);
        ipfs = stores.connector();
        assertThat(Files.size(last)).isEqualTo(whole);
        Dags.Dag more = Dags.file(12, 50_000, true);
        more.putInto(ipfs);
        reopen(Stores.SETTINGS, Clock.systemUTC());
        ipfs.pin(Dags.recursive(more.root()), n -> { }).join();
        dag.blocks().keySet().forEach(cid -> assertThat(ipfs.getBlock(cid)).succeedsWithin(Duration.ofMinutes(1)));
    }

    @Test
    void cutsOffAnUnfinishedWriteThatWasTheFirstOfItsFile() throws Exception {
        ipfs.stop();
        Path first = BlockSegment.path(data.resolve("blocks/segments"), 1);
        BlockSegment.create(Files.createDirectories(first.getParent()), 1).close();
        Files.write(first, new byte[] {0, 0, 1, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9}, StandardOpenOption.APPEND);
        ipfs = stores.connector();
        assertThat(Files.size(first)).isEqualTo(BlockSegment.HEADER);
    }

    @Test
    void readsOnBehindDamageWhenTheIndexIsLost() throws Exception {
        byte[] damaged = new byte[1000];
        ipfs.putBlock(Cid.ofRaw(damaged), ByteBuffer.wrap(damaged)).join();
        Dags.Dag dag = Dags.file(13, 50_000, true);
        dag.putInto(ipfs);
        ipfs.stop();
        Path file = BlockSegment.path(data.resolve("blocks/segments"), 1);
        damage(file, 500);
        Files.delete(data.resolve("blocks/segments/index"));
        ipfs = stores.connector();
        ipfs.pin(Dags.recursive(dag.root()), n -> { }).join();
    }

    @Test
    void keepsTheLiveBlocksBehindADamagedLength() throws Exception {
        byte[] damaged = new byte[1000];
        ipfs.putBlock(Cid.ofRaw(damaged), ByteBuffer.wrap(damaged)).join();
        Dags.Dag kept = Dags.file(14, 50_000, true);
        kept.putInto(ipfs);
        ipfs.pin(Dags.recursive(kept.root()), n -> { }).join();
        for (int i = 0; i < 10; i++) {
            Dags.file(300 + i, 1_000_000, true).putInto(ipfs);
        }
        // the length of the first record: where the next one begins is not known any more
        damage(BlockSegment.path(data.resolve("blocks/segments"), 1), BlockSegment.HEADER);
        reopenIn(Stores.SETTINGS, Duration.ofHours(2));
        gc();
        kept.blocks().keySet().forEach(cid -> assertThat(ipfs.getBlock(cid)).succeedsWithin(Duration.ofMinutes(1)));
    }

    @Test
    void deletesAFileOnlyWhenItIsDurablyForgotten() throws Exception {
        for (int i = 0; i < 10; i++) {
            Dags.file(400 + i, 1_000_000, true).putInto(ipfs);
        }
        ipfs.stop();
        UnsyncedWrites index = new UnsyncedWrites(stores.stores());
        ipfs = new EmbeddedIpfsConnector(stores.node, index, Stores.SETTINGS, Clock.fixed(Instant.now().plus(Duration.ofHours(2)), ZoneOffset.UTC));
        ipfs.start();
        gc();
        assertThat(BlockSegment.path(data.resolve("blocks/segments"), 1)).doesNotExist();
        assertThat(index.any()).isFalse();
    }

    @Test
    void resolvesPaths() {
        Dags.Dag dag = Dags.file(10, 100, true);
        assertThat(ipfs.resolve("/ipfs/" + dag.root()).join()).isEqualTo(dag.root());
        assertThatThrownBy(() -> ipfs.resolve("/ipns/k51").join()).hasCauseInstanceOf(ClusterException.Refused.class);
        assertThatThrownBy(() -> ipfs.resolve("/ipfs/nonsense").join()).hasCauseInstanceOf(ClusterException.Invalid.class);
        assertThatThrownBy(() -> ipfs.resolve("/ipfs/" + dag.root() + "/a").join()).hasCauseInstanceOf(ClusterException.NotFound.class);
    }

    @Test
    void refusesToConnect() {
        assertThatThrownBy(() -> ipfs.swarmConnect(Multiaddr.parse("/ip4/127.0.0.1/tcp/1")).join())
                .hasCauseInstanceOf(ClusterException.Refused.class).hasMessageContaining("no network");
    }

    @Test
    void failsWhatWaitsWhenItStops() {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[1000];
            bytes[i % 1000] = (byte) (1 + i / 1000);
            calls.add(ipfs.putBlock(Cid.ofRaw(bytes), ByteBuffer.wrap(bytes)));
            calls.add(ipfs.unpin(Cid.ofRaw(bytes)));
        }
        ipfs.stop();
        // a write that is under way may outlast the stop
        assertThat(calls).allSatisfy(call -> assertThat(call.handle((v, e) -> true)).succeedsWithin(Duration.ofMinutes(1)));
    }
}
