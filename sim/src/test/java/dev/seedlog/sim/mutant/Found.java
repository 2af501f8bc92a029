package dev.seedlog.sim.mutant;

import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The first seed that shows a bug. A search begins at the system property {@code seedlog.mutants.from}, or at 1.
 *
 * @param seed the seed
 * @param verdict the kinds of its violations
 */
record Found(long seed, String verdict) {

    private static final long FROM = Long.getLong("seedlog.mutants.from", 1);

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

    /** The same, but a search in vain fails the trial. */
    static Found within(int maxSeeds, LongFunction<String> world) {
        return first(world, maxSeeds).orElseThrow(() -> new AssertionError("not found in " + maxSeeds + " seeds"));
    }

    /** The number of seeds that the search needed, those included that it left out. */
    long seeds() {
        return seed - FROM + 1;
    }

    @Override
    public String toString() {
        return seeds() + (seeds() == 1 ? " seed" : " seeds") + " (seed " + seed + " " + verdict + ")";
    }
}
