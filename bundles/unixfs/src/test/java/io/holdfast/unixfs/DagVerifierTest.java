package io.holdfast.unixfs;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.DagVerifier.Report;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DagVerifierTest {
    private static final LongFunction<CompletionStage<Void>> UNLIMITED = bytes -> completedFuture(null);

    private final Map<Cid, byte[]> blocks = new HashMap<>();
    private final DagVerifier verifier = new DagVerifier(this::read, 1, Runnable::run);

    private CompletionStage<ByteBuffer> read(Cid cid) {
        return blocks.containsKey(cid) ? completedFuture(ByteBuffer.wrap(blocks.get(cid)))
                : failedFuture(new ClusterException.NotFound("no block"));
    }

    private Cid put(int codec, byte[] block) {
        Cid cid = Cid.ofRaw(block).withCodec(codec);
        blocks.put(cid, block);
        return cid;
    }

    private Cid leaf(int number) {
        return put(Cid.RAW, ByteBuffer.allocate(4).putInt(number).array());
    }

    private static byte[] list(Cid... links) {
        ByteBuffer out = ByteBuffer.allocate(5 + Arrays.stream(links).mapToInt(link -> 8 + link.size()).sum());
        out.put((byte) 0x9a).putInt(links.length);
        for (Cid link : links) {
            out.putShort((short) 0xd82a).put((byte) 0x5a).putInt(link.size() + 1).put((byte) 0).put(link.toBytes());
        }
        return out.array();
    }

    private Cid node(Cid... links) {
        return put(Cid.DAG_CBOR, list(links));
    }

    private Report verify(Cid root, int depth) {
        return verifier.verify(root, depth, UNLIMITED).join();
    }

    private Report whole() {
        return new Report(blocks.size(), blocks.values().stream().mapToLong(block -> block.length).sum(), 0, "");
    }

    @Test
    void readsEachBlockOnceHoweverManyPathsLeadToIt() {
        Cid root = leaf(0);
        for (int level = 0; level < 60; level++) {
            root = node(root, root);
        }
        assertThat(verify(root, -1)).isEqualTo(whole());
    }

    @Test
    void checksAWideDagWhoseReadsEndOnOtherThreads() {
        Cid root = node(IntStream.range(0, 5000).mapToObj(this::leaf).toArray(Cid[]::new));
        DagVerifier parallel = new DagVerifier(cid -> CompletableFuture.supplyAsync(() -> ByteBuffer.wrap(blocks.get(cid)),
                ForkJoinPool.commonPool()), 4, ForkJoinPool.commonPool());
        assertThat(parallel.verify(root, -1, UNLIMITED).join()).isEqualTo(whole());
    }

    @Test
    void stopsAtTheDepthOfThePin() {
        Cid deep = leaf(1);
        Cid root = node(node(deep));
        blocks.remove(deep);
        assertThat(verify(root, 0).blocks()).isEqualTo(1);
        assertThat(verify(root, 1)).isEqualTo(whole());
        assertThat(verify(root, 2).problem()).isEqualTo("block " + deep + " is missing or unreadable");
    }

    @Test
    void followsTheLinksOfInlineBlocks() {
        Cid leaf = leaf(1);
        Cid inner = Cid.v1(Cid.DAG_CBOR, Multihash.of(Multihash.IDENTITY, list(leaf)));
        Cid root = Cid.v1(Cid.DAG_CBOR, Multihash.of(Multihash.IDENTITY, list(inner)));
        assertThat(verify(root, -1)).isEqualTo(whole());
        blocks.get(leaf)[0] ^= 1;
        assertThat(verify(root, -1).problem()).isEqualTo("block " + leaf + " does not match its hash");
    }

    @Test
    void countsUnknownCodecsAndHashFunctionsAsUnchecked() {
        Cid git = put(0x78, new byte[] {1});
        Cid strange = Cid.v1(Cid.RAW, Multihash.of(0x7777, new byte[32]));
        blocks.put(strange, new byte[] {2});
        Cid root = node(git, strange, put(Cid.DAG_CBOR, new byte[] {(byte) 0x9a}));
        assertThat(verify(root, -1)).isEqualTo(new Report(4, whole().bytes(), 3, ""));
        assertThat(verify(git, 0).unchecked()).isZero();
        blocks.get(git)[0] ^= 1;
        assertThat(verify(root, -1).problem()).contains(git.toString());
    }

    @Test
    void failsIfTheStorageDoesNotAnswer() {
        DagVerifier away = new DagVerifier(cid -> failedFuture(new ClusterException.NotReady("away", Duration.ZERO)), 1, Runnable::run);
        assertThatThrownBy(() -> away.verify(leaf(1), -1, UNLIMITED).join()).hasCauseInstanceOf(ClusterException.NotReady.class);
    }

    @Test
    void waitsForThePace() {
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        CompletableFuture<Report> walk = verifier.verify(node(leaf(1)), -1, bytes -> {
            waits.add(new CompletableFuture<>());
            return waits.get(waits.size() - 1);
        });
        assertThat(waits).hasSize(1);
        waits.get(0).complete(null);
        waits.get(1).complete(null);
        assertThat(walk).isCompletedWithValue(whole());
    }

    @Test
    void limitsItsReadsAndCancelsThem() {
        Cid root = node(IntStream.range(0, 10).mapToObj(this::leaf).toArray(Cid[]::new));
        List<CompletableFuture<ByteBuffer>> reads = new ArrayList<>();
        DagVerifier slow = new DagVerifier(cid -> {
            reads.add(cid.equals(root) ? read(cid).toCompletableFuture() : new CompletableFuture<>());
            return reads.get(reads.size() - 1);
        }, 3, Runnable::run);
        slow.verify(root, -1, UNLIMITED).cancel(false);
        assertThat(reads.subList(1, reads.size())).hasSize(3).allMatch(CompletableFuture::isCancelled);
    }

    @Test
    void repairsBelowAReplacedBlockAndPastALostOne() {
        Cid lost = leaf(1);
        Cid deep = leaf(2);
        Cid inner = node(deep);
        Cid root = node(lost, inner);
        Map<Cid, byte[]> elsewhere = Map.of(inner, blocks.remove(inner), deep, blocks.put(deep, new byte[] {9}));
        blocks.remove(lost);
        Report report = verifier.repair(root, -1, UNLIMITED, cid -> {
            if (!elsewhere.containsKey(cid)) {
                return completedFuture(null);
            }
            blocks.put(cid, elsewhere.get(cid));
            return read(cid);
        }).join();
        assertThat(report).isEqualTo(new Report(3, whole().bytes(), 0, "block " + lost + " is missing or unreadable"));
        assertThat(blocks).containsAllEntriesOf(elsewhere);
    }
}
