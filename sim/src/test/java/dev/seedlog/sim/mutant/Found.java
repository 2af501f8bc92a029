package dev.seedlog.sim.mutant;

import java.util.function.LongFunction;

/**
 * The first seed that shows a bug.
 *
 * @param seed the seed, or the last one that was run
 * @param verdict the kinds of its violations; empty if nothing was wrong
 */
record Found(long seed, String verdict) {

    static Found first(LongFunction<String> world, long from, int max) {
        for (long seed = from; seed < from + max; seed++) {
            String verdict = world.apply(seed);
            if (!verdict.isEmpty()) {
                return new Found(seed, verdict);
            }
        }
        return new Found(from + max - 1, "");
    }

    /** The verdict on the same seed without the bug. If it is not empty, the bug was not found. */
    String verdictWithoutBug(String faults) {
        return new VerdictOfSeed().apply(faults, seed);
    }
}
