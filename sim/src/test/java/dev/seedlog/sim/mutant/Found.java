package dev.seedlog.sim.mutant;

import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A seed that shows a bug. A search begins at the system property {@code seedlog.mutants.from}, or at 1.
 *
 * @param seed the seed
 * @param verdict the kinds of its violations
 */
record Found(long seed, String verdict) {

    private static final long FROM = Long.getLong("seedlog.mutants.from", 1);
    private static final long REMEMBERED = Long.getLong("seedlog.mutants.remembered", 0);

    /** The first of some seeds for which a world returns a verdict that is not empty. */
    static Optional<Found> first(LongFunction<String> world, int maxSeeds) {
        for (long seed = FROM; seed < FROM + maxSeeds; seed++) {
            String verdict = world.apply(seed);
            if (!verdict.isEmpty()) {
                return Optional.of(new Found(seed, verdict));
            }
        }
        return Optional.empty();
    }

    /** The same, but tries the remembered seed first, and fails the trial if no seed shows the bug. */
    static Found within(int maxSeeds, LongFunction<String> world) {
        String verdict = REMEMBERED >= FROM && REMEMBERED < FROM + maxSeeds ? world.apply(REMEMBERED) : "";
        if (!verdict.isEmpty()) {
            return new Found(REMEMBERED, verdict);
        }
        return first(world, maxSeeds).orElseThrow(() -> new AssertionError("not found in " + maxSeeds + " seeds"));
    }

    @Override
    public String toString() {
        return "seed " + seed + " " + verdict;
    }
}
