package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * An Avro schema.
 *
 * @param sources the texts of its direct and indirect references and then its own text, each after its references
 */
record AvroSchema(String text, Schema schema, Set<String> sources) implements ParsedSchema {

    /** Avro's compatibility check and default values visit a named type once for each path to it. */
    private static final long MAX_PATHS = 200_000;

    static AvroSchema parse(String text, Collection<ParsedSchema> imports) {
        JsonNode tree = Json.parse(text);
        for (String property : List.of("name", "namespace")) {
            tree.findValuesAsText(property).forEach(SchemaType::checkName);
        }
        Set<String> sources = new LinkedHashSet<>();
        imports.forEach(each -> sources.addAll(((AvroSchema) each).sources));
        // Like Confluent's registry by default, accept default values that do not match their field's type.
        Schema.Parser parser = new Schema.Parser(NameValidator.UTF_VALIDATOR).setValidateDefaults(false);
        sources.forEach(parser::parseInternal);
        sources.add(tree.toString());
        return new AvroSchema(tree.toString(), parser.parse(tree.toString()), sources);
    }

    private Schema requireFewPaths() {
        if (countPaths(schema, new IdentityHashMap<>()) > MAX_PATHS) {
            throw new RegistryException(RegistryException.Code.NOT_PERMITTED, "The schema " + schema.getFullName()
                    + " reuses its types too often for a compatibility check or for encoding");
        }
        return schema;
    }

    private static long countPaths(Schema type, Map<Schema, Long> counted) {
        Long known = counted.putIfAbsent(type, 1L);
        if (known != null) {
            return known;
        }
        List<Schema> parts = switch (type.getType()) {
            case RECORD -> type.getFields().stream().map(Schema.Field::schema).toList();
            case UNION -> type.getTypes();
            case ARRAY -> List.of(type.getElementType());
            case MAP -> List.of(type.getValueType());
            default -> List.of();
        };
        long paths = Math.min(MAX_PATHS, parts.stream().mapToLong(part -> countPaths(part, counted)).sum()) + 1;
        counted.put(type, paths);
        return paths;
    }

    @Override
    public String normalized() {
        return Json.sorted(Json.parse(schema.toString())).toString();
    }

    @Override
    public JsonNode decode(byte[] data) throws IOException {
        return AvroValues.decode(schema, data);
    }

    @Override
    public byte[] encode(JsonNode value) throws IOException {
        return AvroValues.encode(requireFewPaths(), value);
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(requireFewPaths(), ((AvroSchema) writer).schema)
                .getResult().getIncompatibilities().stream()
                .map(each -> each.getType() + " at " + each.getLocation() + ": " + each.getMessage()).toList();
    }
}
