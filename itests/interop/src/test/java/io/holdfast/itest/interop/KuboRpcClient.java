package io.holdfast.itest.interop;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends raw requests to kubo's RPC API, or to the proxy. */
final class KuboRpcClient {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String root;

    KuboRpcClient(String multiaddress) {
        root = "http://127.0.0.1:" + multiaddress.substring(multiaddress.lastIndexOf('/') + 1) + "/api/v0/";
    }

    /** Each part becomes a file of a multipart body. */
    HttpResponse<byte[]> post(String target, byte[]... parts) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(root + target)).timeout(Duration.ofMinutes(1));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int i = 0; i < parts.length; i++) {
            body.writeBytes(bytes("--boundary\r\nContent-Disposition: form-data; name=\"file\"; filename=\"f" + i
                    + "\"\r\nContent-Type: application/octet-stream\r\n\r\n"));
            body.writeBytes(parts[i]);
            body.writeBytes(bytes("\r\n"));
        }
        if (parts.length > 0) {
            body.writeBytes(bytes("--boundary--\r\n"));
            request.header("Content-Type", "multipart/form-data; boundary=boundary");
        }
        return http.send(request.POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray())).build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    /** The JSON documents of a request that must succeed. */
    List<JsonNode> call(String target, byte[]... parts) throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = post(target, parts);
        if (answer.statusCode() >= 300) {
            throw new AssertionError(target + ": " + answer.statusCode() + " " + new String(answer.body(), StandardCharsets.UTF_8));
        }
        return documents(answer.body());
    }

    /** An array counts as its elements. */
    static List<JsonNode> documents(byte[] body) throws IOException {
        List<JsonNode> documents = new ArrayList<>();
        JSON.readerFor(JsonNode.class).<JsonNode>readValues(body).forEachRemaining(documents::add);
        return documents;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
