package dev.seedlog.sim.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.seedlog.sim.report.Verdict;
import dev.seedlog.sim.run.SeedRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each plan in specs/regressions once showed a bug, and passes now. Those in its folder open are only read. */
class RegressionPlansTest {

    private static final Path FOLDER = Path.of("../specs/regressions");
    private static final int NOISE_SEEDS = 3;

    static List<Path> fixedPlans() throws IOException {
        return plansIn(FOLDER);
    }

    @ParameterizedTest
    @MethodSource("fixedPlans")
    void aFixedPlanPasses(Path file) throws IOException {
        assertPasses(file, 1);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("fixedPlans")
    void aFixedPlanPassesWithOtherTimings(Path file) throws IOException {
        assertPasses(file, NOISE_SEEDS);
    }

    private static void assertPasses(Path file, int noiseSeeds) throws IOException {
        Run run = Replay.of(PlanFile.read(file), SeedRun::run, noiseSeeds).run();

        StringWriter narrative = new StringWriter();
        RunSummary.print(new PrintWriter(narrative), run);
        assertEquals(Verdict.OK, run.result().verdict(), file + " fails again:\n" + narrative);
    }

    @Test
    void eachOpenPlanNamesItsViolation() throws IOException {
        for (Path file : plansIn(FOLDER.resolve("open"))) {
            assertNotNull(PlanFile.read(file).violation(), file.toString());
        }
    }

    private static List<Path> plansIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".edn")).sorted().toList();
        }
    }
}
