package io.holdfast.unixfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.model.Cid;
import io.holdfast.model.Multihash;
import io.holdfast.unixfs.DagWalker.Step;
import io.holdfast.unixfs.internal.scratch.ScratchSpace;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DagWalkerTest {
    private final Map<Cid, byte[]> blocks = new HashMap<>();

    private static Cid leaf(int number) {
        return Cid.ofRaw(ByteBuffer.allocate(4).putInt(number).array());
    }

    private static Cid inline(int codec, byte[] block) {
        return Cid.v1(codec, Multihash.of(Multihash.IDENTITY, block));
    }

    private static byte[] list(List<Cid> links) {
        ByteBuffer out = ByteBuffer.allocate(5 + links.stream().mapToInt(link -> 8 + link.size()).sum());
        out.put((byte) 0x9a).putInt(links.size());
        links.forEach(link -> linkHead(out, link.size()).put(link.toBytes()));
        return out.array();
    }

    private static ByteBuffer linkHead(ByteBuffer out, int cidSize) {
        return out.putShort((short) 0xd82a).put((byte) 0x5a).putInt(cidSize + 1).put((byte) 0);
    }

    private Cid put(byte[] block) {
        Cid cid = Cid.ofRaw(block).withCodec(Cid.DAG_CBOR);
        blocks.put(cid, block);
        return cid;
    }

    private static boolean isInline(Cid cid) {
        return cid.multihash().code() == Multihash.IDENTITY;
    }

    private ByteBuffer read(Cid cid) {
        return ByteBuffer.wrap(isInline(cid) ? cid.multihash().digest() : blocks.getOrDefault(cid, new byte[0]));
    }

    private List<Cid> walk(Cid root, int depth) {
        List<Cid> visited = new ArrayList<>();
        try (DagWalker walker = new DagWalker(WalkScale.DAG)) {
            walker.push(new Step(root, depth));
            for (Step step = walker.next(); step != null; step = walker.next()) {
                if (walker.visit(step)) {
                    visited.add(step.cid());
                    walker.expand(step, read(step.cid()));
                }
            }
        }
        return visited;
    }

    private List<Cid> recurse(Cid root, int depth) {
        Set<Step> visited = new LinkedHashSet<>();
        recurse(new Step(root, depth), visited);
        return visited.stream().map(Step::cid).filter(cid -> !isInline(cid)).toList();
    }

    private void recurse(Step step, Set<Step> visited) {
        if (visited.add(step) && step.depth() != 0) {
            UnixFs.links(step.cid(), read(step.cid())).forEach(link -> recurse(new Step(link, Math.max(-1, step.depth() - 1)), visited));
        }
    }

    @Test
    void visitsRandomDagsAsARecursionDoes() {
        Random random = new Random(1);
        for (int round = 0; round < 100; round++) {
            List<Cid> all = new ArrayList<>(List.of(leaf(0), leaf(1), inline(Cid.RAW, new byte[1])));
            for (int i = 0; i < 50; i++) {
                byte[] block = list(random.ints(random.nextInt(5), 0, all.size()).mapToObj(all::get).toList());
                all.add(random.nextBoolean() ? inline(Cid.DAG_CBOR, block) : put(block));
            }
            Cid root = put(list(all.subList(45, 50)));
            int depth = random.nextInt(7) - 1;
            assertThat(walk(root, depth)).isEqualTo(recurse(root, depth));
        }
    }

    @Test
    void keepsItsOrderBeyondItsHeap() {
        Random random = new Random(2);
        Cid root = leaf(0);
        for (int level = 0; level < 10; level++) {
            List<Cid> links = new ArrayList<>(random.ints(3000, 0, 20_000).mapToObj(DagWalkerTest::leaf).toList());
            links.add(random.nextInt(3000), root);
            root = put(list(links));
        }
        assertThat(walk(root, Step.UNLIMITED)).isEqualTo(recurse(root, Step.UNLIMITED));
    }

    @Test
    void entersASharedBlockOnceAtALimitedDepthToo() {
        Cid root = leaf(0);
        for (int level = 0; level < 10_000; level++) {
            root = put(list(List.of(root, root)));
        }
        assertThat(walk(root, Step.UNLIMITED)).hasSize(10_001);
        assertThat(walk(root, 100)).hasSize(101);
    }

    @Test
    void findsALinkBelow250000NestedIdentityCids() {
        byte[] block = new byte[4 << 20];
        byte[] innermost = list(List.of(leaf(1)));
        int start = block.length - innermost.length;
        System.arraycopy(innermost, 0, block, start, innermost.length);
        for (int level = 0; level < 250_000; level++) {
            ByteBuffer cidHead = ByteBuffer.allocate(8).put(new byte[] {1, Cid.DAG_CBOR, Multihash.IDENTITY});
            for (int rest = block.length - start; rest > 0; rest >>= 7) {
                cidHead.put((byte) (rest > 0x7f ? rest | 0x80 : rest));
            }
            int cidSize = cidHead.position() + block.length - start;
            start -= 8 + cidHead.position();
            linkHead(ByteBuffer.wrap(block).position(start), cidSize).put(cidHead.flip());
        }
        Cid root = put(Arrays.copyOfRange(block, start, block.length));
        assertThat(walk(root, Step.UNLIMITED)).containsExactly(root, leaf(1));
    }

    @Test
    void findsLinksInInlineJson() {
        Cid json = inline(JsonLinks.DAG_JSON, ("{\"/\":\"" + leaf(1) + "\"}").getBytes(StandardCharsets.UTF_8));
        Cid root = put(list(List.of(json)));
        assertThat(walk(root, Step.UNLIMITED)).containsExactly(root, json, leaf(1));
    }

    @Test
    void aMalformedInlineBlockHidesNoSibling() {
        Cid root = put(list(List.of(inline(Cid.DAG_PB, new byte[] {-1}), leaf(1))));
        try (DagWalker walker = new DagWalker(WalkScale.STORE)) {
            assertThatThrownBy(() -> walker.expand(new Step(root, Step.UNLIMITED), read(root))).isInstanceOf(MalformedBlockException.class);
            assertThat(walker.next()).isEqualTo(new Step(leaf(1), Step.UNLIMITED));
        }
    }

    @Test
    void aClosedWalkDoesNotLookFinished() {
        DagWalker walker = new DagWalker(WalkScale.DAG);
        walker.push(new Step(leaf(0), 0));
        walker.close();
        assertThatThrownBy(walker::next).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aSetKeepsItsKeysBeyondItsHeap() {
        try (BlockSet set = new BlockSet(WalkScale.DAG)) {
            IntStream.range(0, 10_000).forEach(i -> set.add(leaf(2 * i).toBytes()));
            assertThat(IntStream.range(0, 20_000).filter(i -> set.contains(leaf(i).toBytes()) != (i % 2 == 0))).isEmpty();
        }
    }

    @Test
    void scratchFilesLeaveTheReserveOfTheDisk() {
        try (ScratchSpace space = new ScratchSpace(1024, Long.MAX_VALUE)) {
            assertThatThrownBy(() -> IntStream.range(0, 1000).forEach(page -> space.putLong(page * 1024L, 1)))
                    .isInstanceOf(UncheckedIOException.class).hasMessageContaining("free bytes, expected at least");
        }
    }

    @Test
    void resolvesAPathThroughAThousandBlocksButNotThroughHugeCids() {
        BlockSource source = cid -> CompletableFuture.completedFuture(read(cid));
        Cid root = put(list(List.of(leaf(1))));
        for (int i = 0; i < 1000; i++) {
            root = put(linkHead(ByteBuffer.allocate(8 + root.size()), root.size()).put(root.toBytes()).array());
        }
        assertThat(UnixFs.lookup(source, root, "0")).isCompletedWithValue(leaf(1));
        Cid huge = put(list(List.of(inline(Cid.RAW, new byte[300_000]))));
        assertThatThrownBy(UnixFs.lookup(source, huge, "0").toCompletableFuture()::join).hasMessageContaining("expected at most 262144");
    }
}
