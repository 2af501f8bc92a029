package dev.seedlog.sim.report;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Formats an event using the name and components of its Java record: {@code Truncated(orders-0, 9, 7, 7)} becomes
 * {@code truncated: from offset 9, to offset 7, high watermark 7}. Readers can therefore find the code by searching for
 * the words in a report.
 */
final class EventText {

    /** The subject and the node of a line already say these. */
    private static final Set<String> EVIDENT = Set.of("subject", "partition", "topicId", "directory", "brokerId");
    private static final List<String> UNITS = List.of(" ms", " bytes");

    private EventText() {
    }

    static String of(Event event) {
        if (event instanceof Event.Summarized summarized) {
            return summarized.summary();
        }
        StringJoiner facts = new StringJoiner(", ", ": ", "").setEmptyValue("");
        String reason = "";
        for (RecordComponent component : event.getClass().getRecordComponents()) {
            if (component.getName().equals("reason")) {
                reason = " (" + value(event, component) + ")";
            } else if (!EVIDENT.contains(component.getName())) {
                facts.add(fact(words(component.getName()), value(event, component)));
            }
        }
        return words(event.getClass().getSimpleName()) + facts + reason;
    }

    /** The name of a subject in a report. That of a partition speaks for itself. */
    static String title(Subject subject) {
        return switch (subject.kind()) {
            case PARTITION, NODE -> subject.name();
            case TRANSACTIONAL_ID -> subject.name().isEmpty() ? "the transactions" : subject.toString();
            default -> (subject.name().isEmpty() ? "the " : "") + subject;
        };
    }

    private static String fact(String name, @Nullable Object value) {
        String unit = UNITS.stream().filter(name::endsWith).findFirst().orElse("");
        return name.substring(0, name.length() - unit.length()).replaceFirst(" id$", "") + " " + value + unit;
    }

    private static String words(String camelCase) {
        return camelCase.replaceAll("(?<=.)(?=[A-Z])", " ").toLowerCase(Locale.ROOT).replaceAll("\\bisr\\b", "ISR");
    }

    private static @Nullable Object value(Event event, RecordComponent component) {
        try {
            return component.getAccessor().invoke(event);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("failed to read " + component + " of " + event.getClass(), e);
        }
    }
}
