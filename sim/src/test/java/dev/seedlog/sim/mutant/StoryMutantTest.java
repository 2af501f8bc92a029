package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each scenario fails if its bug is planted. */
@EnabledIfSystemProperty(named = "seedlog.mutants", matches = "all")
class StoryMutantTest {

    @ParameterizedTest
    @EnumSource(ClusterBug.class)
    void makesItsStoryFail(ClusterBug bug) {
        assertShows("ClusterFailure", verdict(bug.bug(), "scenario.HardStoriesTest", bug.story()), bug);
    }

    @ParameterizedTest
    @EnumSource(TransactionBug.class)
    void tearsATransactionApart(TransactionBug bug) {
        assertShows("Assertion", verdict(bug.bug(), "client.KnownTransactionBugsTest", bug.story()), bug);
    }

    private static String verdict(Bug bug, String stories, String story) {
        return MutantWorld.with(bug, VerdictOfStory.class).apply("dev.seedlog.sim." + stories + "#" + story, 0L);
    }

    private static void assertShows(String failure, String verdict, Enum<?> bug) {
        assertTrue(verdict.contains(failure), () -> bug + " does not show: " + verdict);
    }
}
