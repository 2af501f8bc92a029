package dev.seedlog.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the samples behind a format's {@link GoldenFile golden files} use every field. An encoder often omits an
 * unset field, so a new field that all samples leave unset would change the format and no golden file.
 */
public final class GoldenSamples {

    private final Set<String> all = new TreeSet<>();
    private final Set<String> used = new TreeSet<>();

    private GoldenSamples() {
    }

    /** Asserts that each component of these records, and of the records in them, is set in at least one sample. */
    public static void assertUseEveryField(Object... samples) {
        GoldenSamples fields = new GoldenSamples();
        for (Object sample : samples) {
            fields.visit(sample);
        }
        fields.all.removeAll(fields.used);
        assertEquals(Set.of(), fields.all, "no golden file has a value for these fields");
    }

    private void visit(Object value) {
        if (value instanceof Collection<?> elements) {
            elements.forEach(this::visit);
        } else if (value instanceof Record record) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                String name = record.getClass().getSimpleName() + "." + component.getName();
                Object field = read(record, component);
                all.add(name);
                if (isSet(field)) {
                    used.add(name);
                }
                visit(field);
            }
        }
    }

    private static boolean isSet(Object value) {
        return switch (value) {
            case null -> false;
            case Boolean flag -> flag;
            case Number number -> number.longValue() != 0 && number.longValue() != -1;
            case String text -> !text.isEmpty();
            case Collection<?> elements -> !elements.isEmpty();
            case Map<?, ?> entries -> !entries.isEmpty();
            default -> true;
        };
    }

    private static Object read(Record record, RecordComponent component) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
