package dev.seedlog.specs.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The simulator's {@code rare-paths.txt} has exactly the rare paths and probes of the production code. Otherwise a path
 * would never be forced, or a probe that no seed hits would go unnoticed.
 */
class RarePathIdsTest {

    private static final Path KNOWN =
            Project.ROOT.resolve("sim/src/main/resources/dev/seedlog/sim/plan/rare-paths.txt");
    private static final Pattern FORCED = Pattern.compile("\\bfaults(?:\\(\\))?\\.at\\(([^)]*)\\)");
    private static final Pattern PROBE = Pattern.compile("\\bprobes(?:\\(\\))?\\.hit\\(([^;]*)\\);");
    private static final Pattern ID = Pattern.compile("\"([a-z-]+(?:\\.[a-z-]+)+)\"");

    @Test
    void theSimulatorKnowsEachRarePathOnce() throws IOException {
        assertEquals(inSources(FORCED), known("path"));
    }

    @Test
    void theSimulatorKnowsEachProbeOnce() throws IOException {
        assertEquals(inSources(PROBE), known("probe"));
    }

    @Test
    void eachLineHasAValidKind() throws IOException {
        assertEquals(List.of(), Files.readAllLines(KNOWN).stream()
                .filter(line -> !line.matches("path \\S+ expected|probe \\S+ (expected|rare|violation)")).toList());
    }

    private static List<String> known(String type) throws IOException {
        return Files.readAllLines(KNOWN).stream().map(line -> line.split(" ")).filter(words -> words[0].equals(type))
                .map(words -> words[1]).sorted().toList();
    }

    private static List<String> inSources(Pattern call) throws IOException {
        SortedSet<String> found = new TreeSet<>();
        for (Path sources : Project.folders("src/main/java", List.of("core", "net-real", "net-sim"))) {
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    collect(file, call, found);
                }
            }
        }
        return List.copyOf(found);
    }

    private static void collect(Path file, Pattern call, SortedSet<String> found) throws IOException {
        Matcher calls = call.matcher(Files.readString(file));
        while (calls.find()) {
            List<String> ids = ID.matcher(calls.group(1)).results().map(id -> id.group(1)).toList();
            assertFalse(ids.isEmpty(), () -> file + " has an id that is not words with dots: " + calls.group());
            found.addAll(ids);
        }
    }
}
