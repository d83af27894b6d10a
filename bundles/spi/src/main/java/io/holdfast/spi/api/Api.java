package io.holdfast.spi.api;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * What answers HTTP requests of one listener. The listener itself belongs to the stable front, so an Api can go and come while
 * clients stay connected. The service property {@code holdfast.slot} names the listener: {@code rest}, {@code pinsvc}, {@code proxy},
 * {@code gateway}; {@link #PATH} names the part of it.
 */
@ConsumerType
public interface Api {
    /**
     * Service property: the path below which this Api answers on its listener, such as {@code /ui}. Of several that fit a request the longest
     * counts. Each path is a part of its own, {@code api/rest/ui}, and is swapped by itself. Default: all paths that no other Api has.
     */
    String PATH = "holdfast.path";

    /**
     * Request attribute: a {@code CompletionStage<Void>} that completes when the client has closed its side of the connection before the request was
     * answered. It may never complete if the client has already sent its next request.
     */
    String CLIENT_LEFT = "holdfast.client.left";

    /**
     * Request attribute: a {@code LongConsumer} that reserves memory from the budget that all Apis share. Call it with the total bytes that
     * the request is about to hold; the highest total stays reserved until the request ends. It throws {@code ClusterException.NotReady}
     * if the budget is used up. A long request should always call it, even with 0. Thread-safe; does not block.
     */
    String RESERVE_MEMORY = "holdfast.memory.reserve";

    /** Whether everybody may ask this, without the credentials that the listener demands. Must not block. */
    default boolean isOpen(HttpServletRequest request) {
        return false;
    }

    /**
     * Answers, in this Api's own form, a request that {@link Access} does not let pass; otherwise as {@link #handle}. The headers are set.
     *
     * @param reason for the client; empty = the answer has no body
     */
    default CompletionStage<Void> refuse(HttpServletRequest request, HttpServletResponse response, int status, String reason) {
        response.setStatus(status);
        response.setContentLength(0);
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Answers a request. Asynchronous mode is on already; must not block, and must not complete the asynchronous context: the front
     * does when the returned stage completes. A stage that fails is answered with 500 if nothing was sent yet, otherwise the
     * connection is cut.
     *
     * <p>An Api that is being exchanged is waited for only so long. A request that lasts longer should end or, where that would hurt its client,
     * go on in the next Api: then the stage fails with {@link Unfinished}.
     */
    CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response);

    /**
     * Goes on with a request that the Api before this one has begun to answer; otherwise as {@link #handle}. Listeners of the body's streams
     * may be set anew. An Api that does not know how fails, as this method does, and the connection is cut.
     */
    default CompletionStage<Void> resume(HttpServletRequest request, HttpServletResponse response, Unfinished begun) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("no request of another Api is gone on with"));
    }
}
