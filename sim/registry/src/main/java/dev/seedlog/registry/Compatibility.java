package dev.seedlog.registry;

import dev.seedlog.registry.RegistryException.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The compatibility levels. BACKWARD means that the new schema can read old records, and FORWARD that the old schema
 * can read new records. A transitive level applies to all earlier versions instead of only the latest version.
 */
enum Compatibility {
    NONE,
    BACKWARD,
    BACKWARD_TRANSITIVE,
    FORWARD,
    FORWARD_TRANSITIVE,
    FULL,
    FULL_TRANSITIVE;

    static Compatibility named(String name) {
        return Stream.of(values()).filter(level -> level.name().equalsIgnoreCase(name)).findFirst()
                .orElseThrow(() -> new RegistryException(Code.INVALID_COMPATIBILITY,
                        "Invalid compatibility level '" + name + "'. Valid values are " + List.of(values())));
    }

    /** The versions with which a new schema must be compatible, out of all versions in ascending order. */
    <T> List<T> relevant(List<T> versions) {
        if (this == NONE || versions.isEmpty()) {
            return List.of();
        }
        return name().endsWith("_TRANSITIVE") ? versions : versions.subList(versions.size() - 1, versions.size());
    }

    /** Describes how a new schema violates this level, given an earlier schema of the same type. */
    List<String> problems(ParsedSchema next, ParsedSchema earlier) {
        List<String> problems = new ArrayList<>();
        if (name().startsWith("BACKWARD") || name().startsWith("FULL")) {
            next.problemsReading(earlier).forEach(each -> problems.add("the new schema cannot read it: " + each));
        }
        if (name().startsWith("FORWARD") || name().startsWith("FULL")) {
            earlier.problemsReading(next).forEach(each -> problems.add("it cannot read the new schema: " + each));
        }
        return problems;
    }
}
