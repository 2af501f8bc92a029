package dev.seedlog.registry;

import dev.seedlog.registry.RegistryException.Code;
import dev.seedlog.registry.Subjects.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Holds the configured compatibility levels, and applies them to new schemas. Not thread-safe. */
final class CompatibilityRules {

    /** Stands for the global level in place of a subject name, which cannot be empty. */
    static final String GLOBAL = "";

    private final Map<String, Compatibility> levels = new HashMap<>();

    /**
     * The result of a check.
     *
     * @param isChecked false if a comparison was necessary, but is not implemented for the schema type
     */
    record Verdict(List<String> problems, boolean isChecked) {
    }

    void reset() {
        levels.clear();
    }

    /** The level that applies to a subject. */
    Compatibility effective(String subject) {
        return levels.getOrDefault(subject, levels.getOrDefault(GLOBAL, Compatibility.BACKWARD));
    }

    /** The level that was set for this subject, which must have one. */
    Compatibility configured(String subject) {
        if (!subject.equals(GLOBAL) && !levels.containsKey(subject)) {
            throw new RegistryException(Code.COMPATIBILITY_NOT_CONFIGURED,
                    "Subject '" + subject + "' does not have subject-level compatibility configured");
        }
        return effective(subject);
    }

    void set(String subject, Compatibility level) {
        if (levels.size() >= Subjects.MAX_VERSIONS && !levels.containsKey(subject)) {
            throw new RegistryException(Code.NOT_PERMITTED, "The registry has too many subject configurations");
        }
        levels.put(subject, level);
    }

    void remove(String subject) {
        levels.remove(subject);
    }

    /** Compares a schema with those of the given versions that the subject's level concerns. */
    Verdict check(String subject, Schema schema, List<Version> versions) {
        Compatibility level = effective(subject);
        ParsedSchema parsed = schema.parse();
        List<String> problems = new ArrayList<>();
        boolean isChecked = true;
        for (Version version : level.relevant(versions)) {
            String prefix = "version " + version.number() + " (" + level + "): ";
            if (version.schema().type != schema.type) {
                problems.add(prefix + "its type is " + version.schema().type + ", not " + schema.type);
            } else if (schema.type.hasCompatibilityCheck()) {
                level.problems(parsed, version.schema().parse()).forEach(each -> problems.add(prefix + each));
            } else {
                isChecked &= version.schema().identity.equals(schema.identity);
            }
        }
        return new Verdict(problems, isChecked);
    }
}
