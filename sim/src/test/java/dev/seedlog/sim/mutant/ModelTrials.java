package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.seedlog.sim.model.TraceValidation;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.run.SeedRun;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The trials that replay TLC's counterexamples in the simulator, and check that trace validation rejects the runs. */
final class ModelTrials {

    private static final int MAX_NOISE_SEEDS = 200;
    /** This check would stop a run at the first wrong ELR, before any record is lost. */
    private static final Bug WITHOUT_ELR_CHECK =
            Bug.in("sim.oracle.metadata.EligibleWatch", "check/0", PlantedBugs.Nothing.class);

    private ModelTrials() {
    }

    static Stream<Trial> all() {
        return Stream.of(ModelBug.values()).flatMap(bug -> Stream.of(
                new Trial("model", bug.name(), bug.rule(), () -> findDataLoss(bug).toString()),
                new Trial("model", bug.name(), "trace-validation", () -> validateTraces(bug))));
    }

    /** Finds a noise seed with which the bug loses committed records. Every run must pass without the bug. */
    private static Found findDataLoss(ModelBug bug) throws IOException {
        String plan = Files.readString(bug.plan());
        var mutated = MutantWorld.with(List.of(bug.bug(), WITHOUT_ELR_CHECK), VerdictOfPlan.class);
        return Found.within(MAX_NOISE_SEEDS, seed -> {
            assertEquals("", new VerdictOfPlan().apply(plan, seed), "noise seed " + seed + " fails without the bug");
            String verdict = mutated.apply(plan, seed);
            System.out.println("noise seed " + seed + " " + verdict);
            return verdict.contains("lost-write") || verdict.contains("replicas-differ") ? verdict : "";
        });
    }

    private static String validateTraces(ModelBug bug) throws IOException, ReflectiveOperationException {
        Plan plan = PlanFile.read(bug.plan()).plan().withNoiseSeed(findDataLoss(bug).seed());
        Path directory = Files.createDirectories(Path.of("../target/tla"));
        Path file = directory.resolve(bug.plan().getFileName());
        Files.writeString(file, PlanFile.of(new Run(plan, SeedRun.run(plan))).text());
        String[] arguments = {file.toString()};
        @SuppressWarnings("unchecked")
        var mutated = (ToIntFunction<String[]>) MutantWorld
                .load(List.of(bug.bug(), WITHOUT_ELR_CHECK), TraceValidation.class).getConstructor().newInstance();
        // Trials run in parallel processes, but trace validation always uses the same directory.
        try (FileChannel lockFile = FileChannel.open(directory.resolve("traces.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            lockFile.lock();
            assertEquals(0, new TraceValidation().applyAsInt(arguments), "a trace is rejected without the bug");
            assertNotEquals(0, mutated.applyAsInt(arguments), "all traces are accepted with the bug");
        }
        return "rejected with the bug and accepted without it (noise seed " + plan.noiseSeed() + ")";
    }

    /** Runs a plan's text with a noise seed and the classes of its own class loader. Returns the violation kinds. */
    public static final class VerdictOfPlan implements BiFunction<String, Long, String> {
        @Override
        public String apply(String plan, Long noiseSeed) {
            return SeedRun.run(PlanFile.parse(plan).plan().withNoiseSeed(noiseSeed)).violations().stream()
                    .map(Violation::kind).distinct().sorted().collect(Collectors.joining(", "));
        }
    }
}
