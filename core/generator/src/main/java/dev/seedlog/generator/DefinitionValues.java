package dev.seedlog.generator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Helpers that read values from a JSON message definition. Error messages identify where the invalid value is. */
final class DefinitionValues {

    private DefinitionValues() {
    }

    /** The text under a key, which must be there. */
    static String text(JsonNode node, String key, String place) {
        JsonNode value = node.get(key);
        if (value == null || value.asString("").isBlank()) {
            throw new DefinitionException(place, "has no " + key);
        }
        return value.asString();
    }

    /** The range under a key, or {@code otherwise}; if that is null the key must be there. */
    static Versions versions(JsonNode node, String key, @Nullable Versions otherwise, String place) {
        if (otherwise != null && !node.has(key)) {
            return otherwise;
        }
        try {
            return Versions.parse(text(node, key, place));
        } catch (IllegalArgumentException e) {
            throw new DefinitionException(place, key + ": " + e.getMessage(), e);
        }
    }
}
