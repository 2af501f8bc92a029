package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;

/** A valid schema whose references are resolved. */
interface ParsedSchema {

    /** The text that the registry returns. */
    String text();

    /** The text for a request with {@code format=serialized}. */
    default String serialized() {
        return text();
    }

    /** A text that is equal for schemas that differ only in their notation, such as in whitespace. */
    String normalized();

    /** Decodes the data that follows the schema id in a key or value. */
    JsonNode decode(byte[] data) throws IOException;

    /** The reverse of {@link #decode}. */
    byte[] encode(JsonNode value) throws IOException;

    /**
     * Describes why this schema cannot read records of another schema of the same type; empty if it can. Only called
     * if the type {@linkplain SchemaType#hasCompatibilityCheck has such a check}.
     */
    List<String> problemsReading(ParsedSchema writer);
}
