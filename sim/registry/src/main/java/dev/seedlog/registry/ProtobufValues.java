package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * Converts between Protobuf messages and plain JSON, with the field names of the schema, enums by name, and bytes in
 * Base64. In Confluent's wire format, the message follows the indexes that select its type within the file.
 */
final class ProtobufValues {

    private final DecodingBudget budget;

    private ProtobufValues(DecodingBudget budget) {
        this.budget = budget;
    }

    static JsonNode decode(FileDescriptor file, byte[] data) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(data);
        int indexCount = in.readSInt32();
        Descriptor type = file.getMessageTypes().get(indexCount == 0 ? 0 : in.readSInt32());
        for (int i = 1; i < indexCount; i++) {
            type = type.getNestedTypes().get(in.readSInt32());
        }
        return new ProtobufValues(new DecodingBudget(data.length)).toJson(DynamicMessage.parseFrom(type, in));
    }

    private JsonNode toJson(Message message) {
        ObjectNode fields = Json.object();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            budget.charge(field.getName());
            if (field.isMapField()) {
                ObjectNode entries = fields.putObject(field.getName());
                for (Object each : (List<?>) message.getField(field)) {
                    JsonNode entry = toJson((Message) each);
                    entries.set(entry.path("key").asText(), entry.get("value"));
                }
            } else if (field.isRepeated()) {
                ArrayNode items = fields.putArray(field.getName());
                ((List<?>) message.getField(field)).forEach(item -> items.add(toJson(field, item)));
            } else if (!field.hasPresence() || message.hasField(field)) {
                fields.set(field.getName(), toJson(field, message.getField(field)));
            }
        }
        return fields;
    }

    private JsonNode toJson(FieldDescriptor field, Object value) {
        budget.charge(value instanceof EnumValueDescriptor symbol ? symbol.getName() : "");
        return switch (field.getType()) {
            case MESSAGE, GROUP -> toJson((Message) value);
            case ENUM -> Json.of(((EnumValueDescriptor) value).getName());
            case BYTES -> Json.of(((ByteString) value).toByteArray());
            case UINT32, FIXED32 -> Json.of(Integer.toUnsignedLong((Integer) value));
            case UINT64, FIXED64 -> Json.of(new BigInteger(Long.toUnsignedString((Long) value)));
            default -> Json.of(value);
        };
    }

    /** Encodes a value as the file's first message type. */
    static byte[] encode(FileDescriptor file, JsonNode value) throws IOException {
        ByteString firstType = ByteString.copyFrom(new byte[1]);
        return firstType.concat(toMessage(file.getMessageTypes().get(0), value).toByteString()).toByteArray();
    }

    private static Message toMessage(Descriptor type, JsonNode value) throws IOException {
        if (!value.isObject()) {
            throw new IOException(type.getFullName() + " must be an object");
        }
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (Map.Entry<String, JsonNode> property : value.properties()) {
            FieldDescriptor field = type.findFieldByName(property.getKey());
            if (field == null) {
                throw new IOException(type.getFullName() + " has no field '" + property.getKey() + "'");
            } else if (field.isRepeated()) {
                for (JsonNode item : itemsOf(field, property.getValue())) {
                    message.addRepeatedField(field, toValue(field, item));
                }
            } else if (!property.getValue().isNull()) {
                message.setField(field, toValue(field, property.getValue()));
            }
        }
        return message.build();
    }

    private static JsonNode itemsOf(FieldDescriptor field, JsonNode value) throws IOException {
        require(field.isMapField() ? value.isObject() : value.isArray(), field);
        if (!field.isMapField()) {
            return value;
        }
        boolean hasTextKeys = field.getMessageType().findFieldByNumber(1).getType() == FieldDescriptor.Type.STRING;
        return Json.of(value.properties().stream().map(entry -> Map.of("value", entry.getValue(), "key",
                hasTextKeys ? Json.of(entry.getKey()) : Json.parse(entry.getKey()))).toList());
    }

    private static Object toValue(FieldDescriptor field, JsonNode value) throws IOException {
        require(switch (field.getJavaType()) {
            case INT -> value.isIntegralNumber() && value.bigIntegerValue().bitLength() <= Integer.SIZE;
            case LONG -> value.isIntegralNumber() && value.bigIntegerValue().bitLength() <= Long.SIZE;
            case FLOAT, DOUBLE -> value.isNumber();
            case BOOLEAN -> value.isBoolean();
            case STRING, BYTE_STRING -> value.isTextual();
            case ENUM -> field.getEnumType().findValueByName(value.asText()) != null;
            case MESSAGE -> value.isObject();
        }, field);
        return switch (field.getJavaType()) {
            case INT -> value.intValue();
            case LONG -> value.longValue();
            case FLOAT -> value.floatValue();
            case DOUBLE -> value.doubleValue();
            case BOOLEAN -> value.booleanValue();
            case STRING -> value.textValue();
            case BYTE_STRING -> ByteString.copyFrom(value.binaryValue());
            case ENUM -> field.getEnumType().findValueByName(value.asText());
            case MESSAGE -> toMessage(field.getMessageType(), value);
        };
    }

    private static void require(boolean isValid, FieldDescriptor field) throws IOException {
        if (!isValid) {
            throw new IOException("the value of " + field.getFullName() + " does not fit its type");
        }
    }
}
