package io.holdfast.api.rest.internal;

import io.holdfast.api.engine.ApiSettings;
import io.holdfast.http.internal.TestFront;
import io.holdfast.http.internal.access.AccessSettings;
import io.holdfast.http.internal.access.ListenerAccess;
import io.holdfast.spi.api.Api;
import io.holdfast.spi.api.Listeners;
import io.holdfast.spi.event.Events;
import io.holdfast.testkit.api.FakeCluster;
import io.holdfast.testkit.api.OpenApiDocument;
import io.holdfast.testkit.api.RawHttp;
import io.holdfast.testkit.node.TestNode;
import io.holdfast.testkit.parts.TestParts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

/** The REST API on the real front, over a fake cluster. */
final class RestFixture implements AutoCloseable {
    static final String V0 = "QmbWqxBEKC3P8tqsKc98xmWNzrzDtRLMiMPL8wBuTGsMnR";
    static final String V1 = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";
    static final OpenApiDocument DESCRIPTION = description();

    final ListenerAccess access = new ListenerAccess(Clock.fixed(FakeCluster.NOW, ZoneOffset.UTC));
    final FakeCluster cluster = new FakeCluster();
    final TestParts parts = new TestParts();
    final TestFront front;
    private Events events;
    RestApi api;

    RestFixture() throws IOException {
        this(settings(null, Map.of(), Duration.ofSeconds(60)), null, 0);
    }

    RestFixture(Settings settings, Path data, int port) throws IOException {
        serve(settings, data);
        front = new TestFront(parts, "rest", access, port);
        access.set("rest", settings.access);
    }

    private static OpenApiDocument description() {
        try (InputStream document = RestApi.class.getResourceAsStream("openapi.json")) {
            return new OpenApiDocument(new String(document.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void serve(Settings settings, Path data) throws IOException {
        RestApi before = swap(settings, data);
        if (before != null) {
            before.stop();
        }
    }

    /** Lets another one serve; gives the one before, which is still to be stopped, when its answers have ended. */
    RestApi swap(Settings settings, Path data) throws IOException {
        RestApi before = api;
        access.set("rest", settings.access);
        api = new RestApi(settings.api, cluster, new TestNode(FakeCluster.PEER, null, "fake", data, null), Clock.fixed(FakeCluster.NOW, ZoneOffset.UTC), parts, access);
        if (events != null) {
            api.addEvents(events);
        }
        api.start();
        parts.part(Api.class, "rest").set(api);
        return before;
    }

    /** Gives the one that serves, and those to come, this source of events. */
    void events(Events source) {
        events = source;
        api.addEvents(source);
    }

    /** As when the front is about to stop. */
    void frontGoes() {
        Listeners front = () -> List.of();
        api.addFront(front);
        api.removeFront(front);
    }

    /** Lets it look at its open answers at this time. */
    void beat(long now) {
        api.beat(now);
    }

    /** Changes the configuration of the one that serves. */
    void change(Settings settings) throws IOException {
        access.set("rest", settings.access);
        api.change(settings.api);
    }

    /** What the configuration says of a listener and of the Api behind it. */
    record Settings(ApiSettings api, AccessSettings access) {
        Settings log(String file) {
            return new Settings(new ApiSettings(file, api.headers(), api.stall()), access);
        }
    }

    static Settings settings(Map<String, String> credentials, Map<String, List<String>> headers, Duration stall) {
        return new Settings(new ApiSettings("", headers, stall), new AccessSettings(credentials, List.of("*"), List.of("GET"), List.of(),
                List.of("Content-Type", "X-Stream-Output", "X-Chunked-Output", "X-Content-Length"), true, Duration.ZERO));
    }

    List<String> routes() {
        return api.router.table();
    }

    String address() {
        return front.address();
    }

    /** Asks, and compares what a route answers with the OpenAPI document. */
    RawHttp.Answer ask(String method, String target, String... headers) throws IOException {
        RawHttp.Answer answer = RawHttp.ask(address(), method, target, headers);
        if ("application/json".equals(answer.header("Content-Type"))) {
            DESCRIPTION.operation(method, target).ifPresent(operation -> DESCRIPTION.check(operation, answer));
        }
        return answer;
    }

    RawHttp.Answer get(String target) throws IOException {
        return ask("GET", target);
    }

    RawHttp.Answer post(String target) throws IOException {
        return ask("POST", target);
    }

    @Override
    public void close() {
        front.close();
        api.stop();
        api.stop();
    }
}
