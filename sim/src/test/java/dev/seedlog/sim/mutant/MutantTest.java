package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every planted bug is found from any first seed, with one of its known symptoms. */
@EnabledIfSystemProperty(named = "seedlog.mutants", matches = "all")
class MutantTest {

    private static final List<Long> BEGINNINGS = List.of(1L, 100_000L, 7_000_000L);
    /** The number of first seeds; all if it is not set. */
    private static final int RANGES = Integer.getInteger("seedlog.mutants.ranges", BEGINNINGS.size());

    @ParameterizedTest
    @EnumSource(Mutant.class)
    void isFoundFromEveryFirstSeed(Mutant mutant) {
        BiFunction<String, Long, String> world = MutantWorld.with(mutant.bug());
        for (long from : BEGINNINGS.subList(0, RANGES)) {
            Found found = Found.first(
                    seed -> mutant.mayShow(seed) ? world.apply(VerdictOfSeed.ALL, seed) : "", from, mutant.maxSeeds());
            assertTrue(mutant.explains(found.verdict()), mutant + " from seed " + from + " on: " + found);
            assertEquals("", found.verdictWithoutBug(VerdictOfSeed.ALL), "also without " + mutant);
        }
    }
}
