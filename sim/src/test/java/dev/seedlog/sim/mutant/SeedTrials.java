package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The trials in which consecutive seeds must find a bug. */
final class SeedTrials {

    private static final int MAX_SEEDS_OF_A_CHECK = 1_000;
    private static final int MAX_SEEDS_OF_A_FAULT = 100;
    private static final int CALM_SEEDS = 10;

    private SeedTrials() {
    }

    /** Checks that seeds with generated faults detect each bug by one of its known symptoms. */
    static Stream<Trial> withAllFaults() {
        return Stream.of(Mutant.values()).map(mutant -> new Trial("seeds", mutant.name(), "any", () -> {
            Found found = find(mutant.bug(), VerdictOfSeed.FOCUSED, mutant::mayShow, mutant.maxSeeds(), kinds -> true);
            assertTrue(mutant.explains(found.verdict()), "an unknown symptom: " + found);
            return found.toString();
        }));
    }

    /** Each check is necessary: in some run it alone finds its bug. If others always fail with it, it is among them. */
    static Stream<Trial> ofChecks() {
        Stream<Trial> alone = Stream.of(CheckBug.values()).map(bug -> new Trial("checks", bug.name(), bug.check(),
                () -> find(bug.bug(), bug.faults(), bug::mayShow, MAX_SEEDS_OF_A_CHECK,
                        List.of(bug.check())::equals).toString()));
        Stream<Trial> shared = Stream.of(SharedCheckBug.values()).map(bug -> new Trial("checks", bug.name(),
                bug.check(), () -> find(bug.bug(), bug.faults(), bug::mayShow, MAX_SEEDS_OF_A_CHECK,
                        kinds -> kinds.contains(bug.check())).toString()));
        return Stream.concat(alone, shared);
    }

    /** Each kind of fault is necessary: it alone shows a bug that seeds without faults do not show. */
    static Stream<Trial> ofFaults() {
        Stream<Trial> shown = Stream.of(FaultBug.values()).map(pair -> new Trial("faults", pair.bug().name(),
                pair.kind().id(), () -> find(pair.bug().bug(), pair.kind().id(), pair.bug()::needsFault,
                        MAX_SEEDS_OF_A_FAULT, kinds -> true).toString()));
        Stream<Trial> hidden = Stream.of(SingleFaultBug.values()).map(bug -> new Trial("faults", bug.name(),
                VerdictOfSeed.NONE, () -> {
                    BiFunction<String, Long, String> world = MutantWorld.with(bug.bug());
                    LongFunction<String> calm =
                            seed -> bug.needsFault(seed) ? world.apply(VerdictOfSeed.NONE, seed) : "";
                    Found.first(calm, CALM_SEEDS).ifPresent(found -> {
                        throw new AssertionError("it shows without faults: " + found);
                    });
                    return "hidden without faults";
                }));
        return Stream.concat(shown, hidden);
    }

    /**
     * The first seed whose violations count. It must have none without the bug. Each failed seed is printed, so the log
     * of a search in vain shows whether the bug was harmless, or had other symptoms.
     */
    private static Found find(Bug bug, String faults, LongPredicate mayShow, int maxSeeds,
            Predicate<List<String>> counts) throws IOException {
        BiFunction<String, Long, String> world = MutantWorld.with(bug);
        Found found = Found.within(maxSeeds, seed -> {
            String verdict = mayShow.test(seed) ? world.apply(faults, seed) : "";
            if (!verdict.isEmpty()) {
                System.out.println("seed " + seed + " " + verdict);
            }
            return counts.test(List.of(verdict.substring(verdict.indexOf(':') + 1).trim().split(", "))) ? verdict : "";
        });
        requirePassesWithoutBug(faults, found.seed());
        return found;
    }

    /** Many trials use the same seed. A marker file tells the later trials of a run that the seed has passed. */
    private static void requirePassesWithoutBug(String faults, long seed) throws IOException {
        String directory = System.getProperty("seedlog.mutants.passed");
        Path marker = directory == null ? null : Path.of(directory, faults + "-" + seed);
        if (marker != null && Files.exists(marker)) {
            return;
        }
        String verdict = new VerdictOfSeed().apply(faults, seed);
        assertTrue(verdict.isEmpty(), "seed " + seed + " also fails without the bug: " + verdict);
        if (marker != null) {
            Files.writeString(marker, "");
        }
    }
}
