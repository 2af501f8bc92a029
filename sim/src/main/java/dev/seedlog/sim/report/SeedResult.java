package dev.seedlog.sim.report;

import java.util.List;

/**
 * The result of a simulation run.
 *
 * @param seed the seed
 * @param verdict the verdict
 * @param virtualNanos the virtual time at the end
 * @param events the number of events
 * @param trace the hash of the trace
 * @param coverage the coverage counters, and the faults that had no effect
 * @param violations the violations
 * @param timelines the events that explain the violations
 */
public record SeedResult(long seed, Verdict verdict, long virtualNanos, long events, TraceMark trace,
        Coverage coverage, List<Violation> violations, List<Excerpt> timelines) {

    /** A result without a timeline. */
    public SeedResult(long seed, Verdict verdict, long virtualNanos, long events, TraceMark trace, Totals totals,
            List<Violation> violations) {
        this(seed, verdict, virtualNanos, events, trace, new Coverage(totals, List.of()), violations, List.of());
    }

    /**
     * The hash of a trace.
     *
     * @param hex the hash at the end
     * @param checkpoints the intermediate hashes
     */
    public record TraceMark(String hex, long[] checkpoints) {
    }

    /**
     * The parts of its plan that a run has exercised.
     *
     * @param totals the counts
     * @param missedFaults the faults that were skipped or had no effect, in the order of the plan
     */
    public record Coverage(Totals totals, List<MissedFault> missedFaults) {
    }

    /** The counts. */
    public Totals totals() {
        return coverage.totals();
    }

    /** The faults that were skipped or hit nothing. */
    public List<MissedFault> missedFaults() {
        return coverage.missedFaults();
    }

    /** This result with another verdict. */
    public SeedResult evaluated(Verdict other, List<Violation> why) {
        return new SeedResult(seed, other, virtualNanos, events, trace, coverage, List.copyOf(why), timelines);
    }
}
