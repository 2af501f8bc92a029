package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A JSON Schema. The registry only checks that it is a JSON object or a boolean, and never follows a {@code $ref}. */
record JsonSchema(String text, String normalized) implements ParsedSchema {

    static JsonSchema parse(String text) {
        JsonNode tree = Json.parse(text);
        if (!tree.isObject() && !tree.isBoolean()) {
            throw new IllegalArgumentException("it must be an object or a boolean");
        }
        return new JsonSchema(tree.toString(), Json.sorted(tree).toString());
    }

    @Override
    public JsonNode decode(byte[] data) {
        JsonNode value = Json.parse(new String(data, StandardCharsets.UTF_8));
        if (value.isMissingNode()) {
            throw new IllegalArgumentException("it is empty");
        }
        return value;
    }

    @Override
    public byte[] encode(JsonNode value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer) {
        throw new IllegalStateException("JSON Schema has no compatibility check");
    }
}
