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
                        "sim.scenario.HardStoriesTest", bug.story(), "ClusterFailure")),
                Stream.of(TransactionBug.values()).map(bug -> trial(bug, bug.bug())),
                Stream.of(StoryBug.values())
                        .map(bug -> trial(bug.name(), List.of(bug.bug()), bug.testClass(), bug.story(), "Assertion")),
                Stream.of(SweepBug.values()).map(bug -> trial(bug.name(), bug.parts(), "sim.sweep.SweepTest",
                        SweepBug.STORY, "Assertion")))
                .flatMap(Function.identity());
    }

    /** The trial of a transaction bug, with any bug planted in its place. */
    static Trial trial(TransactionBug bug, Bug planted) {
        return trial(bug.name(), List.of(planted), "sim.client.KnownTransactionBugsTest", bug.story(), bug.check());
    }

    private static Trial trial(String name, List<Bug> parts, String testClass, String story, String failure) {
        return new Trial("scenarios", name, story, () -> {
            String verdict = MutantWorld.with(parts, VerdictOfStory.class)
                    .apply("dev.seedlog." + testClass + "#" + story, 0L);
            assertTrue(verdict.contains(failure),
                    verdict.isEmpty() ? "the scenario passes" : "it fails without '" + failure + "': " + verdict);
            return "the scenario fails";
        });
    }
}
