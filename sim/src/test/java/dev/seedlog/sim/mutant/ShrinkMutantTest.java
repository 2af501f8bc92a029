package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.sim.draw.Plan;
import dev.seedlog.sim.draw.SwarmDraw;
import dev.seedlog.sim.replay.PlanFile;
import dev.seedlog.sim.replay.PlanSize;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.replay.Shrinker;
import dev.seedlog.sim.run.SeedRun;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The first seed that shows a planted bug shrinks to a small plan, which correct code passes. */
@EnabledIfSystemProperty(named = "seedlog.mutants", matches = "all")
class ShrinkMutantTest {

    private static final int MAX_FAULTS = 4;
    private static final int MAX_CLIENTS = 3;

    /**
     * Runs a seed with the classes of its own class loader. Returns the file of its shrunk plan, or "" if it passes.
     */
    public static final class ShrunkSeed implements BiFunction<String, Long, String> {
        @Override
        public String apply(String faults, Long seed) {
            Plan plan = SwarmDraw.draw(seed);
            Run run = new Run(plan, SeedRun.run(plan));
            return run.firstViolation().isEmpty() ? ""
                    : PlanFile.of(new Shrinker(run, SeedRun::run, (best, runs) -> true).shrink()).text();
        }
    }

    @Test
    void anEarlyAcknowledgementShrinksToAFewFaultsAndClients() {
        Mutant mutant = Mutant.ACKNOWLEDGED_TOO_EARLY;
        BiFunction<String, Long, String> world = MutantWorld.with(mutant.bug(), ShrunkSeed.class);

        Found found = Found.first(seed -> world.apply(VerdictOfSeed.ALL, seed), 1, mutant.maxSeeds());

        assertFalse(found.verdict().isEmpty(), mutant + " was not found");
        PlanFile shrunk = PlanFile.parse(found.verdict());
        PlanSize size = PlanSize.of(shrunk.plan());
        assertTrue(mutant.explains(shrunk.violation()), shrunk.violation());
        assertTrue(size.faults() <= MAX_FAULTS && size.clients() <= MAX_CLIENTS, size.toString());
        assertEquals(List.of(), SeedRun.run(shrunk.plan()).violations(), "also without " + mutant);
    }
}
