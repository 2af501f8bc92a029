package dev.seedlog.sim.rule;

import dev.seedlog.base.Spelling;
import dev.seedlog.base.json.JsonException;
import dev.seedlog.base.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object that a user has written. A null field counts as absent. Every method throws an
 * {@link IllegalArgumentException} or a {@link JsonException} that names the field if its value is missing or invalid.
 */
public final class JsonFields {

    private final JsonObject object = new JsonObject();

    /** Rejects unknown fields, because a misspelled optional field would otherwise be ignored. */
    public JsonFields(JsonObject given, List<String> known) {
        given.members().forEach((name, value) -> {
            if (!known.contains(name)) {
                throw unknown("field", name, known);
            }
            if (value != null) {
                object.put(name, value);
            }
        });
    }

    /** Creates the error for an unknown name. It suggests the nearest name, or lists the names if there are few. */
    public static IllegalArgumentException unknown(String kind, String name, Collection<String> known) {
        String hint = Spelling.hint(name, known);
        boolean listsAll = hint.isEmpty() && !known.isEmpty() && known.size() <= 15;
        return new IllegalArgumentException(
                "there is no " + kind + " '" + name + "'" + (listsAll ? "; use one of " + known : hint));
    }

    public boolean has(String name) {
        return object.has(name);
    }

    public String text(String name) {
        return object.text(name);
    }

    public String text(String name, String absent) {
        return has(name) ? text(name) : absent;
    }

    public @Nullable String optionalText(String name) {
        return has(name) ? text(name) : null;
    }

    /** A required 32-bit integer of at least {@code min}. */
    public int integer(String name, int min) {
        return (int) object.number(name, min, Integer.MAX_VALUE);
    }

    /** An optional 32-bit integer of at least {@code min}. */
    public int integer(String name, int min, int absent) {
        return has(name) ? integer(name, min) : absent;
    }

    /** A boolean, which is false by default. */
    public boolean flag(String name) {
        return has(name) && cast(name, object.members().get(name), Boolean.class);
    }

    /** An object, which is empty by default. */
    public JsonObject object(String name) {
        return has(name) ? cast(name, object.members().get(name), JsonObject.class) : new JsonObject();
    }

    public <T> List<T> list(String name, Class<T> elementType) {
        return object.list(name).stream().map(element -> cast(name, element, elementType)).toList();
    }

    /** A list of strings, or a single string. */
    public List<String> texts(String name) {
        return object.members().get(name) instanceof List ? list(name, String.class) : List.of(text(name));
    }

    private static <T> T cast(String name, @Nullable Object value, Class<T> type) {
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("'" + name + "' has a value of the wrong type: " + value);
        }
        return type.cast(value);
    }

    /** For example {@code api=Produce times=2}. */
    @Override
    public String toString() {
        return object.members().entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}
