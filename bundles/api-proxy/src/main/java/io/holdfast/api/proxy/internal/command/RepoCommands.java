package io.holdfast.api.proxy.internal.command;

import io.holdfast.api.engine.DocumentAnswer;
import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.StreamAnswer;
import io.holdfast.api.engine.Texts;
import io.holdfast.model.PeerRepoGc;
import io.holdfast.model.RepoGc;
import io.holdfast.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** {@code repo/stat} and {@code repo/gc} on the daemons of all peers. Source: kubo 0.43, core/commands/repo.go. */
@NullMarked
final class RepoCommands {
    private static final long BYTES_PER_GC_LINE = 160;

    private RepoCommands() {}

    static void stat(CommandCall call) {
        call.exchange.object(call.cluster.repoStat(), stat -> ("{\"RepoSize\":" + stat.repoSize() + ",\"StorageMax\":" + stat.storageMax()
                + ",\"NumObjects\":0,\"RepoPath\":\"\",\"Version\":\"\"}\n").getBytes(StandardCharsets.US_ASCII));
    }

    static void collectGarbage(CommandCall call) {
        call.exchange.reserve(0);
        call.cluster.repoGc(false).whenComplete((peers, e) -> {
            if (e != null) {
                call.exchange.error(e);
            } else if (!call.exchange.done.isDone()) {
                report(call, peers.values());
            }
        });
    }

    /** Errors go into the trailer, and with {@code stream-errors} also into the lines. */
    private static void report(CommandCall call, Collection<PeerRepoGc> peers) {
        boolean listsErrors = call.request.flag("stream-errors", false);
        boolean listsKeys = listsErrors || !call.request.flag("silent", false);
        List<Json.Writer> lines = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (PeerRepoGc peer : peers) {
            for (RepoGc result : Objects.requireNonNullElse(peer.keys(), List.<RepoGc>of())) {
                if (!result.error().isEmpty()) {
                    errors.add(result.error());
                } else if (listsKeys && result.key() != null) {
                    lines.add(to -> to.writeRaw("{\"Key\":{\"/\":\"" + result.key() + "\"}}\n"));
                }
            }
            if (!peer.error().isEmpty()) {
                errors.add(peer.error());
            }
        }
        if (listsErrors) {
            errors.forEach(error -> lines.add(to -> to.writeRaw("{\"Key\":null,\"Error\":" + Texts.quote(error) + "}\n")));
        }
        String trailer = listsErrors && !errors.isEmpty() ? "encountered errors during gc run" : String.join("; ", errors);
        Exchange exchange = call.exchange;
        exchange.response.setHeader("Trailer", StreamAnswer.TRAILER);
        exchange.trailers(() -> Map.of(StreamAnswer.TRAILER, Texts.headerValue(trailer)));
        DocumentAnswer.send(exchange, BYTES_PER_GC_LINE * lines.size(), lines);
    }
}
