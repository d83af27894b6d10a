package io.holdfast.testkit.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import io.holdfast.testkit.api.RawHttp.Answer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/** The OpenAPI 3.1 document of an Api, to compare its answers with. Names an operation {@code GET /pins/{hash}}. */
@NullMarked
public final class OpenApiDocument {
    private static final String SPECIFICATION = "https://spec.openapis.org/oas/3.1/schema-base/2022-10-07";
    /** The name of the document for the validator, which loads nothing from there. */
    private static final String ADDRESS = "https://holdfast.invalid/openapi.json";
    private static final String LINES = "application/x-ndjson";
    private static final String VARIABLE = "\\{[^}]+}";

    private final SchemaRegistry schemas;
    private final JsonNode document;

    /** Fails if this is not a valid document. */
    public OpenApiDocument(String json) {
        schemas = SchemaRegistry.withDefaultDialect(Dialects.getOpenApi31(), to -> to.schemas(Map.of(ADDRESS, json))
                .schemaIdResolvers(ids -> ids.mapPrefix("https://spec.openapis.org/", "classpath:spec.openapis.org/"))
                .schemaRegistryConfig(SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));
        validate(SPECIFICATION, json, "the document");
        try {
            document = new ObjectMapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
        assertThat(document.findValuesAsText("$ref")).as("references").noneMatch(ref -> at(ref.substring(1)).isMissingNode());
        assertThat(document.findValuesAsText("operationId")).doesNotHaveDuplicates().hasSameSizeAs(operations());
        at("/paths").properties().forEach(path -> assertThat(variables(path.getValue())).as("the variables of " + path.getKey())
                .isEqualTo(Pattern.compile("\\{([^}]+)}").matcher(path.getKey()).results().map(found -> found.group(1)).toList()));
    }

    private List<String> variables(JsonNode path) {
        return StreamSupport.stream(path.path("parameters").spliterator(), false)
                .map(parameter -> parameter.has("$ref") ? at(parameter.get("$ref").asText().substring(1)) : parameter)
                .filter(parameter -> parameter.path("in").asText().equals("path")).map(parameter -> parameter.get("name").asText())
                .toList();
    }

    private void validate(String schema, String json, String what) {
        assertThat(schemas.getSchema(SchemaLocation.of(schema)).validate(json, InputFormat.JSON)).as(what).isEmpty();
    }

    private JsonNode at(String pointer) {
        return document.at(pointer);
    }

    /** All operations. */
    public Set<String> operations() {
        Set<String> operations = new TreeSet<>();
        at("/paths").properties().forEach(path -> path.getValue().properties().stream().filter(e -> e.getValue().has("responses"))
                .forEach(e -> operations.add(e.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey())));
        return operations;
    }

    /** The operation of a request: of several the one with the fewest variables. Empty if there is none. */
    public Optional<String> operation(String method, String target) {
        String request = method + " " + target.replaceFirst("\\?.*", "");
        return operations().stream().filter(operation -> request.matches(pattern(operation)))
                .min(Comparator.comparing(operation -> operation.split(VARIABLE, -1).length));
    }

    private static String pattern(String operation) {
        return operation.replace(".", "\\.").replaceFirst("\\{path}$", ".+").replaceAll(VARIABLE, "[^/]+");
    }

    private static String pointer(String operation) {
        String[] parts = operation.split(" ");
        return "/paths/" + parts[1].replace("/", "~1") + "/" + parts[0].toLowerCase(Locale.ROOT);
    }

    /** Whether an operation needs no credentials. */
    public boolean isOpen(String operation) {
        JsonNode security = at(pointer(operation) + "/security");
        return security.isArray() && security.isEmpty();
    }

    /** The values that a schema allows, named as {@code Pin/properties/type}. */
    public List<String> names(String schema) {
        return StreamSupport.stream(at("/components/schemas/" + schema + "/enum").spliterator(), false).map(JsonNode::asText).toList();
    }

    /** Fails if the document does not describe this answer of an operation. */
    public void check(String operation, Answer answer) {
        String responses = pointer(operation) + "/responses/";
        String response = responses + (at(responses + answer.status()).isMissingNode() ? "default" : answer.status());
        response = at(response).has("$ref") ? at(response).get("$ref").asText().substring(1) : response;
        assertThat(at(response).isObject()).as("%s describes the status %s", operation, answer.status()).isTrue();
        if (!at(response).has("content")) {
            assertThat(answer.bytes()).as(operation).isEmpty();
            return;
        }
        String type = String.valueOf(answer.header("Content-Type")).replaceFirst(";.*", "");
        JsonNode content = at(response + "/content");
        assertThat(content.has(type)).as("%s describes the type %s", operation, type).isTrue();
        // a type without a schema is another name for the lines
        String described = content.get(type).has("schema") ? type : LINES;
        String schema = response + "/content/" + described.replace("/", "~1") + "/schema";
        String each = at(schema).has("contentSchema") ? "/contentSchema" : "";
        values(answer, described).forEach(value -> validate(ADDRESS + "#" + schema + each, value, operation + ": " + value));
    }

    private static Stream<String> values(Answer answer, String type) {
        return switch (type) {
            case LINES -> answer.body().lines().filter(line -> !line.isEmpty());
            case "text/event-stream" -> answer.body().lines().filter(line -> line.startsWith("data: ")).map(line -> line.substring(6));
            default -> Stream.of(answer.body());
        };
    }
}
