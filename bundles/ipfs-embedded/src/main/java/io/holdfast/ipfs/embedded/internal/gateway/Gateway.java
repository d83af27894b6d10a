package io.holdfast.ipfs.embedded.internal.gateway;

import io.holdfast.ipfs.embedded.internal.archive.NotArchivableException;
import io.holdfast.ipfs.embedded.internal.message.DownloadMemory;
import io.holdfast.ipfs.embedded.internal.message.GatewayAnswer;
import io.holdfast.ipfs.embedded.internal.message.GatewayRequest;
import io.holdfast.ipfs.embedded.internal.message.Refusal;
import io.holdfast.ipfs.embedded.internal.message.ResponseFormat;
import io.holdfast.model.Cid;
import io.holdfast.model.ClusterException;
import io.holdfast.unixfs.BlockSource;
import io.holdfast.unixfs.MalformedBlockException;
import io.holdfast.unixfs.PathResolver;
import io.holdfast.unixfs.UnixFs;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.EOFException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Serves content by its CID over HTTP, without a thread per request. Source: the path gateway and trustless gateway specifications.
 * Differs: no IPNS and no DNSLink.
 */
@NullMarked
public final class Gateway {
    private static final String METHODS = "GET, HEAD, OPTIONS";
    private static final String REQUEST_HEADERS = "Content-Type, Range, User-Agent, X-Requested-With";
    private static final String RESPONSE_HEADERS =
            "Content-Length, Content-Range, X-Chunked-Output, X-Ipfs-Path, X-Ipfs-Roots, X-Stream-Output";

    /** Below the kubo connector's limit on look-ups, because pins need look-ups to resolve their paths. */
    private static final int MAX_SEARCHES = 384;
    /** Read-ahead helps only while few downloads run. Many downloads keep the daemon busy without it. */
    private static final int MAX_READING_AHEAD = 8;

    private final Semaphore readAheadPermits = new Semaphore(MAX_READING_AHEAD);
    private final BlockSearches content;

    /** @param timeout for each block */
    public Gateway(GatewayContent content, Supplier<Duration> timeout) {
        this.content = new BlockSearches(content, MAX_SEARCHES, timeout);
    }

    /** Answers a request. Must be in asynchronous mode; does not block. Fails when the answer cannot be finished. */
    public CompletionStage<Void> handle(HttpServletRequest request, HttpServletResponse response) {
        DownloadMemory memory = new DownloadMemory(request, readAheadPermits);
        GatewayAnswer answer = new GatewayAnswer(request, response, memory);
        allowOtherSites(response);
        if (!request.getMethod().equals("GET") && !request.getMethod().equals("HEAD")) {
            response.setHeader("Allow", METHODS);
            return request.getMethod().equals("OPTIONS") ? answer.empty(200)
                    : answer.error(405, "method " + request.getMethod() + " is not allowed: expected " + METHODS);
        }
        try {
            String moved = OtherPaths.redirect(request);
            return moved != null ? answer.redirect(moved) : download(request, answer, memory);
        } catch (RuntimeException e) {
            return failed(answer, request.getRequestURI(), false, e);
        }
    }

    /** Any page may read here: all content is public. */
    private static void allowOtherSites(HttpServletResponse response) {
        response.setHeader("Access-Control-Allow-Origin", "*");
        response.setHeader("Access-Control-Allow-Methods", METHODS);
        response.setHeader("Access-Control-Allow-Headers", REQUEST_HEADERS);
        response.setHeader("Access-Control-Expose-Headers", RESPONSE_HEADERS);
    }

    private CompletionStage<Void> download(HttpServletRequest http, GatewayAnswer answer, DownloadMemory memory) {
        GatewayRequest request = new GatewayRequest(http);
        memory.reserve();
        ClientLookups lookups = ClientLookups.of(http, memory::allowsReadAhead,
                cid -> content.get(request.path().root(), cid, !request.onlyIfCached()));
        return serve(request, answer, lookups).whenComplete((sent, e) -> {
            lookups.cancelAll();
            memory.endReadAhead();
        });
    }

    private CompletionStage<Void> serve(GatewayRequest request, GatewayAnswer answer, BlockSource source) {
        List<Cid> read = new ArrayList<>();
        BlockSource noting = cid -> {
            read.add(cid);
            return source.get(cid);
        };
        return PathResolver.resolve(noting, request.path().root(), request.path().rest()).thenCompose(found -> {
            // a path that ends inside a block has read that one too
            List<Cid> proof = found.rest().isEmpty() ? read : read.subList(0, read.size() - 1);
            return format(new Exchange(request, answer, source, content::getLocal, found, List.copyOf(proof)));
        }).exceptionallyCompose(e -> failed(answer, request.path().toString(), request.onlyIfCached(), GatewayAnswer.cause(e)));
    }

    private static CompletionStage<Void> format(Exchange x) {
        x.describe();
        ResponseFormat format = x.request().format();
        if (format == ResponseFormat.CAR) {
            return ArchiveHandler.car(x);
        }
        if (!x.found().rest().isEmpty()) {
            throw new Refusal(501, "cannot show '" + String.join("/", x.found().rest()) + "' of " + x.cid()
                    + ": it is a value inside a block, expected a link; ?format=raw gives the block");
        }
        ResponseFormat document = ResponseFormat.ofDocument(x.cid());
        if (format == ResponseFormat.RAW) {
            return DocumentHandler.raw(x);
        }
        if (format == ResponseFormat.TAR) {
            return ArchiveHandler.tar(x);
        }
        if (document != null && (format == null || format.fits(document))) {
            return DocumentHandler.document(x, document);
        }
        // clients that take JSON also take files that hold some
        if (document == null && (format == null || format == ResponseFormat.JSON || format == ResponseFormat.CBOR)) {
            return FileHandler.answer(x);
        }
        throw new Refusal(format == ResponseFormat.IPNS_RECORD ? 400 : 406, "cannot give " + x.request().path() + " as "
                + (format == null ? "it is" : format.parameter()) + ": it is " + (document == null ? "UnixFS" : document.parameter())
                + "; ?format=raw gives the block, to be converted by the client");
    }

    private static CompletionStage<Void> failed(GatewayAnswer answer, String path, boolean onlyIfCached, Throwable e) {
        if (answer.isCommitted()) {
            return CompletableFuture.failedFuture(e);
        }
        String reason = String.valueOf(e.getMessage());
        if (e instanceof Refusal refusal) {
            return answer.error(refusal.status(), reason);
        }
        String message = "cannot show " + path + ": " + reason;
        if (e instanceof ClusterException.NotReady busy) {
            return answer.unavailable(message, busy.retryAfter());
        }
        if (e instanceof ClusterException.NotFound) {
            return answer.error(onlyIfCached ? 412 : 404, message);
        }
        if (e instanceof UnixFs.NoSuchPathException || e instanceof EOFException) {
            return answer.error(404, message);
        }
        if (e instanceof NotArchivableException) {
            return answer.error(406, message);
        }
        if (e instanceof MalformedBlockException) {
            return answer.error(501, message);
        }
        return e instanceof IllegalArgumentException ? answer.error(400, reason) : CompletableFuture.failedFuture(e);
    }
}
