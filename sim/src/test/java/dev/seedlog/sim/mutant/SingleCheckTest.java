package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each check is necessary: in some run with a bug, no other check fails. If others always fail with it, it must be
 * among them.
 */
@EnabledIfSystemProperty(named = "seedlog.mutants", matches = "all")
class SingleCheckTest {

    private static final int MAX_SEEDS = 1_000;

    @ParameterizedTest
    @EnumSource(CheckBug.class)
    void thisCheckAloneFindsItsBug(CheckBug bug) {
        BiFunction<String, Long, String> world = MutantWorld.with(bug.bug());
        Found found = Found.first(seed -> bug.mayShow(seed) ? only(bug.check(), world.apply(bug.faults(), seed)) : "",
                1, MAX_SEEDS);
        assertNotEquals("", found.verdict(), "in each run something else than " + bug.check() + " finds " + bug
                + ", or nothing does");
        assertEquals("", found.verdictWithoutBug(bug.faults()), "also without " + bug);
    }

    @ParameterizedTest
    @EnumSource(SharedCheckBug.class)
    void thisCheckIsAmongThoseThatFindItsBug(SharedCheckBug bug) {
        BiFunction<String, Long, String> world = MutantWorld.with(bug.bug());
        Found found = Found.first(seed -> bug.mayShow(seed) ? among(bug.check(), world.apply(bug.faults(), seed)) : "",
                1, MAX_SEEDS);
        assertNotEquals("", found.verdict(), "in no run " + bug.check() + " finds " + bug);
        assertEquals("", found.verdictWithoutBug(bug.faults()), "also without " + bug);
    }

    /** The verdict if it contains this check. */
    private static String among(String check, String verdict) {
        List<String> kinds = List.of(verdict.substring(verdict.indexOf(':') + 1).trim().split(", "));
        return kinds.contains(check) ? verdict : "";
    }

    /** The verdict if it contains only this check. */
    private static String only(String check, String verdict) {
        return verdict.endsWith(": " + check) ? verdict : "";
    }
}
