package dev.seedlog.histories.lists;

import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.Violations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks that a transaction's reads are consistent with the transaction's own operations, and with the transactions
 * that appended the values read.
 */
final class ReadCheck {

    private final Violations violations;
    private final Function<Object, ListVersions> lists;

    ReadCheck(Violations violations, Function<Object, ListVersions> lists) {
        this.violations = violations;
        this.lists = lists;
    }

    /**
     * The list contents that a transaction must read. If the start of the list is unknown, only the expected suffix.
     */
    private record Expected(boolean whole, List<Long> values) {

        Expected with(long value) {
            List<Long> more = new ArrayList<>(values);
            more.add(value);
            return new Expected(whole, more);
        }

        boolean fits(List<Long> read) {
            int from = read.size() - values.size();
            return from >= 0 && (!whole || from == 0) && read.subList(from, read.size()).equals(values);
        }
    }

    /** Checks a transaction that took effect. */
    void check(ListTxn transaction) {
        Map<Object, Expected> expected = new HashMap<>();
        Map<Object, Set<Long>> seen = new HashMap<>();
        for (Mop step : transaction.steps()) {
            if (step instanceof Mop.Append append) {
                expected.merge(append.key(), new Expected(false, List.of(append.value())),
                        (known, one) -> known.with(append.value()));
                if (seen.getOrDefault(append.key(), Set.of()).contains(append.value())) {
                    report(ListAnomaly.FUTURE_READ, transaction, "value " + append.value() + " of list "
                            + append.key() + " was read before the same transaction appended it", transaction);
                }
            } else if (step instanceof Mop.ReadList read) {
                List<Long> values = ListTxn.values(read);
                Expected known = expected.put(read.key(), new Expected(true, values));
                if (known != null && !known.fits(values)) {
                    report(ListAnomaly.INTERNAL, transaction, "list " + read.key() + " was read as " + values
                            + ", but must " + (known.whole ? "be " : "end with ") + known.values, transaction);
                }
                seen.computeIfAbsent(read.key(), unseen -> new HashSet<>()).addAll(values);
                checkWriters(transaction, read.key(), values);
            }
        }
    }

    private void checkWriters(ListTxn reader, Object key, List<Long> values) {
        if (new HashSet<>(values).size() < values.size()) {
            report(ListAnomaly.DUPLICATE_ELEMENTS, reader, "list " + key + " has a value twice: " + values, reader);
        }
        ListVersions list = lists.apply(key);
        for (Long value : values) {
            ListTxn writer = list.writer(value);
            if (writer == null) {
                report(ListAnomaly.UNWRITTEN, reader, "value " + value + " of list " + key
                        + " was read, but never appended", reader);
            } else if (writer.outcome() == OpType.FAIL) {
                report(ListAnomaly.G1A, reader, "value " + value + " of list " + key + " was read, but was aborted",
                        writer);
            }
        }
        ListTxn writer = values.isEmpty() ? null : list.writer(values.getLast());
        violations.reachedIf(HistorySituation.LIST_MULTIPLE_APPENDS_READ,
                writer != null
                        && writer != reader
                        && values.size() > 1
                        && list.writer(values.get(values.size() - 2)) == writer);
        if (writer != null && writer != reader && !isLast(writer, key, values.getLast())) {
            report(ListAnomaly.G1B, reader, "list " + key + " was read up to value " + values.getLast()
                    + ", but the transaction that appended that value appended more afterwards", writer);
        }
    }

    private static boolean isLast(ListTxn writer, Object key, long value) {
        long last = value;
        for (Mop step : writer.steps()) {
            if (step instanceof Mop.Append append && append.key().equals(key)) {
                last = append.value();
            }
        }
        return last == value;
    }

    private void report(String anomaly, ListTxn one, String what, ListTxn other) {
        violations.add(anomaly, HistoryViolation.NO_KEY, what, one.invokedAt(), one.returnedAt(), other.invokedAt(),
                other.returnedAt());
    }
}
