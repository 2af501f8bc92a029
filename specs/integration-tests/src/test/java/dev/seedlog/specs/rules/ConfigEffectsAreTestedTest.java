package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each implemented setting has a test in specs/testing/config-effects.tsv, which changes it and observes the effect.
 */
class ConfigEffectsAreTestedTest {

    private static final Path TABLE = Project.ROOT.resolve("specs/testing/config-effects.tsv");
    private static final List<ConfigDefinition> ALL = List.of(ConfigDefinition.BROKER, ConfigDefinition.TOPIC,
            ConfigDefinition.GROUP, ConfigDefinition.CLIENT_METRICS);

    /** The tests by scope and key. */
    private static Map<String, String> table() throws IOException {
        Map<String, String> tests = new TreeMap<>();
        for (String line : Files.readAllLines(TABLE)) {
            if (!line.startsWith("#")) {
                String[] columns = line.split("\t");
                assertEquals(4, columns.length, line);
                assertEquals(null, tests.put(columns[0] + " " + columns[1], columns[2]), line);
            }
        }
        return tests;
    }

    @Test
    void eachImplementedKeyHasATestAndNoOtherHas() throws IOException {
        TreeSet<String> implemented = new TreeSet<>();
        for (ConfigDefinition definition : ALL) {
            for (ConfigKey key : definition.keys()) {
                if (key.implemented()) {
                    implemented.add(key.scope().name().toLowerCase(Locale.ROOT).replace('_', '-') + " " + key.name());
                }
            }
        }
        assertEquals(implemented, new TreeSet<>(table().keySet()));
    }

    @Test
    void eachTestExistsAndNamesItsKey() throws IOException {
        for (Map.Entry<String, String> row : table().entrySet()) {
            String[] test = row.getValue().split("\\.");
            assertTrue(TestSources.testsOf(test[0]).contains(test[1]), () -> "there is no " + row.getValue());
            String key = row.getKey().substring(row.getKey().indexOf(' ') + 1);
            assertTrue(isNamedBeside(TestSources.fileOf(test[0]), key), () -> row.getValue() + " does not set " + key);
        }
    }

    @Test
    void theClassWhereASettingActsNamesItsKey() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("core", "net-real", "net-real/cli")) {
            try (Stream<Path> all = Files.walk(Project.ROOT.resolve(module).resolve("src/main/java"))) {
                all.forEach(sources::add);
            }
        }
        for (String line : Files.readAllLines(TABLE)) {
            if (!line.startsWith("#")) {
                String[] columns = line.split("\t");
                boolean isNamed = false;
                for (Path source : sources) {
                    isNamed |= source.endsWith(columns[3] + ".java") && Files.readString(source).contains(columns[1]);
                }
                assertTrue(isNamed, () -> columns[3] + " does not name " + columns[1]);
            }
        }
    }

    /** Whether the test, or a shared class of its package, names the key. */
    private static boolean isNamedBeside(Path test, String key) throws IOException {
        if (Files.readString(test).contains(key)) {
            return true;
        }
        try (Stream<Path> others = Files.list(test.getParent())) {
            for (Path other : others.filter(each -> !each.getFileName().toString().endsWith("Test.java")
                    && each.toString().endsWith(".java")).toList()) {
                if (Files.readString(other).contains(key)) {
                    return true;
                }
            }
        }
        return false;
    }
}
