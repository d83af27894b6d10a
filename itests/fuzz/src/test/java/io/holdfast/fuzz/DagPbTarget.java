package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.require;
import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.unlessRefused;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.DirectoryReader;
import io.holdfast.unixfs.FileReader;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a dag-pb block as the root of a UnixFS DAG. Sizes are not negative, and a range of a file agrees with the whole file. */
final class DagPbTarget implements FuzzTarget {
    private final Map<Cid, byte[]> blocks = SeedValues.unixFsBlocks();

    @Override
    public List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>(blocks.values());
        // A file without a total size. Its two links have 2^61 bytes each.
        String size = "808080808080808020";
        byte[] link = SeedValues.concat(SeedValues.hex("122e 0a22"), SeedValues.V0.toBytes(), SeedValues.hex("18" + size));
        seeds.add(SeedValues.concat(link, link, SeedValues.hex("0a16 0802 2212" + size + size)));
        return seeds;
    }

    @Override
    public boolean check(byte[] input) {
        Cid root = SeedValues.cidOf(Cid.DAG_PB, "sha2-256", input);
        ByteBuffer block = ByteBuffer.wrap(input).asReadOnlyBuffer();
        BlockSource source = cid -> CompletableFuture
                .completedFuture(cid.equals(root) ? block : ByteBuffer.wrap(blocks.getOrDefault(cid, new byte[0])));
        Optional<List<Cid>> links = read(() -> UnixFs.links(root, block));
        read(() -> UnixFs.dagSize(root, block))
                .ifPresent(size -> require(size.orElse(input.length) >= input.length, "a DAG holds its root"));
        read(() -> UnixFs.attributes(root, block));
        read(() -> lookup(source, root));
        Optional<List<UnixFsNode.Entry>> entries = read(() -> list(source, root));
        UnixFsNode node = read(() -> UnixFs.node(root, block)).orElse(null);
        if (node instanceof UnixFsNode.File file) {
            checkFile(source, file);
        } else if (node instanceof UnixFsNode.Directory) {
            entries.ifPresent(listed -> requireEqual(Optional.of(listed.stream().map(UnixFsNode.Entry::cid).toList()), links));
        }
        requireEqual(block.remaining(), input.length);
        return node != null;
    }

    private static <T> Optional<T> read(Callable<@Nullable T> parser) {
        return unlessRefused(MalformedBlockException.class, parser);
    }

    private static void checkFile(BlockSource source, UnixFsNode.File file) {
        require(file.size() >= 0, "the size of a file is not negative");
        long third = file.size() / 3;
        Optional<ByteBuffer> range = read(() -> content(new FileReader(source, file, third, third)));
        read(() -> content(new FileReader(source, file, 0, Long.MAX_VALUE))).ifPresent(whole -> {
            requireEqual((long) whole.remaining(), file.size());
            requireEqual(range, Optional.of(whole.slice((int) third, (int) third)));
        });
    }

    private static ByteBuffer content(FileReader reader) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        drain(reader::next).forEach(piece -> {
            require(piece.hasRemaining(), "each piece of a file has bytes");
            while (piece.hasRemaining()) {
                out.write(piece.get());
            }
        });
        return ByteBuffer.wrap(out.toByteArray());
    }

    private static List<UnixFsNode.Entry> list(BlockSource source, Cid directory) {
        return drain(new DirectoryReader(source, directory)::next).flatMap(List::stream).toList();
    }

    private static <T> Stream<T> drain(Supplier<CompletionStage<@Nullable T>> next) {
        return Stream.generate(() -> next.get().toCompletableFuture().join()).takeWhile(Objects::nonNull);
    }

    private static @Nullable Cid lookup(BlockSource source, Cid root) {
        try {
            return UnixFs.lookup(source, root, "a/a").toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UnixFs.NoSuchPathException) {
                return null;
            }
            throw e;
        }
    }
}
