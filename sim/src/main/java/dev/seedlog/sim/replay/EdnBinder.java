package dev.seedlog.sim.replay;

import dev.seedlog.sim.draw.Fault;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.printer.Printers;

/**
 * Creates records from parsed EDN; the inverse of {@link EdnWriter}. An error names the keys that lead to its value.
 */
final class EdnBinder {

    private static final int MAX_QUOTED_CHARS = 60;

    private EdnBinder() {
    }

    /**
     * Creates a record.
     *
     * @throws BadPlanException if the value has another shape, or the record rejects it
     */
    static <R extends Record> R bind(Object parsed, Class<R> type) {
        return type.cast(record(parsed, type, ""));
    }

    private static Object value(Object parsed, Type type, String path) {
        if (type instanceof ParameterizedType generic) {
            return collection(parsed, generic, path);
        }
        Class<?> plain = (Class<?>) type;
        if (plain == Fault.class) {
            String text = as(String.class, "a fault in quotes", parsed, path);
            return checked(path + " \"" + text + "\"", () -> Fault.parse(text));
        }
        if (plain.isRecord()) {
            return record(parsed, plain, path);
        }
        if (plain.isEnum()) {
            return constant(parsed, plain, path);
        }
        if (plain == String.class) {
            return as(String.class, "a text in quotes", parsed, path);
        }
        return plain == boolean.class ? as(Boolean.class, "true or false", parsed, path) : number(parsed, plain, path);
    }

    private static Object number(Object parsed, Class<?> type, String path) {
        long number = as(Long.class, "a whole number", parsed, path);
        Number narrowed = number;
        if (type == int.class || type == Integer.class) {
            narrowed = (int) number;
        } else if (type == short.class || type == Short.class) {
            narrowed = (short) number;
        }
        if (narrowed.longValue() != number) {
            throw bad(path, number + " is too large");
        }
        return narrowed;
    }

    private static Object constant(Object parsed, Class<?> type, String path) {
        List<String> names =
                Arrays.stream(type.getEnumConstants()).map(each -> ":" + EdnNames.of((Enum<?>) each)).toList();
        int index = parsed instanceof Keyword ? names.indexOf(parsed.toString()) : -1;
        if (index < 0) {
            throw bad(path, quote(parsed) + " is none of " + String.join(" ", names));
        }
        return type.getEnumConstants()[index];
    }

    private static Object collection(Object parsed, ParameterizedType type, String path) {
        Type[] elements = type.getActualTypeArguments();
        if (elements.length == 1) {
            List<Object> items = new ArrayList<>();
            for (Object item : as(List.class, "a list in [ ]", parsed, path)) {
                items.add(value(item, elements[0], path + " " + items.size()));
            }
            return type.getRawType() == Set.class ? new LinkedHashSet<>(items) : items;
        }
        TreeMap<Object, Object> entries = new TreeMap<>();
        map(parsed, path).forEach((key, item) -> entries.put(value(key, elements[0], path),
                value(item, elements[1], path + " " + quote(key))));
        return type.getRawType() == TreePMap.class ? TreePMap.fromSortedMap(entries) : entries;
    }

    private static Object record(Object parsed, Class<?> type, String path) {
        Map<?, ?> map = map(parsed, path);
        RecordComponent[] components = type.getRecordComponents();
        List<Keyword> keys = Arrays.stream(components).map(each -> Keyword.newKeyword(EdnNames.of(each))).toList();
        for (Object key : map.keySet()) {
            if (!keys.contains(key)) {
                throw bad(path, "the key " + quote(key) + " is none of "
                        + String.join(" ", keys.stream().map(Keyword::toString).toList()));
            }
        }
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = component(map.get(keys.get(i)), components[i], path + " " + keys.get(i));
        }
        try {
            return type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (InvocationTargetException e) {
            throw bad(path, String.valueOf(e.getTargetException().getMessage()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + type, e);
        }
    }

    private static @Nullable Object component(@Nullable Object parsed, RecordComponent component, String path) {
        if (parsed != null && EdnNames.isDuration(component)) {
            String text = as(String.class, "a duration such as \"0.25 s\"", parsed, path);
            return checked(path, () -> Seconds.parseNanos(text));
        }
        if (parsed != null) {
            return value(parsed, component.getGenericType(), path);
        }
        if (component.getGenericType() instanceof ParameterizedType generic) {
            return collection(generic.getActualTypeArguments().length == 1 ? List.of() : Map.of(), generic, path);
        }
        if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
            throw bad(path, "this key is missing");
        }
        return null;
    }

    private static Map<?, ?> map(Object parsed, String path) {
        return as(Map.class, "a map in { }", parsed, path);
    }

    private static <T> T as(Class<T> type, String expected, @Nullable Object parsed, String path) {
        if (!type.isInstance(parsed)) {
            throw bad(path, "expected " + expected + ", not " + quote(parsed));
        }
        return type.cast(parsed);
    }

    private static Object checked(String path, Supplier<Object> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw bad(path, String.valueOf(e.getMessage()));
        }
    }

    private static String quote(@Nullable Object parsed) {
        String text = Printers.printString(parsed);
        return text.length() <= MAX_QUOTED_CHARS ? text : text.substring(0, MAX_QUOTED_CHARS) + " ...";
    }

    private static BadPlanException bad(String path, String problem) {
        return new BadPlanException(path.isEmpty() ? problem : "at" + path + ": " + problem);
    }
}
