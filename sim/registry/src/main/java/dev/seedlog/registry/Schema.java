package dev.seedlog.registry;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A schema as a client has sent it. It holds the schemas that it references, so it stays valid after their subjects
 * are deleted. Only the text is kept, because a parsed schema is many times larger.
 */
final class Schema {

    private static final int MAX_REFERENCED = 200;

    /** Names the version of another subject that a schema imports. */
    record Reference(String name, String subject, int version, int id, Schema target) {
    }

    final SchemaType type;
    final List<Reference> references;
    /** Equal for schemas that share an id. */
    final String identity;
    private final String source;

    /**
     * Validates a schema.
     *
     * @throws RegistryException if it is invalid
     */
    Schema(SchemaType type, String source, List<Reference> references) {
        this.type = type;
        this.source = source;
        this.references = List.copyOf(references);
        List<String> imports = references.stream()
                .map(each -> List.of(each.name, each.subject, each.version, each.id).toString()).sorted().toList();
        try {
            this.identity = type + Json.of(imports).toString() + parse().normalized();
        } catch (RuntimeException e) {
            throw new RegistryException(RegistryException.Code.INVALID_SCHEMA, String.valueOf(e.getMessage()));
        }
    }

    ParsedSchema parse() {
        return parse(new IdentityHashMap<>());
    }

    /** Parses each schema once, however many others reference it. */
    private ParsedSchema parse(Map<Schema, ParsedSchema> parsed) {
        ParsedSchema result = parsed.get(this);
        if (result == null) {
            Map<String, ParsedSchema> imports = new LinkedHashMap<>();
            references.forEach(reference -> imports.put(reference.name, reference.target.parse(parsed)));
            if (parsed.size() > MAX_REFERENCED) {
                throw new RegistryException(RegistryException.Code.INVALID_SCHEMA,
                        "A schema can reference at most " + MAX_REFERENCED + " others, including indirect references");
            }
            result = type.parse(source, imports);
            parsed.put(this, result);
        }
        return result;
    }

    /** Roughly the memory that the schema occupies. */
    long sizeBytes() {
        return source.length() + identity.length();
    }
}
