package dev.seedlog.testkit;

import dev.seedlog.simjvm.Frames;
import dev.seedlog.simjvm.agent.StaticsScope;
import dev.seedlog.simjvm.hook.ThreadHooks;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects two uses of static fields that can make a simulated test pass even though the application has a bug.
 *
 * <p>First, a process started from a lambda may read static state from before a simulated crash, which a real crash
 * would have erased. A field is reported if the process assigned it before the crash, or if the collections or counters
 * in the field have changed since the process first read it. A field that the test also uses is assumed to be a fake
 * that is meant to survive crashes.
 *
 * <p>Second, a test may assert on a static field that always stays empty, because a process started from a main class
 * writes to its own copy of the field.
 */
final class StaticsWatch {
    /** A singleton may keep its collections in nested objects. */
    private static final int MAX_DEPTH = 2;

    /** The fingerprints at the first use by a process, by process and field. An assigned field has none. */
    private final Map<List<String>, OptionalLong> firstSeen = new HashMap<>();
    private final Map<String, String> processByCarriedField = new TreeMap<>();
    private final Set<String> ofTest = new HashSet<>();
    private final Set<String> emptyInTest = new TreeSet<>();
    private final Set<String> copiedClasses = new HashSet<>();

    /** Tracks a process's field accesses between restarts. Only the first access to a field can reveal stale state. */
    final class Life {
        private final String process;
        private final Set<String> used;

        private Life(String process, Set<String> used) {
            this.process = process;
            this.used = used;
        }

        void onRead(String field, @Nullable Object value) {
            if (!used.add(field)) {
                return;
            }
            if (used == ofTest) {
                boolean mayHaveState = value == null || value instanceof Collection || value instanceof Map
                        || value instanceof Number;
                if (mayHaveState && fingerprint(value, 0) == 0) {
                    emptyInTest.add(field);
                }
            } else {
                OptionalLong now = OptionalLong.of(fingerprint(value, MAX_DEPTH));
                if (!firstSeen.computeIfAbsent(List.of(process, field), unseen -> now).equals(now)) {
                    processByCarriedField.putIfAbsent(field, process);
                }
            }
        }

        void onWrite(String field) {
            used.add(field);
            firstSeen.put(List.of(process, field), OptionalLong.empty());
        }
    }

    Life beginLife(Supervisor process) {
        return new Life(process.name(), process.role() == Supervisor.Role.TEST ? ofTest : new HashSet<>());
    }

    /** A process has loaded its own copy of a class. */
    void onCopied(String className) {
        copiedClasses.add(className);
    }

    /** Returns a warning for each suspicious field. */
    List<String> warnings() {
        Stream<String> ofCopies = emptyInTest.stream()
                .filter(field -> copiedClasses.contains(field.substring(0, field.lastIndexOf('.'))))
                .map(field -> "The test reads its own copy of the static field " + field + ", which a process with a"
                        + " main class never changes. Put the field into a class that its JavaCommand shares.");
        Stream<String> ofCarried =
                processByCarriedField.entrySet().stream().filter(each -> !ofTest.contains(each.getKey()))
                        .map(each -> "The static field " + each.getKey()
                                + " has kept its state across the end of process "
                                + each.getValue() + ". A real crash erases it: start the process with its main class.");
        return Stream.concat(ofCopies, ofCarried).toList();
    }

    private static long fingerprint(@Nullable Object value, int depth) {
        if (value instanceof Collection || value instanceof Map) {
            // A blocked thread may hold the monitor of a synchronized collection.
            ThreadHooks.beforeMonitorEnter(value);
            return value instanceof Map<?, ?> map ? map.size() : ((Collection<?>) value).size();
        } else if (value instanceof Number number) {
            return number.longValue();
        } else if (value instanceof Boolean || value instanceof AtomicBoolean || value instanceof CharSequence) {
            return value.toString().hashCode();
        } else if (value instanceof AtomicReference<?> reference && depth > 0) {
            return fingerprint(reference.get(), depth - 1);
        }
        return value == null || depth == 0 || !isOfApplication(value.getClass()) ? 0 : ofFields(value, depth - 1);
    }

    private static boolean isOfApplication(Class<?> type) {
        return StaticsScope.of(type.getClassLoader(), type.getProtectionDomain()) == StaticsScope.APPLICATION
                && Frames.isApplication(type.getName());
    }

    private static long ofFields(Object owner, int depth) {
        long sum = 0;
        for (Field field : owner.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                try {
                    sum = 31 * sum + fingerprint(field.get(owner), depth);
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(field + " was made accessible", e);
                }
            }
        }
        return sum;
    }
}
