package io.holdfast.api.proxy.internal.command;

import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Pin;
import io.holdfast.model.PinMode;
import io.holdfast.model.PinOptions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** {@code pin/add}, {@code pin/rm} and {@code pin/update} on the pinset. Source: kubo 0.43, core/commands/pin. */
@NullMarked
final class PinCommands {
    /** Clients compare the message with this text. */
    private static final String NOT_PINNED = "not pinned or pinned indirectly";

    private PinCommands() {}

    static void add(CommandCall call) {
        // type is IPFS Cluster's parameter
        boolean isDirect = call.request.text("type").equals("direct") || !call.request.flag("recursive", true);
        PinOptions options =
                PinOptions.DEFAULT.withName(call.request.text("name")).withMode(isDirect ? PinMode.DIRECT : PinMode.RECURSIVE);
        changeEach(call, cid -> call.cluster.pin(Pin.of(cid, options)));
    }

    static void remove(CommandCall call) {
        changeEach(call, cid -> withMessageIfMissing(unpin(call, cid), NOT_PINNED));
    }

    private static CompletionStage<Pin> unpin(CommandCall call, Cid cid) {
        if (call.request.flag("recursive", true)) {
            return call.cluster.unpin(cid);
        }
        return call.cluster.allocation(cid).thenCompose(pin -> {
            if (!PinListing.isDirect(pin)) {
                throw new ClusterException.Refused(cid + " is pinned recursively");
            }
            return call.cluster.unpin(cid);
        });
    }

    private static void changeEach(CommandCall call, Function<Cid, CompletionStage<Pin>> change) {
        BodyArguments.read(call.exchange, call.timer, call.request.arguments(), paths -> {
            if (paths.isEmpty()) {
                throw missing("ipfs-path");
            }
            if (paths.size() > 1) {
                call.exchange.endWithClient();
            }
            answer(call, call.forEach(paths, path -> call.resolve(path).thenCompose(change).thenApply(Pin::cid)));
        });
    }

    /** Commits the new pin before it removes the old one. */
    static void update(CommandCall call) {
        List<String> paths = call.request.arguments();
        if (paths.size() < 2) {
            throw missing(paths.isEmpty() ? "from-path" : "to-path");
        }
        answer(call, call.forEach(paths.subList(0, 2), call::resolve)
                .thenCompose(both -> replace(call, both.get(0), both.get(1)).thenApply(pin -> both)));
    }

    private static CompletionStage<Pin> replace(CommandCall call, Cid from, Cid to) {
        boolean keepsOld = !call.request.flag("unpin", true) || from.equals(to);
        return call.cluster.pin(Pin.of(to, PinOptions.DEFAULT.withPinUpdate(from)))
                .thenCompose(pin -> keepsOld ? CompletableFuture.completedFuture(pin) : call.cluster.unpinReplaced(from, to));
    }

    static CompletionStage<Pin> withMessageIfMissing(CompletionStage<Pin> stage, String message) {
        return stage.exceptionally(e -> {
            ClusterException failure = ClusterException.of(e);
            throw failure instanceof ClusterException.NotFound ? new ClusterException.NotFound(message) : failure;
        });
    }

    private static ClusterException missing(String argument) {
        return new ClusterException.Invalid("argument \"" + argument + "\" is required");
    }

    private static void answer(CommandCall call, CompletionStage<List<Cid>> changed) {
        call.exchange.object(changed, cids -> cids.stream().map(cid -> "\"" + call.cidText.apply(cid) + "\"")
                .collect(Collectors.joining(",", "{\"Pins\":[", "]}\n")).getBytes(StandardCharsets.UTF_8));
    }
}
