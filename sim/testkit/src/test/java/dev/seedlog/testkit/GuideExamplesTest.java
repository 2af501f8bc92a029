package dev.seedlog.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each Java block in the test kit's guides must appear in {@code sim/examples}, which {@code ci/full} runs. */
class GuideExamplesTest {

    private static final Pattern JAVA_BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "specs/guides/embedded.md", "specs/guides/test.md"})
    void eachBlockIsInAnExample(String guide) throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Stream.concat(Files.walk(Path.of("../examples/src")),
                Files.walk(Path.of("../examples/quarkus/src")))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                sources.append(withoutBlanks(Files.readString(file)));
            }
        }
        List<String> blocks = JAVA_BLOCK.matcher(Files.readString(Path.of("../..", guide))).results()
                .map(block -> block.group(1))
                .toList();
        assertFalse(blocks.isEmpty());
        assertEquals(List.of(), blocks.stream().filter(block -> sources.indexOf(withoutBlanks(block)) < 0).toList());
    }

    private static String withoutBlanks(String text) {
        return text.replaceAll("\\s", "");
    }
}
