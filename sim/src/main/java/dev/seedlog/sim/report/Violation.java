package dev.seedlog.sim.report;

import dev.seedlog.histories.Finding;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.ValidOrder;
import dev.seedlog.histories.check.HistoryChecker;
import dev.seedlog.histories.edn.HistoryWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A violation, perhaps with many occurrences.
 *
 * @param kind the name of the anomaly, as in Jepsen if it exists there
 * @param subject the partition or group, or an empty string
 * @param what the description in one line, with names and counts
 * @param fromNanos the virtual time of the first operation that shows it
 * @param nanos the virtual time of the first occurrence
 * @param operations the client operations that show it, in order and in EDN; or the lines of a stack trace
 * @param calls the same client operations as events of a timeline
 * @param order the longest valid order of a register that is not linearizable; null for other anomalies
 */
public record Violation(String kind, String subject, String what, long fromNanos, long nanos,
        List<String> operations, List<Event> calls, @Nullable ValidOrder order) {

    private static final int MAX_OPERATIONS = 10;

    /** Copies the lists. */
    public Violation {
        operations = List.copyOf(operations);
        calls = List.copyOf(calls);
    }

    /** A violation that no client operation shows. */
    public Violation(String kind, String subject, String what, long fromNanos, long nanos, List<String> operations) {
        this(kind, subject, what, fromNanos, nanos, operations, List.of(), null);
    }

    /** A violation without a partition or group. */
    public Violation(String kind, String what, long nanos, List<String> operations) {
        this(kind, "", what, nanos, nanos, operations);
    }

    /** The violations that the {@code check} command finds in a history: one of each kind first, the earliest first. */
    public static List<Violation> findIn(List<Op> history) {
        HistoryChecker checker = new HistoryChecker();
        history.forEach(checker::accept);
        return checker.finish().findings().stream().map(finding -> of(finding, finding.earliest().operations().stream()
                .limit(MAX_OPERATIONS).map(index -> history.get(index.intValue())).toList())).toList();
    }

    /**
     * A violation in a history.
     *
     * @param operations the operations of its first occurrence
     */
    public static Violation of(Finding finding, List<Op> operations) {
        return new Violation(finding.anomaly(), finding.subject(), finding.text(),
                operations.stream().mapToLong(Op::timeNanos).min().orElse(0),
                operations.stream().mapToLong(Op::timeNanos).max().orElse(0),
                operations.stream().map(op -> HistoryWriter.text(op).strip()).toList(),
                operations.stream().filter(op -> !op.isNemesis()).limit(MAX_OPERATIONS).map(new Calls(finding)::event)
                        .toList(),
                finding.earliest().order());
    }
}
