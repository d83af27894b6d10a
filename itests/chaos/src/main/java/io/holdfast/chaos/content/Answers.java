package io.holdfast.chaos.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.itest.content.HttpCall.Answer;
import java.io.IOException;
import java.util.List;

/** Reads successful answers. */
final class Answers {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Answers() {}

    /** Returns the body, and fails if the request has failed. */
    static byte[] body(Answer answer) throws IOException {
        if (!answer.isOk()) {
            throw new IOException("found " + answer + ", expected success");
        }
        return answer.body();
    }

    /** Returns the JSON values of the body, or the elements if the body is one array. */
    static List<JsonNode> json(Answer answer) throws IOException {
        try (MappingIterator<JsonNode> values = JSON.readerFor(JsonNode.class).readValues(body(answer))) {
            return values.readAll();
        }
    }
}
