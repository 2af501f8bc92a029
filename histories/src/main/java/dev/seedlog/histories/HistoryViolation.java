package dev.seedlog.histories;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A violated guarantee found in an operation history.
 *
 * @param anomaly the anomaly name, following Jepsen where possible
 * @param key the affected partition or register, or {@link #NO_KEY}
 * @param what a description in one sentence
 * @param operations the sorted indexes of the history entries that demonstrate the violation
 * @param order for a register that is not linearizable, the longest valid operation order; null for other anomalies
 */
public record HistoryViolation(String anomaly, int key, String what, List<Long> operations,
        @Nullable ValidOrder order) {

    /** No single key is affected. */
    public static final int NO_KEY = -1;

    /** Sorts the indexes and removes duplicates. */
    public HistoryViolation {
        operations = operations.stream().filter(index -> index >= 0 && index < Long.MAX_VALUE).sorted().distinct()
                .toList();
    }

    /** The index of the last entry that shows it, or -1. */
    public long shownAt() {
        return operations.isEmpty() ? -1 : operations.getLast();
    }
}
