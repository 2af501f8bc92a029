package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Converts between Avro's binary encoding and plain JSON. Unlike in Avro's JSON encoding, a union's value is not
 * wrapped in its type's name, and bytes are Base64. Avro's own reader is not used, because it trusts the lengths in
 * its input, and an array of nulls can claim any length.
 */
final class AvroValues {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ByteArrayInputStream bytes;
    private final BinaryDecoder in;
    private final DecodingBudget budget;

    private AvroValues(byte[] data) {
        bytes = new ByteArrayInputStream(data);
        in = DecoderFactory.get().directBinaryDecoder(bytes, null);
        budget = new DecodingBudget(data.length);
    }

    static JsonNode decode(Schema schema, byte[] data) throws IOException {
        AvroValues reader = new AvroValues(data);
        JsonNode value = reader.read(schema);
        if (reader.bytes.available() > 0) {
            throw new IOException(reader.bytes.available() + " bytes follow the value");
        }
        return value;
    }

    private JsonNode read(Schema schema) throws IOException {
        return switch (schema.getType()) {
            case NULL -> NODES.nullNode();
            case BOOLEAN -> NODES.booleanNode(in.readBoolean());
            case INT, LONG -> NODES.numberNode(in.readLong());
            case FLOAT -> NODES.numberNode(in.readFloat());
            case DOUBLE -> NODES.numberNode(in.readDouble());
            case STRING -> NODES.textNode(readString());
            case BYTES -> NODES.binaryNode(readBytes(in.readLong()));
            case FIXED -> NODES.binaryNode(readBytes(schema.getFixedSize()));
            case ENUM -> readEnum(schema);
            case UNION -> read(schema.getTypes().get(in.readIndex()));
            case RECORD -> readRecord(schema);
            case ARRAY -> readArray(schema.getElementType());
            case MAP -> readMap(schema.getValueType());
        };
    }

    private JsonNode readEnum(Schema schema) throws IOException {
        String symbol = schema.getEnumSymbols().get(in.readEnum());
        budget.charge(symbol);
        return NODES.textNode(symbol);
    }

    private JsonNode readRecord(Schema schema) throws IOException {
        ObjectNode fields = NODES.objectNode();
        for (Schema.Field field : schema.getFields()) {
            budget.charge(field.name());
            fields.set(field.name(), read(field.schema()));
        }
        return fields;
    }

    private JsonNode readArray(Schema type) throws IOException {
        ArrayNode items = NODES.arrayNode();
        for (long left = in.readArrayStart(); left > 0; left = left > 1 ? left - 1 : in.arrayNext()) {
            budget.charge("");
            items.add(read(type));
        }
        return items;
    }

    private JsonNode readMap(Schema type) throws IOException {
        ObjectNode entries = NODES.objectNode();
        for (long left = in.readMapStart(); left > 0; left = left > 1 ? left - 1 : in.mapNext()) {
            entries.set(readString(), read(type));
        }
        return entries;
    }

    private String readString() throws IOException {
        return new String(readBytes(in.readLong()), StandardCharsets.UTF_8);
    }

    private byte[] readBytes(long length) throws IOException {
        if (length < 0 || length > bytes.available()) {
            throw new EOFException("a length of " + length + " exceeds the remaining " + bytes.available() + " bytes");
        }
        return bytes.readNBytes((int) length);
    }

    static byte[] encode(Schema schema, JsonNode value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new GenericDatumWriter<@Nullable Object>(schema).write(toDatum(schema, value, "value"),
                EncoderFactory.get().directBinaryEncoder(out, null));
        return out.toByteArray();
    }

    private static @Nullable Object toDatum(Schema schema, JsonNode value, String path) throws IOException {
        // A record explains which of its fields is wrong.
        if (!hasShape(schema, value) && !(schema.getType() == Schema.Type.RECORD && value.isObject())) {
            throw new IOException(path + " is not a valid " + schema.getName());
        }
        return switch (schema.getType()) {
            case NULL -> null;
            case BOOLEAN -> value.booleanValue();
            case INT -> value.intValue();
            case LONG -> value.longValue();
            case FLOAT -> value.floatValue();
            case DOUBLE -> value.doubleValue();
            case STRING -> value.textValue();
            case BYTES -> ByteBuffer.wrap(value.binaryValue());
            case FIXED -> toFixed(schema, value.binaryValue(), path);
            case ENUM -> new GenericData.EnumSymbol(schema, value.textValue());
            case UNION -> toDatum(schema.getTypes().stream().filter(type -> hasShape(type, value)).findFirst()
                    .orElseThrow(), value, path);
            case RECORD -> toRecord(schema, value, path);
            case ARRAY -> toList(schema.getElementType(), value, path);
            case MAP -> toMap(schema.getValueType(), value, path);
        };
    }

    /** Examines only the top level of a value, which selects the branch of a union. */
    private static boolean hasShape(Schema schema, JsonNode value) {
        return switch (schema.getType()) {
            case NULL -> value.isNull();
            case BOOLEAN -> value.isBoolean();
            case INT -> value.isIntegralNumber() && value.canConvertToInt();
            case LONG -> value.isIntegralNumber() && value.canConvertToLong();
            case FLOAT, DOUBLE -> value.isNumber();
            case STRING, BYTES, FIXED -> value.isTextual();
            case ENUM -> value.isTextual() && schema.hasEnumSymbol(value.textValue());
            case UNION -> schema.getTypes().stream().anyMatch(type -> hasShape(type, value));
            case RECORD -> value.isObject()
                    && value.properties().stream().allMatch(field -> schema.getField(field.getKey()) != null);
            case ARRAY -> value.isArray();
            case MAP -> value.isObject();
        };
    }

    private static Object toFixed(Schema schema, byte[] data, String path) throws IOException {
        if (data.length != schema.getFixedSize()) {
            throw new IOException(path + " must have " + schema.getFixedSize() + " bytes");
        }
        return new GenericData.Fixed(schema, data);
    }

    private static Object toRecord(Schema schema, JsonNode value, String path) throws IOException {
        for (Map.Entry<String, JsonNode> field : value.properties()) {
            if (schema.getField(field.getKey()) == null) {
                throw new IOException(path + "." + field.getKey() + " is not a field of " + schema.getName());
            }
        }
        GenericData.Record datum = new GenericData.Record(schema);
        for (Schema.Field field : schema.getFields()) {
            String fieldPath = path + "." + field.name();
            if (value.has(field.name())) {
                datum.put(field.pos(), toDatum(field.schema(), value.get(field.name()), fieldPath));
            } else if (field.hasDefaultValue()) {
                datum.put(field.pos(), GenericData.get().getDefaultValue(field));
            } else {
                throw new IOException(fieldPath + " is missing");
            }
        }
        return datum;
    }

    private static Object toList(Schema type, JsonNode value, String path) throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        for (JsonNode item : value) {
            items.add(toDatum(type, item, path + "[" + items.size() + "]"));
        }
        return items;
    }

    private static Object toMap(Schema type, JsonNode value, String path) throws IOException {
        Map<String, @Nullable Object> entries = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            entries.put(entry.getKey(), toDatum(type, entry.getValue(), path + "." + entry.getKey()));
        }
        return entries;
    }
}
