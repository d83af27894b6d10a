package io.holdfast.api.rest.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.api.engine.Router;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.transfer.ContentTransfers;
import io.holdfast.spi.transfer.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The routes that show and end this peer's transfers of content. */
@NullMarked
final class TransferRoutes {
    private final AtomicReference<@Nullable ContentTransfers> service = new AtomicReference<>();

    void bind(ContentTransfers added) {
        service.set(added);
    }

    void unbind(ContentTransfers removed) {
        service.compareAndSet(removed, null);
    }

    Router addTo(Router router) {
        return router
                .add("GET", "/transfers", (x, v) -> x.object(CompletableFuture.completedFuture(transfers().list()), TransferRoutes::json))
                .add("DELETE", "/transfers/{name}", (x, v) -> x.empty(transfers().end(v.get(0))));
    }

    private ContentTransfers transfers() {
        ContentTransfers present = service.get();
        if (present == null) {
            throw new ClusterException.NotReady("the bundle io.holdfast.transfer is not active", Duration.ofSeconds(1));
        }
        return present;
    }

    private static byte[] json(List<Transfer> transfers) {
        return JsonLine.bytes((to, all) -> {
            to.writeStartArray();
            for (Transfer transfer : all) {
                write(to, transfer);
            }
            to.writeEndArray();
        }, transfers);
    }

    private static void write(JsonGenerator to, Transfer transfer) throws IOException {
        to.writeStartObject();
        to.writeStringField("name", transfer.name());
        to.writeStringField("phase", transfer.phase().name().toLowerCase(Locale.ROOT));
        to.writeNumberField("visited", transfer.visited());
        to.writeNumberField("total", transfer.total());
        to.writeNumberField("copied", transfer.copied());
        to.writeNumberField("bytes", transfer.bytes());
        to.writeNumberField("failed", transfer.failed());
        to.writeStringField("problem", transfer.problem());
        to.writeEndObject();
    }
}
