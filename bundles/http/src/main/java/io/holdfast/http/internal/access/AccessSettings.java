package io.holdfast.http.internal.access;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.model.GoDuration;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the configuration of one listener says, checked.
 *
 * @param credentials user to password; null = everyone may ask
 * @param origins     of web pages that may read the answers; empty = none; {@code *} = all
 * @param methods     that those may use; empty = GET, POST and HEAD
 * @param headers     that those may send; empty = the harmless ones
 * @param exposed     headers of the answers that those may read
 * @param withLogin   whether a browser sends the user's login along
 * @param maxAge      for which a browser remembers all this; 0 = its own choice
 */
@NullMarked
public record AccessSettings(@Nullable Map<String, String> credentials, List<String> origins, List<String> methods, List<String> headers,
        List<String> exposed, boolean withLogin, Duration maxAge) {
    /** Checks. */
    public AccessSettings {
        if (credentials != null && credentials.isEmpty()) {
            throw new IllegalArgumentException("basic_auth_credentials: {}: expected null, or at least one user with a password");
        }
        if (maxAge.isNegative()) {
            throw new IllegalArgumentException("cors_max_age: " + maxAge + ": must not be negative");
        }
    }

    /** @throws IllegalArgumentException names the key, the value and what was expected */
    public static AccessSettings of(AccessConfig c) {
        return new AccessSettings(users(c.basic__auth__credentials()), list(c.cors__allowed__origins()), list(c.cors__allowed__methods()),
                list(c.cors__allowed__headers()), list(c.cors__exposed__headers()), c.cors__allow__credentials(),
                duration(c.cors__max__age()));
    }

    private static List<String> list(String[] values) {
        return Arrays.stream(values).filter(v -> !v.isBlank()).toList();
    }

    private static Duration duration(String text) {
        try {
            return text.isEmpty() ? Duration.ZERO : GoDuration.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("cors_max_age: '" + text + "': expected a duration such as 30s or 2m0s", e);
        }
    }

    /** Reads a JSON object of texts; null for {@code null} or nothing. Never quotes it: it is secret. */
    private static @Nullable Map<String, String> users(String json) {
        if (json.isBlank() || json.strip().equals("null")) {
            return null;
        }
        Map<String, String> users = new LinkedHashMap<>();
        try (JsonParser p = new JsonFactory().createParser(json)) {
            boolean isObject = p.nextToken() == JsonToken.START_OBJECT;
            while (isObject && p.nextToken() == JsonToken.FIELD_NAME) {
                String user = p.currentName();
                isObject = p.nextToken() == JsonToken.VALUE_STRING;
                users.put(user, p.getText());
            }
            if (isObject && p.currentToken() == JsonToken.END_OBJECT) {
                return users;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("basic_auth_credentials: not readable, expected a JSON object of texts");
        }
        throw new IllegalArgumentException("basic_auth_credentials: not readable, expected a JSON object of texts");
    }
}
