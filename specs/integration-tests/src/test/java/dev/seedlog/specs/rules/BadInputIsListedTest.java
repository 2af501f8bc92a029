package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** specs/testing/bad-input.md names existing tests, and all test classes that only test bad input. */
class BadInputIsListedTest {

    private static final Path TABLE = Project.ROOT.resolve("specs/testing/bad-input.md");
    private static final List<String> ONLY_ABOUT_BAD_INPUT = List.of("BadInputTest", "CorruptDirectoryTest",
            "RejectionsTest");
    private static final Pattern METHOD = Pattern.compile("`(\\w+Test)\\.(\\w+)`");
    private static final Pattern CHECK = Pattern.compile("`(ci/[\\w./-]+): ([^`]+)`");

    @Test
    void eachTestOfTheTableIsThere() throws IOException {
        String table = Files.readString(TABLE);
        int found = 0;
        for (Matcher named = METHOD.matcher(table); named.find(); found++) {
            assertTrue(TestSources.testsOf(named.group(1)).contains(named.group(2)), named.group());
        }
        for (Matcher named = CHECK.matcher(table); named.find(); found++) {
            assertTrue(Files.readString(Project.ROOT.resolve(named.group(1))).contains("# " + named.group(2) + "\n"),
                    named.group());
        }
        assertTrue(found > 30, "the table was not read: " + found);
    }

    @Test
    void eachLineHasATest() throws IOException {
        List<String> lines = Files.readAllLines(TABLE).stream().filter(line -> line.startsWith("| ")).toList();
        assertEquals(List.of(), lines.stream().filter(line -> !line.endsWith("| tests |")
                && !METHOD.matcher(line).find() && !CHECK.matcher(line).find()).toList());
    }

    @Test
    void allTestsOfBadInputAreInTheTable() throws IOException {
        String table = Files.readString(TABLE);
        for (String type : ONLY_ABOUT_BAD_INPUT) {
            for (String test : TestSources.testsOf(type)) {
                assertTrue(table.contains("`" + type + "." + test + "`"), type + "." + test);
            }
        }
    }

    @Test
    void findsOnlyTestMethods(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("ATest.java"), """
                class ATest {
                    @BeforeEach
                    void prepare() { }
                    @Test
                    void one() { assertTrue(true); }
                    private void helper() { }
                    @ParameterizedTest
                    @ValueSource(strings = {"a", "b"})
                    void two(String each) { }
                    @Property(tries = 10)
                    void three(@ForAll("x") int each) { }
                }
                """);
        assertEquals(Set.of("one", "two", "three"), TestSources.testsIn(file));
    }
}
