package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each invariant has a literal id, so that a search for the id in a log message finds the check. */
class InvariantIdsTest {

    @Test
    void allIdsInTheSourcesAreWellFormed() throws IOException {
        Map<String, Set<String>> checked = CheckedInvariants.inSources(
                Project.folders("src/main/java", List.of("core", "net-real", "net-sim", "sim")));
        assertTrue(checked.size() > 30, () -> "the sources were not read: " + checked);
    }

    @Test
    void anIdIsFoundWithAnyCondition(@TempDir Path folder) throws IOException {
        write(folder, "A", "Invariant.check(names.contains(\"a, (b\") && f(1, 2),\n    \"log-one\", \"why\");");
        write(folder, "B", "Invariant.check(x, \"log-one\", \"why\", 1, 2);\n"
                + "throw new InvariantViolation(\"log-two\", \"why\");");
        assertEquals(Map.of("log-one", Set.of("A", "B"), "log-two", Set.of("B")),
                CheckedInvariants.inSources(List.of(folder)));
    }

    @Test
    void anIdIsALiteralOfLowerCaseWords(@TempDir Path folder) throws IOException {
        for (String id : List.of("\"LOG-1\"", "\"log\"", "ID", "\"log-\" + name")) {
            write(folder, "A", "Invariant.check(holds, " + id + ", \"why\");");
            assertThrows(AssertionError.class, () -> CheckedInvariants.inSources(List.of(folder)), id);
        }
    }

    private static void write(Path folder, String type, String statement) throws IOException {
        Files.writeString(folder.resolve(type + ".java"), "class " + type + " { void f() { " + statement + " } }\n");
    }
}
