package io.holdfast.api.proxy.internal.command;

import io.holdfast.api.engine.Exchange;
import io.holdfast.api.engine.Timer;
import io.holdfast.api.engine.add.Discard;
import io.holdfast.model.ClusterException;
import io.holdfast.spi.cluster.Cluster;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Runs the commands that the cluster answers itself. */
@NullMarked
public final class CommandRunner {
    private final Cluster cluster;
    private final Timer timer;

    public CommandRunner(Cluster cluster, Timer timer) {
        this.cluster = cluster;
        this.timer = timer;
    }

    /** Answers the request, also if it fails. */
    public void run(Exchange exchange, KuboRequest request) {
        try {
            request.requireSupported();
            CommandCall call = new CommandCall(exchange, request, cluster, timer);
            call.startTimeout();
            dispatch(call);
        } catch (RuntimeException e) {
            refuse(exchange, ClusterException.of(e));
        }
    }

    private static void dispatch(CommandCall call) {
        switch (call.request.command()) {
            case ADD -> AddCommand.run(call);
            case PIN_ADD -> PinCommands.add(call);
            case PIN_RM -> PinCommands.remove(call);
            case PIN_UPDATE -> PinCommands.update(call);
            case PIN_LS -> PinListing.run(call);
            case REPO_STAT -> RepoCommands.stat(call);
            case REPO_GC -> RepoCommands.collectGarbage(call);
            case BLOCK_PUT, DAG_PUT, DAG_IMPORT -> throw new IllegalArgumentException("kubo runs " + call.request.command());
        }
    }

    /** Answers with an error before the body was read. A client that is still sending gets the message too. */
    public void refuse(Exchange exchange, ClusterException reason) {
        if (exchange.hasBody()) {
            Discard.refuse(exchange, timer, reason);
        } else {
            exchange.error(reason);
        }
    }

    /** Continues a listing that another Api has begun; false if the state is not that of a listing. */
    public static boolean resume(Exchange exchange, KuboRequest request, Map<String, Object> state) {
        return PinListing.resume(exchange, request, state);
    }
}
