package dev.seedlog.sim.mutant;

import java.util.concurrent.Callable;

/**
 * One test of a planted bug. See specs/testing/mutants.md.
 *
 * @param part the name of its suite, for {@code ci/sim/mutants.sh}
 * @param bug the name of the bug
 * @param finder the check, fault or scenario that must find it, as one word
 * @param run returns how the bug was found, or throws an {@link AssertionError}
 */
record Trial(String part, String bug, String finder, Callable<String> run) {

    /** The three words that select this trial. */
    String name() {
        return part + " " + bug + " " + finder;
    }
}
