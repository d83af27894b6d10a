package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.ipfs.embedded.internal.archive.CarOptions;
import io.holdfast.ipfs.embedded.internal.archive.CarStream;
import io.holdfast.ipfs.embedded.internal.archive.GatheredStream;
import io.holdfast.ipfs.embedded.internal.archive.TarStream;
import io.holdfast.ipfs.embedded.internal.message.ContentPath;
import io.holdfast.ipfs.embedded.internal.message.GatewayAnswer;
import io.holdfast.ipfs.embedded.internal.message.Refusal;
import io.holdfast.ipfs.embedded.internal.message.ResponseFormat;
import io.holdfast.model.Cid;
import io.holdfast.unixfs.UnixFs;
import io.holdfast.unixfs.UnixFsNode;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/** Gives whole DAGs as one file. */
@NullMarked
final class ArchiveHandler {
    private ArchiveHandler() {}

    /** The blocks, which the client can verify. */
    static CompletionStage<Void> car(Exchange x) {
        CarOptions options = CarOptions.read(x.request()::parameter, x.request()::formatOption);
        ContentPath path = x.request().path();
        String version = Cid.ofRaw((path.rest() + options).getBytes(StandardCharsets.UTF_8)).toString();
        if (x.answer().isKnown("W/\"" + path.root() + ".car." + version + "\"", GatewayAnswer.IMMUTABLE)) {
            return x.unchanged();
        }
        return x.source().get(x.cid()).thenCompose(top -> {
            x.attach(path.root() + (path.name().isEmpty() ? "" : "_" + path.name()) + ".car");
            x.answer().strictType(options.mediaType()).header("Accept-Ranges", "none");
            CarStream car = new CarStream(x.source(), x.proof(), x.cid(), options);
            return x.answer().stream(new GatheredStream(car)).whenComplete((sent, e) -> car.close());
        });
    }

    /** The files. */
    static CompletionStage<Void> tar(Exchange x) {
        Cid cid = x.cid();
        if (x.answer().isKnown("W/\"" + cid + ".x-tar\"", GatewayAnswer.IMMUTABLE)) {
            return x.unchanged();
        }
        return x.source().get(cid).thenCompose(top -> {
            UnixFsNode node = UnixFs.node(cid, top);
            if (node instanceof UnixFsNode.Other) {
                throw new Refusal(406,
                        "no TAR can hold " + x.request().path() + ": found " + node.kind() + ", expected a file or directory");
            }
            x.attach(cid + ".tar");
            x.answer().strictType(ResponseFormat.TAR.mediaType());
            TarStream tar = new TarStream(x.source(), cid);
            return x.answer().stream(new GatheredStream(tar)).whenComplete((sent, e) -> tar.close());
        });
    }
}
