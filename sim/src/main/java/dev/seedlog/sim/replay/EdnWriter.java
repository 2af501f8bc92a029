package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Durations;
import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.workload.plan.ClientKind;
import dev.seedlog.sim.workload.plan.ClientPlan;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import us.bpsm.edn.printer.Printers;

/**
 * Serializes Java records as human-readable EDN maps, keeping each value on one line if it fits. {@link EdnNames}
 * defines the names of keys and constants. Every non-null component is written, so changing a default does not affect
 * saved plans.
 */
final class EdnWriter {

    private static final int MAX_COLUMNS = 116;

    private EdnWriter() {
    }

    /** Formats a value that starts at the given column. */
    static String write(Object value, int column) {
        if (value instanceof Fault || value instanceof String) {
            return Printers.printString(value.toString());
        }
        if (value instanceof Enum<?> constant) {
            return ":" + EdnNames.of(constant);
        }
        List<String> items = new ArrayList<>();
        if (value instanceof ClientPlan client) {
            items.add(entry(":" + EdnNames.KIND, ClientKind.of(client), column + 1));
        }
        if (value instanceof Record record) {
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                addComponent(items, record, component, column + 1);
            }
        } else if (value instanceof Map<?, ?> map) {
            map.forEach((key, item) -> items.add(entry(write(key, column + 1), item, column + 1)));
        } else if (value instanceof Collection<?> collection) {
            collection.forEach(item -> items.add(write(item, column + 1)));
            return "[" + join(items, " ", column + 1, collection.stream().anyMatch(Fault.class::isInstance)) + "]";
        } else {
            return value.toString();
        }
        return "{" + join(items, ", ", column + 1, false) + "}";
    }

    private static void addComponent(List<String> items, Record record, RecordComponent component, int column) {
        Object value;
        try {
            value = component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("failed to read " + component, e);
        }
        if (value != null) {
            items.add(entry(":" + EdnNames.of(component),
                    EdnNames.isDuration(component) ? Durations.text((Long) value) : value, column));
        }
    }

    /** A key with its value behind it, or below it if the value needs several lines. */
    private static String entry(String key, Object value, int column) {
        String behind = write(value, column + key.length() + 1);
        return behind.contains("\n") ? key + "\n" + " ".repeat(column) + write(value, column) : key + " " + behind;
    }

    private static String join(List<String> items, String separator, int column, boolean oneInEachLine) {
        String line = String.join(separator, items);
        return oneInEachLine || line.contains("\n") || column + line.length() > MAX_COLUMNS
                ? items.stream().collect(Collectors.joining("\n" + " ".repeat(column))) : line;
    }
}
