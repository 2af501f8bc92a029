package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link TestSources} recognizes each kind of test method, and no other method. */
class TestSourcesTest {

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
