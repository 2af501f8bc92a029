package dev.seedlog.sim.plan;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The ids of all rare paths (unusual code paths that the simulator can force) and coverage probes, as listed in {@code
 * rare-paths.txt}. With {@code --require-coverage}, a seed range must hit each id that is marked {@code expected}, but
 * need not hit those marked {@code rare}. A probe marked {@code violation} must never be hit, and is excluded here.
 */
public final class RarePaths {

    private static final String RESOURCE = "rare-paths.txt";
    private static final String PATH = "path";
    private static final String EXPECTED = "expected";
    private static final String VIOLATION = "violation";
    private static final RarePaths OF_THIS_BUILD = read();

    private final Map<String, Boolean> paths = new TreeMap<>();
    private final Map<String, Boolean> probes = new TreeMap<>();

    private RarePaths() {
    }

    /** Reads the ids of this build. */
    public static RarePaths ofThisBuild() {
        return OF_THIS_BUILD;
    }

    private static RarePaths read() {
        RarePaths all = new RarePaths();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                RarePaths.class.getResourceAsStream(RESOURCE), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ");
                if (!words[2].equals(VIOLATION)) {
                    (words[0].equals(PATH) ? all.paths : all.probes).put(words[1], words[2].equals(EXPECTED));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    /** The ids of the paths that can be forced, sorted. */
    List<String> forcible() {
        return List.copyOf(paths.keySet());
    }

    /** Paths that were never taken, and probes that were never hit. */
    public List<String> never(Map<String, Long> taken, Map<String, Long> hit) {
        return missing(taken, hit, false);
    }

    /** The missing paths and probes that a large range of seeds must have. */
    public List<String> neverThoughExpected(Map<String, Long> taken, Map<String, Long> hit) {
        return missing(taken, hit, true);
    }

    private List<String> missing(Map<String, Long> taken, Map<String, Long> hit, boolean expectedOnly) {
        List<String> missing = new ArrayList<>();
        collect(paths, taken, expectedOnly, missing);
        collect(probes, hit, expectedOnly, missing);
        return missing;
    }

    private static void collect(Map<String, Boolean> known, Map<String, Long> counted, boolean expectedOnly,
            List<String> missing) {
        known.forEach((id, expected) -> {
            if (counted.getOrDefault(id, 0L) == 0 && (expected || !expectedOnly)) {
                missing.add(id);
            }
        });
    }
}
