package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A search for the name of a top-level class finds one file, among the sources and tests of all modules. */
class ClassNamesAreUniqueTest {

    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    @Test
    void noTwoTopLevelClassesOfTheBuildHaveOneName() throws IOException {
        List<Path> files = new ArrayList<>();
        for (MatchResult module : MODULE.matcher(Files.readString(Project.ROOT.resolve("pom.xml"))).results()
                .toList()) {
            Path sources = Project.ROOT.resolve(module.group(1)).resolve("src");
            if (Files.isDirectory(sources)) {
                try (Stream<Path> all = Files.walk(sources)) {
                    all.map(Project.ROOT::relativize).forEach(files::add);
                }
            }
        }
        assertTrue(files.stream().anyMatch(file -> file.endsWith("PartitionLog.java")), "the sources were not found");
        assertEquals(Map.of(), duplicatesIn(files), "give one of the classes a name that says how it differs");
    }

    @Test
    void onlyClassesCountAsDuplicates() {
        List<Path> files = Stream.of("a/Link.java", "b/Link.java", "b/Other.java", "a/package-info.java",
                "b/package-info.java", "a/notes.txt", "b/notes.txt").map(Path::of).toList();
        assertEquals(Map.of("Link.java", files.subList(0, 2)), duplicatesIn(files));
    }

    private static Map<String, List<Path>> duplicatesIn(List<Path> files) {
        Map<String, List<Path>> byName = files.stream()
                .filter(file -> file.getFileName().toString().matches("\\w+\\.java"))
                .collect(Collectors.groupingBy(file -> file.getFileName().toString(), TreeMap::new,
                        Collectors.toList()));
        byName.values().removeIf(sameName -> sameName.size() == 1);
        return byName;
    }
}
