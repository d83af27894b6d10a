package io.holdfast.api.proxy.internal.command;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.Query;
import io.holdfast.api.engine.add.AddQuery;
import io.holdfast.api.engine.add.AddUpload;
import io.holdfast.api.engine.add.ContentType;
import io.holdfast.model.AddedOutput;
import io.holdfast.model.ClusterException;
import io.holdfast.model.Quote;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** {@code add} to the cluster. It takes kubo's options, and the parameters of the REST API. Source: kubo 0.43, core/commands/add.go. */
@NullMarked
final class AddCommand {
    private AddCommand() {}

    static void run(CommandCall call) {
        AddQuery query = AddQuery.parse(Query.parse(call.request.queryWith(restParameters(call.request))), Clock.systemUTC(), true);
        new AddUpload(call.exchange, call.request.flag("silent", false) ? query.silent() : query,
                ContentType.boundary(call.exchange.request.getContentType()), call.timer,
                (to, line) -> write(call, to, line, query.params().wrap())).start(call.cluster);
    }

    /** Translates the options that have another name in the REST API. */
    private static Map<String, String> restParameters(KuboRequest request) {
        Map<String, String> parameters = new HashMap<>();
        boolean pins = request.flag("pin", true);
        if (!pins) {
            parameters.put("no-pin", "true");
        }
        if (request.flag("trickle", false)) {
            parameters.put("layout", "trickle");
        }
        String name = request.text("pin-name");
        if (!name.isEmpty()) {
            if (!pins || request.flag("only-hash", false)) {
                throw new ClusterException.Invalid("pin-name: found " + Quote.of(name) + ", expected none, because this add makes no pin");
            }
            parameters.put("name", name);
        }
        return parameters;
    }

    private static void write(CommandCall call, JsonGenerator to, AddedOutput line, boolean isWrapped) throws IOException {
        to.writeStartObject();
        // kubo names nameless content after its CID, but not the wrapper
        boolean isNameless = line.name().isEmpty() && line.cid() != null && !isWrapped;
        to.writeStringField("Name", isNameless ? line.cid().toString() : line.name());
        if (line.cid() != null) {
            to.writeStringField("Hash", call.cidText.apply(line.cid()));
        }
        if (line.bytes() > 0) {
            to.writeNumberField("Bytes", line.bytes());
        }
        if (line.size() > 0) {
            to.writeStringField("Size", Long.toString(line.size()));
        }
        to.writeEndObject();
    }
}
