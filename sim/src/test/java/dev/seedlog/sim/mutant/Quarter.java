package dev.seedlog.sim.mutant;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Selects the planted bugs of a run. All of them take a quarter of an hour, so CI runs every fourth one. The sources
 * decide where it begins.
 */
final class Quarter {

    /** 0 to 3; empty for all bugs. */
    private static final String CHOSEN = System.getProperty("seedlog.mutants.quarter", "");

    private Quarter() {
    }

    /** Skips the test of a bug in another quarter. */
    static void assumeHas(Enum<?> bug) {
        assumeTrue(CHOSEN.isEmpty() || bug.ordinal() % 4 == Integer.parseInt(CHOSEN), "another quarter has " + bug);
    }
}
