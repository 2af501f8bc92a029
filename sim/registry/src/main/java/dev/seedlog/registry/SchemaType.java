package dev.seedlog.registry;

import dev.seedlog.registry.RegistryException.Code;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The schema languages. The library for a language is loaded when its first schema is parsed. */
enum SchemaType {
    AVRO,
    JSON,
    PROTOBUF;

    private static final int MAX_NAME_LENGTH = 500;

    static SchemaType named(String name) {
        return Stream.of(values()).filter(type -> type.name().equals(name)).findFirst()
                .orElseThrow(() -> new RegistryException(Code.INVALID_SCHEMA,
                        "Invalid schema type '" + name + "'. Valid values are " + List.of(values())));
    }

    /** The libraries repeat a namespace in the full name of every type, so a long name could exhaust the heap. */
    static void checkName(String name) {
        if (name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("a name has more than " + MAX_NAME_LENGTH + " characters");
        }
    }

    boolean hasCompatibilityCheck() {
        return this != JSON;
    }

    /**
     * Parses a schema, without accessing the network or the file system.
     *
     * @param imports the schemas that it references directly, by the names that it uses for them
     * @throws RegistryException if the schema is invalid
     */
    ParsedSchema parse(String text, Map<String, ParsedSchema> imports) {
        try {
            return switch (this) {
                case AVRO -> AvroSchema.parse(text, imports.values());
                case JSON -> JsonSchema.parse(text);
                case PROTOBUF -> ProtobufSchema.parse(text, imports);
            };
        } catch (RuntimeException e) {
            throw new RegistryException(Code.INVALID_SCHEMA, "Invalid " + this + " schema: " + e.getMessage());
        } catch (StackOverflowError e) {
            throw new RegistryException(Code.INVALID_SCHEMA, "Invalid " + this + " schema: it is nested too deeply");
        }
    }
}
