package dev.seedlog.sim.replay;

import java.lang.reflect.RecordComponent;
import java.util.Locale;

/**
 * Maps Java names to the EDN keywords in plan files. For example, {@code meanPauseNanos} becomes {@code :mean-pause}
 * and {@code ADD_VOTER} becomes {@code :add-voter}.
 */
final class EdnNames {

    /** The key that selects the record of a client. */
    static final String KIND = "kind";

    private static final String NANOS = "Nanos";

    private EdnNames() {
    }

    /** Whether the value is written with its unit, so that its key has no unit. */
    static boolean isDuration(RecordComponent component) {
        return component.getName().endsWith(NANOS);
    }

    static String of(RecordComponent component) {
        String name = component.getName();
        return (isDuration(component) ? name.substring(0, name.length() - NANOS.length()) : name)
                .replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    static String of(Enum<?> constant) {
        return constant.name().replace('_', '-').toLowerCase(Locale.ROOT);
    }
}
