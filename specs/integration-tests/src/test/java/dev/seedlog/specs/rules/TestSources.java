package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sources of the tests of all modules, for tables that name tests. */
final class TestSources {

    /** The annotation of a test, the annotations after it, and the name of the method. */
    private static final Pattern TEST = Pattern.compile(
            "@(?:Test|ParameterizedTest|Property)\\b(?:';'|[^;{}]|\\{[^}]*\\})*?\\bvoid (\\w+)\\(");
    /** A table of cases may contain braces and semicolons, which would end the annotations. */
    private static final Pattern TEXT_BLOCK = Pattern.compile("\"\"\".*?\"\"\"", Pattern.DOTALL);

    private static final Map<String, List<Path>> FILES_BY_NAME = listFiles();

    private TestSources() {
    }

    /** The tests in the only class of this name. */
    static Set<String> testsOf(String type) throws IOException {
        return testsIn(fileOf(type));
    }

    /** The source of the only class of this name. */
    static Path fileOf(String type) {
        List<Path> files = FILES_BY_NAME.getOrDefault(type + ".java", List.of());
        assertEquals(1, files.size(), () -> "sources of " + type + ": " + files);
        return files.get(0);
    }

    private static Map<String, List<Path>> listFiles() {
        List<Path> files = new ArrayList<>();
        List<String> modules = new ArrayList<>(ModuleRule.MODULES);
        modules.add("specs/integration-tests");
        for (Path sources : Project.folders("src/test/java", modules)) {
            try (Stream<Path> all = Files.walk(sources)) {
                all.forEach(files::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files.stream().collect(Collectors.groupingBy(file -> file.getFileName().toString()));
    }

    static Set<String> testsIn(Path file) throws IOException {
        Set<String> tests = new TreeSet<>();
        for (Matcher test = TEST.matcher(TEXT_BLOCK.matcher(Files.readString(file)).replaceAll("")); test.find();) {
            tests.add(test.group(1));
        }
        return tests;
    }
}
