package io.holdfast.api.overview.internal.peers;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.api.engine.JsonLine;
import io.holdfast.model.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that peers send each other and that the routes answer with. A missing field reads as empty or zero, so peers of different
 * versions understand each other. Values are texts, whole numbers, booleans, lists and other {@code Fields}.
 */
public final class Fields {
    private final Map<String, Object> values = new LinkedHashMap<>();

    /** Sets a field; null leaves it out. A value of another type is written as its {@code toString}. */
    public Fields put(String name, @Nullable Object value) {
        if (value != null) {
            values.put(name, value);
        }
        return this;
    }

    public Fields putAll(Fields other) {
        values.putAll(other.values);
        return this;
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    public String text(String name) {
        return values.getOrDefault(name, "").toString();
    }

    public long number(String name) {
        return values.get(name) instanceof Number number ? number.longValue() : 0;
    }

    public Fields object(String name) {
        return values.get(name) instanceof Fields fields ? fields : new Fields();
    }

    public List<Fields> objects(String name) {
        return values.get(name) instanceof List<?> list ? list.stream().filter(Fields.class::isInstance).map(Fields.class::cast).toList()
                : List.of();
    }

    public byte[] toBytes() {
        return JsonLine.bytes(Fields::write, this);
    }

    @Override
    public String toString() {
        return Json.toText(to -> write(to, this));
    }

    private static void write(JsonGenerator to, Object value) throws IOException {
        if (value instanceof Fields fields) {
            to.writeStartObject();
            for (Map.Entry<String, Object> field : fields.values.entrySet()) {
                to.writeFieldName(field.getKey());
                write(to, field.getValue());
            }
            to.writeEndObject();
        } else if (value instanceof List<?> list) {
            to.writeStartArray();
            for (Object element : list) {
                write(to, element);
            }
            to.writeEndArray();
        } else if (value instanceof Number number) {
            to.writeNumber(number.longValue());
        } else if (value instanceof Boolean flag) {
            to.writeBoolean(flag);
        } else {
            to.writeString(value.toString());
        }
    }

    /** @throws IllegalArgumentException if the text is no JSON object */
    public static Fields parse(String json) {
        // A shared factory would keep the keys of all documents.
        try (JsonParser in = Json.FACTORY.copy().createParser(json)) {
            if (in.nextToken() == JsonToken.START_OBJECT) {
                return readObject(in);
            }
            throw new IllegalArgumentException("found '" + json + "', expected a JSON object");
        } catch (IOException e) {
            throw new IllegalArgumentException("expected a JSON object: " + e.getMessage(), e);
        }
    }

    private static Fields readObject(JsonParser in) throws IOException {
        Fields fields = new Fields();
        for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
            fields.put(name, in.nextToken() == JsonToken.VALUE_NULL ? null : read(in));
        }
        return fields;
    }

    private static Object read(JsonParser in) throws IOException {
        JsonToken token = in.currentToken();
        if (token == JsonToken.START_OBJECT) {
            return readObject(in);
        }
        if (token == JsonToken.START_ARRAY) {
            List<Object> list = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                list.add(read(in));
            }
            return list;
        }
        if (token.isBoolean()) {
            return in.getBooleanValue();
        }
        return token.isNumeric() ? in.getNumberValue() : in.getText();
    }
}
