package io.holdfast.chaos.content;

import io.holdfast.itest.Shell;
import io.holdfast.itest.content.ContentPeer;
import io.holdfast.itest.content.HttpCall;
import io.holdfast.itest.content.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The ways in which a client reaches a peer. */
enum Api {
    REST, BULK, PROXY, PINNING_SERVICE, CONSOLE;

    static Outcome rest(ContentPeer peer, String method, String target) throws IOException {
        return Outcome.of(peer.rest(method, target));
    }

    /** Sends one line to {@code /pins}. */
    static Outcome bulk(ContentPeer peer, String method, String line) throws IOException {
        HttpCall.Answer answer = HttpCall.send(peer.restPort, method, "/pins", line.getBytes(StandardCharsets.UTF_8));
        if (!answer.isOk() || answer.text().contains("\"ok\":true")) {
            return Outcome.of(answer);
        }
        return Outcome.failed(Answers.json(answer).stream().mapToInt(a -> a.path("code").asInt()).findFirst().orElse(0), answer.text());
    }

    static Outcome proxy(ContentPeer peer, String command) throws IOException {
        return Outcome.of(HttpCall.send(peer.proxyPort, "POST", "/api/v0/" + command));
    }

    static Outcome proxyAdd(ContentPeer peer, Sample sample, String query) throws IOException {
        String target = "/api/v0/add?" + sample.layout() + "&" + query;
        return Outcome.of(HttpCall.send(peer.proxyPort, "POST", target, HttpCall.multipart(sample.bytes()), HttpCall.MULTIPART));
    }

    /** Creates a request of the pinning service at {@code /pins}, or replaces the one at this target. */
    static Outcome request(ContentPeer peer, String target, String cid, String name) throws IOException {
        byte[] body = "{\"cid\":\"%s\",\"name\":\"%s\"}".formatted(cid, name).getBytes(StandardCharsets.UTF_8);
        return Outcome.of(HttpCall.send(peer.pinningPort, "POST", target, body, "Content-Type: application/json"));
    }

    /** The console does not say whether a failed command has changed anything. */
    static Outcome console(ContentPeer peer, String command) throws IOException {
        try (Shell shell = new Shell(peer.data())) {
            return new Outcome(Outcome.Kind.ACKNOWLEDGED, shell.run("holdfast:" + command));
        }
    }
}
