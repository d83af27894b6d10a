package io.holdfast.http.internal.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccessSettingsTest {
    /** The configuration with these keys (as in the annotation) and the defaults of all others. */
    private static AccessSettings with(Map<String, Object> keys) {
        return AccessSettings
                .of((AccessConfig) Proxy.newProxyInstance(AccessConfig.class.getClassLoader(), new Class<?>[] {AccessConfig.class},
                        (proxy, method, args) -> method.getName().equals("annotationType")
                                ? (Class<? extends Annotation>) AccessConfig.class
                                : keys.getOrDefault(method.getName(), method.getDefaultValue())));
    }

    @Test
    void the_defaults() {
        AccessSettings s = with(Map.of());
        assertThat(s.credentials()).isNull();
        assertThat(s.origins()).isEmpty();
        assertThat(s.methods()).containsExactly("GET");
        assertThat(s.headers()).isEmpty();
        assertThat(s.exposed()).containsExactly("Content-Type", "X-Stream-Output", "X-Chunked-Output", "X-Content-Length");
        assertThat(s.withLogin()).isTrue();
        assertThat(s.maxAge()).isZero();
    }

    @Test
    void other_values() {
        AccessSettings s = with(Map.of("basic__auth__credentials", "{\"a\":\"b\",\"c\":\"\"}", "cors__max__age", "10m",
                "cors__allowed__origins", new String[] {"x", ""}));
        assertThat(s.credentials()).containsEntry("a", "b").containsEntry("c", "");
        assertThat(s.maxAge()).isEqualTo(Duration.ofMinutes(10));
        assertThat(s.origins()).containsExactly("x");
        assertThat(with(Map.of("basic__auth__credentials", "null")).credentials()).isNull();
    }

    @Test
    void bad_values_are_refused_by_name_and_secrets_are_not_quoted() {
        refused("basic_auth_credentials", "basic__auth__credentials", "{}");
        refused("cors_max_age", "cors__max__age", "-1s");
        for (String secret : List.of("{\"a\":\"hunter2\"", "hunter2", "[\"hunter2\"]", "{\"a\":{\"hunter2\":1}}")) {
            assertThatThrownBy(() -> with(Map.of("basic__auth__credentials", secret))).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("basic_auth_credentials").message().doesNotContain("hunter2");
        }
    }

    private static void refused(String key, String name, String value) {
        assertThatThrownBy(() -> with(Map.of(name, value))).isInstanceOf(IllegalArgumentException.class).hasMessageStartingWith(key);
    }
}
