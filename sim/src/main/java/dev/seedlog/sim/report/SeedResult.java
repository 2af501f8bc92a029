package dev.seedlog.sim.report;

import java.util.List;

/**
 * The result of a run.
 *
 * @param seed the seed
 * @param verdict the verdict
 * @param virtualNanos the virtual time at the end
 * @param events the number of events
 * @param trace the hash of the trace
 * @param totals the counts
 * @param violations the violations
 * @param timelines the events that explain them
 */
public record SeedResult(long seed, Verdict verdict, long virtualNanos, long events, TraceMark trace, Totals totals,
        List<Violation> violations, List<Excerpt> timelines) {

    /** A result without a timeline. */
    public SeedResult(long seed, Verdict verdict, long virtualNanos, long events, TraceMark trace, Totals totals,
            List<Violation> violations) {
        this(seed, verdict, virtualNanos, events, trace, totals, violations, List.of());
    }

    /**
     * The hash of a trace.
     *
     * @param hex the hash at the end
     * @param checkpoints the hashes on the way
     */
    public record TraceMark(String hex, long[] checkpoints) {
    }

    /** This result with another verdict. */
    public SeedResult judged(Verdict other, List<Violation> why) {
        return new SeedResult(seed, other, virtualNanos, events, trace, totals, List.copyOf(why), timelines);
    }
}
