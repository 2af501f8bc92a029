package dev.seedlog.server.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientMatcherTest {

    private static boolean matches(String clientId) {
        return ClientMatcher.parse(List.of("client_id=(a|b)*")).matches(Map.of(ClientMatcher.CLIENT_ID, clientId));
    }

    @Test
    void aLongClientIdDoesNotUseUpTheStack() {
        assertTrue(matches("ab".repeat(128)));
        assertFalse(matches("ab".repeat(128) + "a"));
        assertFalse(matches("a".repeat(32_767)));
    }

    @Test
    void anExpressionThatBacktracksTakesLinearTime() {
        assertFalse(ClientMatcher.parse(List.of("client_id=(.*a){20}b"))
                .matches(Map.of(ClientMatcher.CLIENT_ID, "a".repeat(256))));
    }
}
