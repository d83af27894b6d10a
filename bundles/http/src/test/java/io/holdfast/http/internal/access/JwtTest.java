package io.holdfast.http.internal.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JwtTest {
    private static final Map<String, String> USERS = Map.of("ann", "secret", "bob", "");
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    @Test
    void tokens_are_checked() {
        // made elsewhere: HS256, iss=ann, key "secret"
        String fixed = "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJpc3MiOiJhbm4ifQ";
        assertThat(Jwt.issue("ann", "secret", Jwt.NEVER)).startsWith(fixed + ".");
        for (String claims : List.of("{\"iss\":\"ann\",\"exp\":1}", "{\"iss\":\"ann\",\"nbf\":99999999999}",
                "{\"iss\":\"ann\",\"exp\":\"x\"}",
                "{\"iss\":\"eve\"}", "{}", "[]", "{\"iss\":[\"ann\"]}", "{\"iss\":\"bob\"}", "{\"iss\":\"ann\"", "[".repeat(5000))) {
            assertThat(Jwt.user(sign("{\"alg\":\"HS256\"}", claims), USERS, NOW)).as(claims).isNull();
        }
        assertThat(Jwt.user(sign("{\"alg\":\"HS256\"}", "{\"iss\":\"ann\",\"exp\":99999999999,\"aud\":[{}]}"), USERS, NOW))
                .isEqualTo("ann");
        assertThat(Jwt.user(sign("{\"alg\":\"none\"}", "{\"iss\":\"ann\"}"), USERS, NOW)).isNull();
        for (String broken : List.of("", ".", "..", "a.b.c", "a.b.c.d", fixed + ".")) {
            assertThat(Jwt.user(broken, USERS, NOW)).isNull();
        }
    }

    private static String sign(String head, String claims) {
        Base64.Encoder e = Base64.getUrlEncoder().withoutPadding();
        String signed =
                e.encodeToString(head.getBytes(StandardCharsets.UTF_8)) + "." + e.encodeToString(claims.getBytes(StandardCharsets.UTF_8));
        try {
            javax.crypto.Mac mac = javax.crypto.Mac.getInstance("HmacSHA256");
            mac.init(new javax.crypto.spec.SecretKeySpec("secret".getBytes(StandardCharsets.UTF_8), "x"));
            return signed + "." + e.encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
        } catch (java.security.GeneralSecurityException x) {
            throw new IllegalStateException(x);
        }
    }
}
