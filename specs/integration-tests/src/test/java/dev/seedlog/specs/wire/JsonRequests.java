package dev.seedlog.specs.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;

/** Completes JSON that names some fields of a message, so that Kafka's converters read it in any version. */
public final class JsonRequests {

    private static final Map<String, MessageSchema> SCHEMAS = Schemas.all().stream()
            .collect(Collectors.toMap(MessageSchema::name, schema -> schema));

    private JsonRequests() {
    }

    /** The fields that a version has: as given, or else with their defaults. */
    public static ObjectNode inVersion(String message, JsonNode given, int version) {
        return struct(SCHEMAS.get(message).root(), given, version);
    }

    private static ObjectNode struct(StructSchema struct, JsonNode given, int version) {
        given.fieldNames().forEachRemaining(name -> {
            if (struct.fields().stream().noneMatch(field -> field.name().equals(name))) {
                throw new IllegalArgumentException(struct.name() + " has no field " + name);
            }
        });
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        for (FieldSchema field : struct.fields()) {
            if (field.in(version)) {
                JsonNode value = given.get(field.name());
                all.set(field.name(), value == null ? defaultOf(field) : value(field, value, version));
            }
        }
        return all;
    }

    private static JsonNode value(FieldSchema field, JsonNode value, int version) {
        if (field.type().equals("float64")) {
            // Kafka accepts no integer here.
            return JsonNodeFactory.instance.numberNode(value.asDouble());
        }
        if (field.struct() == null || value.isNull()) {
            return value;
        }
        if (!field.array()) {
            return struct(field.struct(), value, version);
        }
        ArrayNode elements = JsonNodeFactory.instance.arrayNode();
        value.forEach(element -> elements.add(struct(field.struct(), element, version)));
        return elements;
    }

    private static JsonNode defaultOf(FieldSchema field) {
        Object value = Trees.defaultOf(field);
        JsonNodeFactory json = JsonNodeFactory.instance;
        if (value == null) {
            return json.nullNode();
        } else if (field.array()) {
            return json.arrayNode();
        } else if (value instanceof Trees.Hex hex) {
            return json.binaryNode(HexFormat.of().parseHex(hex.digits()));
        } else if (value instanceof Boolean flag) {
            return json.booleanNode(flag);
        } else if (value instanceof Number number) {
            return field.type().equals("float64") ? json.numberNode(number.doubleValue())
                    : json.numberNode(number.longValue());
        } else if (value instanceof Map) {
            throw new IllegalArgumentException("no default for the structure " + field.name());
        }
        return json.textNode(field.type().equals("uuid") ? "AAAAAAAAAAAAAAAAAAAAAA" : value.toString());
    }
}
