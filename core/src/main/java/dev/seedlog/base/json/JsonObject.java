package dev.seedlog.base.json;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON object that preserves the order of its members.
 *
 * <p>A value is a {@link JsonObject}, a {@link List} of values, a {@link String}, a {@link Long}, a {@link Double}, a
 * {@link Boolean} or null.
 */
public final class JsonObject {

    private static final int MAX_DEPTH = 32;
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private final LinkedHashMap<String, Object> members = new LinkedHashMap<>();

    /**
     * Parses a text with one object of at most 32 levels.
     *
     * @throws JsonException if it contains anything else
     */
    public static JsonObject parse(String text) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new JsonException("not a JSON object");
            }
            JsonObject object = readObject(parser);
            if (parser.nextToken() != null) {
                throw new JsonException("there is text after the JSON object");
            }
            return object;
        } catch (JacksonException e) {
            // The rest of Jackson's message is about its own features.
            throw new JsonException("not JSON: " + String.valueOf(e.getMessage()).split("\\R| \\(start marker", 2)[0]);
        }
    }

    private static JsonObject readObject(JsonParser parser) {
        JsonObject object = new JsonObject();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            object.put(name, readValue(parser));
        }
        return object;
    }

    private static @Nullable Object readValue(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(readValue(parser));
                }
                yield list;
            }
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> null;
        };
    }

    /** Adds or replaces a member. */
    public JsonObject put(String name, @Nullable Object value) {
        members.put(Objects.requireNonNull(name), value);
        return this;
    }

    /** The members in order. Do not change the map. */
    public Map<String, Object> members() {
        return members;
    }

    /** Whether the member exists; it may be null. */
    public boolean has(String name) {
        return members.containsKey(name);
    }

    /**
     * The value of an integer member.
     *
     * @throws JsonException if it is missing, is not an integer, or is not between {@code min} and {@code max}
     */
    public long number(String name, long min, long max) {
        Object value = required(name);
        if (!(value instanceof Long number)) {
            throw new JsonException("'" + name + "' is not an integer");
        }
        if (number < min || number > max) {
            throw new JsonException("'" + name + "' is " + number + ", but must be between " + min + " and " + max);
        }
        return number;
    }

    /**
     * The value of a 32-bit integer member.
     *
     * @throws JsonException if it is missing or invalid
     */
    public int int32(String name) {
        return (int) number(name, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /**
     * The value of a string member.
     *
     * @throws JsonException if it is missing or not a string
     */
    public String text(String name) {
        Object value = required(name);
        if (!(value instanceof String text)) {
            throw new JsonException("'" + name + "' is not a string");
        }
        return text;
    }

    /**
     * The value of an array member.
     *
     * @throws JsonException if it is missing or not an array
     */
    public List<?> list(String name) {
        Object value = required(name);
        if (!(value instanceof List<?> list)) {
            throw new JsonException("'" + name + "' is not a list");
        }
        return list;
    }

    private Object required(String name) {
        if (!members.containsKey(name)) {
            throw new JsonException("'" + name + "' is missing");
        }
        return members.get(name);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonObject that && members.equals(that.members);
    }

    @Override
    public int hashCode() {
        return members.hashCode();
    }

    /** The JSON text without white space. */
    @Override
    public String toString() {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            write(generator, this);
        }
        return text.toString();
    }

    private static void write(JsonGenerator generator, @Nullable Object value) {
        switch (value) {
            case null -> generator.writeNull();
            case JsonObject object -> {
                generator.writeStartObject();
                object.members.forEach((name, member) -> write(generator.writeName(name), member));
                generator.writeEndObject();
            }
            case List<?> list -> {
                generator.writeStartArray();
                list.forEach(element -> write(generator, element));
                generator.writeEndArray();
            }
            case String text -> generator.writeString(text);
            case Boolean flag -> generator.writeBoolean(flag);
            case Double number -> generator.writeNumber(number);
            case Float number -> generator.writeNumber(number);
            case Number number -> generator.writeNumber(number.toString());
            case byte[] bytes -> generator.writeBinary(bytes);
            default -> throw new IllegalStateException("not a JSON value: " + value.getClass().getName());
        }
    }
}
