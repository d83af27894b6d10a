package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.ipfs.embedded.internal.archive.GatheredStream;
import io.holdfast.ipfs.embedded.internal.message.ByteRange;
import io.holdfast.ipfs.embedded.internal.message.ContentDisposition;
import io.holdfast.ipfs.embedded.internal.message.ContentTypes;
import io.holdfast.ipfs.embedded.internal.message.GatewayAnswer;
import io.holdfast.ipfs.embedded.internal.message.Refusal;
import io.holdfast.model.Cid;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.DirectoryReader;
import io.holdfast.unixfs.EntryAttributes;
import io.holdfast.unixfs.FileReader;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Shows files, directories and symbolic links. */
@NullMarked
final class FileHandler {
    private static final String INDEX = "index.html";

    private FileHandler() {}

    static CompletionStage<Void> answer(Exchange x) {
        return x.source().get(x.cid()).thenCompose(block -> {
            UnixFsNode node = UnixFs.node(x.cid(), block);
            if (node instanceof UnixFsNode.File file) {
                return file(x, file, UnixFs.attributes(x.cid(), block), x.request().path().name());
            }
            if (node instanceof UnixFsNode.Symlink link) {
                return symlink(x, link);
            }
            if (node instanceof UnixFsNode.Other) {
                throw new Refusal(501, "cannot show " + x.request().path() + ": found " + node.kind()
                        + ", expected a file or directory; ?format=raw gives the block");
            }
            return directory(x);
        });
    }

    private static CompletionStage<Void> file(Exchange x, UnixFsNode.File file, EntryAttributes attributes, String nameInPath) {
        // an index.html has the CID of its directory here
        if (x.answer().isKnown("\"" + x.cid() + "\"", GatewayAnswer.IMMUTABLE) || x.answer().isUnmodified(attributes.modified())) {
            return x.unchanged();
        }
        String filename = x.request().filename();
        String name = filename == null ? nameInPath : filename;
        if (filename != null || x.request().isDownload()) {
            x.answer().header("Content-Disposition",
                    ContentDisposition.of(x.request().isDownload(), name.isEmpty() ? file.cid().toString() : name));
        }
        ByteRange range = x.answer().range(file.size());
        ByteRange wanted = range == null ? new ByteRange(0, file.size()) : range;
        FileReader reader = new FileReader(x.source(), file, wanted.offset(), wanted.length());
        return type(x, file, name, range).thenCompose(type -> x.answer().header("Content-Type", type)
                .send(range, file.size(), part -> reader::next)).whenComplete((sent, e) -> reader.close());
    }

    private static CompletionStage<String> type(Exchange x, UnixFsNode.File file, String name, @Nullable ByteRange range) {
        String known = file.size() == 0 && ContentTypes.byName(name) == null ? "text/plain" : ContentTypes.byName(name);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        if (range == null || range.offset() == 0) {
            return sniff(x.source(), file);
        }
        // the beginning is not asked for: so it is not got from afar, and may be missing
        return sniff(x.local(), file).exceptionally(e -> ContentTypes.UNKNOWN);
    }

    private static CompletionStage<String> sniff(BlockSource source, UnixFsNode.File file) {
        FileReader reader = new FileReader(source, file, 0, ContentTypes.SNIFFED);
        return reader.next().whenComplete((bytes, e) -> reader.close())
                .thenApply(bytes -> ContentTypes.sniff(bytes, bytes.remaining() == file.size()));
    }

    private static CompletionStage<Void> symlink(Exchange x, UnixFsNode.Symlink link) {
        if (x.answer().isKnown("\"" + link.cid() + "\"", GatewayAnswer.IMMUTABLE)) {
            return x.unchanged();
        }
        ByteBuffer target = ByteBuffer.wrap(link.target().getBytes(StandardCharsets.UTF_8));
        x.answer().header("Content-Type", "inode/symlink");
        return DocumentHandler.send(x, target);
    }

    private static CompletionStage<Void> directory(Exchange x) {
        if (!x.request().path().endsInSlash()) {
            return x.answer().redirect(x.request().withSlash());
        }
        return index(x).thenCompose(index -> index == null ? list(x)
                : x.source().get(index).thenCompose(block -> UnixFs.node(index, block) instanceof UnixFsNode.File file
                        ? file(x, file, UnixFs.attributes(index, block), INDEX) : list(x)));
    }

    /** What stands for the directory, or null. */
    private static CompletionStage<@Nullable Cid> index(Exchange x) {
        return UnixFs.lookup(x.source(), x.cid(), INDEX)
                .exceptionallyCompose(e -> GatewayAnswer.cause(e) instanceof UnixFs.NoSuchPathException
                        ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(e));
    }

    private static CompletionStage<Void> list(Exchange x) {
        Cid cid = x.cid();
        if (x.answer().isKnown("\"DirIndex-" + HtmlPage.VERSION + "_CID-" + cid + "\"", HtmlPage.CACHED)) {
            return x.unchanged();
        }
        x.answer().header("Content-Type", HtmlPage.TYPE);
        DirectoryReader entries = new DirectoryReader(x.source(), cid);
        return x.answer().stream(new GatheredStream(new DirectoryPage(x.request().path(), entries)))
                .whenComplete((sent, e) -> entries.close());
    }
}
