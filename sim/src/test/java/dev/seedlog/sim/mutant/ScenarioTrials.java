package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Each scenario fails if its bug is planted. */
final class ScenarioTrials {

    private ScenarioTrials() {
    }

    static Stream<Trial> all() {
        return Stream.of(
                Stream.of(ClusterBug.values()).map(bug -> trial(bug.name(), List.of(bug.bug()),
                        "sim.scenario.HardScenariosTest", bug.scenario(), "ClusterFailure")),
                Stream.of(TransactionBug.values()).map(bug -> trial(bug, bug.bug())),
                Stream.of(ScenarioBug.values())
                        .map(bug -> trial(bug.name(), List.of(bug.bug()), bug.testClass(), bug.scenario(),
                                "Assertion")),
                Stream.of(SweepBug.values()).map(bug -> trial(bug.name(), bug.parts(), "sim.sweep.SweepTest",
                        SweepBug.STORY, "Assertion")))
                .flatMap(Function.identity());
    }

    /** The trial of a transaction bug, with any bug planted in its place. */
    static Trial trial(TransactionBug bug, Bug planted) {
        return trial(bug.name(), List.of(planted), "sim.client.KnownTransactionBugsTest", bug.scenario(), bug.check());
    }

    private static Trial trial(String name, List<Bug> parts, String testClass, String scenario, String failure) {
        return new Trial("scenarios", name, scenario, () -> {
            String verdict = MutantWorld.with(parts, VerdictOfScenario.class)
                    .apply("dev.seedlog." + testClass + "#" + scenario, 0L);
            assertTrue(verdict.contains(failure),
                    verdict.isEmpty() ? "the scenario passes" : "it fails without '" + failure + "': " + verdict);
            return "the scenario fails";
        });
    }
}
