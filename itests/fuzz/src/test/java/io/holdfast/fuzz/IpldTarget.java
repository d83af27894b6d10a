package io.holdfast.fuzz;

import static io.holdfast.fuzz.Checks.require;
import static io.holdfast.fuzz.Checks.requireEqual;
import static io.holdfast.fuzz.Checks.unlessRefused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.model.Cid;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.UnixFs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** In a dag-cbor or dag-json block, paths and walks agree: a path leads only to links that a pin keeps. */
record IpldTarget(int codec, List<byte[]> seeds) implements FuzzTarget {
    private static final int DAG_JSON = 0x0129;
    private static final List<String> PATHS = List.of("a", "b/0", "b/1/a", "1");

    static IpldTarget cbor() {
        String link = HexFormat.of().formatHex(SeedValues.cborLink(SeedValues.V1));
        return new IpldTarget(Cid.DAG_CBOR, Stream.of("LINK", "a2 6161 LINK 6162 82 01 a1 6161 LINK", "81".repeat(1000) + "LINK",
                "88 f4 LINK f6 20 1b0000000100000000 fb3ff0000000000000 420102 a0")
                .map(seed -> SeedValues.hex(seed.replace("LINK", link))).toList());
    }

    static IpldTarget json() {
        String link = "{\"/\":\"" + SeedValues.V1 + "\"}";
        return new IpldTarget(DAG_JSON, Stream.of("LINK", "{\"a\":LINK,\"b\":[1,{\"a\":LINK}]}", "[".repeat(1000) + "]".repeat(1000),
                "[false,LINK,null,-1.5e3,\"\\u00e4\",{\"/\":{\"bytes\":\"AQI\"}}]")
                .map(seed -> seed.replace("LINK", link).getBytes(UTF_8)).toList());
    }

    @Override
    public boolean check(byte[] input) {
        Cid root = SeedValues.cidOf(codec, "sha2-256", input);
        ByteBuffer block = ByteBuffer.wrap(input).asReadOnlyBuffer();
        Optional<List<Cid>> links = unlessRefused(MalformedBlockException.class, () -> UnixFs.links(root, block));
        for (String path : PATHS) {
            if (links.isPresent()) {
                require(links.get().containsAll(followedLinks(root, block, path)), "a walk finds each link that a path follows");
            } else {
                unlessRefused(MalformedBlockException.class, () -> followedLinks(root, block, path));
            }
        }
        requireEqual(block.remaining(), input.length);
        return links.isPresent();
    }

    /** Follows the path until it ends or leaves the block. */
    private static List<Cid> followedLinks(Cid root, ByteBuffer block, String path) {
        List<Cid> followed = new ArrayList<>();
        BlockSource source = cid -> {
            if (cid.equals(root)) {
                return CompletableFuture.completedFuture(block);
            }
            followed.add(cid);
            return CompletableFuture.failedFuture(new IOException("outside the block"));
        };
        try {
            UnixFs.resolve(source, root, path).toCompletableFuture().join();
        } catch (CompletionException e) {
            if (followed.isEmpty() && !(e.getCause() instanceof UnixFs.NoSuchPathException)) {
                throw e;
            }
        }
        return followed;
    }
}
