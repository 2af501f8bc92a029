package dev.seedlog.histories;

import java.util.LinkedHashMap;
import java.util.Map;

/** Counts how often each {@link Situation} was reached. Not thread-safe. */
public final class SituationCounts {

    /** Each count is an array of one element, so that counting a record allocates nothing. */
    private final Map<Situation, long[]> counts = new LinkedHashMap<>();

    /** Adds to the count of a situation. */
    public void add(Situation situation, long times) {
        counts.computeIfAbsent(situation, unseen -> new long[1])[0] += times;
    }

    /** Adds all counts of another instance. */
    public void addAll(SituationCounts other) {
        other.counts.forEach((situation, count) -> add(situation, count[0]));
    }

    /** How often a situation was reached. */
    public long get(Situation situation) {
        long[] count = counts.get(situation);
        return count == null ? 0 : count[0];
    }
}
