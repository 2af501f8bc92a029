package dev.seedlog.histories.lists;

import static java.util.Objects.requireNonNull;

import dev.seedlog.histories.HistorySituation;
import dev.seedlog.histories.HistoryViolation;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.Violations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks the appends and reads on one list, and the element order that can be inferred from the reads. */
final class ListVersions {

    /** The last value of an empty list. */
    private static final @Nullable Long NOTHING = null;

    private final Object key;
    private final Map<Long, ListTxn> writers = new HashMap<>();
    /** The transactions that read the list, by its last value. */
    private final Map<Long, Set<ListTxn>> readers = new HashMap<>();
    /** The distinct results of reads, with the first transaction that has read each. */
    private final Map<List<Long>, ListTxn> reads = new HashMap<>();
    private final Set<List<Long>> inTheirOrder = new LinkedHashSet<>();

    ListVersions(Object key) {
        this.key = key;
    }

    void appended(long value, ListTxn by) {
        writers.put(value, by);
    }

    void read(List<Long> values, ListTxn by) {
        readers.computeIfAbsent(last(values), unseen -> new LinkedHashSet<>()).add(by);
        if (reads.putIfAbsent(values, by) == null) {
            inTheirOrder.add(values);
        }
    }

    /** The transaction that appended a value. */
    @Nullable ListTxn writer(Long value) {
        return writers.get(value);
    }

    private static @Nullable Long last(List<Long> values) {
        return values.isEmpty() ? NOTHING : values.getLast();
    }

    /** Each read must be a prefix of every longer one. */
    void checkOrder(Violations violations) {
        violations.reachedIf(HistorySituation.LIST_READ_AFTER_ABORT, isReadAfterAbort());
        List<Long> before = List.of();
        for (List<Long> values : sorted()) {
            violations.reachedIf(HistorySituation.LIST_VERSIONS_READ, !before.isEmpty());
            if (!values.subList(0, Math.min(before.size(), values.size())).equals(before)) {
                ListTxn one = requireNonNull(reads.get(before));
                ListTxn other = requireNonNull(reads.get(values));
                violations.add(ListAnomaly.INCOMPATIBLE_ORDER, HistoryViolation.NO_KEY, "list " + key + " was read as "
                        + before + " and as " + values, one.invokedAt(), one.returnedAt(), other.invokedAt(),
                        other.returnedAt());
                return;
            }
            before = values;
        }
    }

    private List<List<Long>> sorted() {
        List<List<Long>> sorted = new ArrayList<>(inTheirOrder);
        sorted.sort(Comparator.comparingInt(List::size));
        return sorted;
    }

    /** Adds the edges that follow from the longest read. Values that were never read are after it. */
    void addEdges(DependencyGraph graph, List<ListTxn> transactions) {
        List<List<Long>> sorted = sorted();
        List<Long> order = new ArrayList<>(new LinkedHashSet<>(sorted.isEmpty() ? List.of()
                : sorted.getLast()));
        Map<Long, Long> previous = new HashMap<>();
        Long before = NOTHING;
        for (Long value : order) {
            previous.put(value, before);
            before = value;
        }
        Set<Long> known = new HashSet<>(order);
        for (ListTxn transaction : transactions) {
            for (Mop step : transaction.steps()) {
                if (step instanceof Mop.Append append && append.key().equals(key)) {
                    append(graph, transaction, known.contains(append.value()) ? previous.get(append.value()) : before);
                } else if (step instanceof Mop.ReadList read && read.key().equals(key) && transaction.certain()) {
                    ListTxn writer = writers.get(last(ListTxn.values(read)));
                    if (writer != null && writer.number() >= 0) {
                        graph.add(writer.number(), transaction.number(), DependencyGraph.WR);
                    }
                }
            }
        }
    }

    private void append(DependencyGraph graph, ListTxn by, @Nullable Long before) {
        ListTxn writer = before == null ? null : writers.get(before);
        if (writer != null && writer.number() >= 0) {
            graph.add(writer.number(), by.number(), DependencyGraph.WW);
        }
        for (ListTxn reader : readers.getOrDefault(before, Set.of())) {
            graph.add(reader.number(), by.number(), DependencyGraph.RW);
        }
    }

    private boolean isReadAfterAbort() {
        long lastReadAt = reads.values().stream().mapToLong(ListTxn::invokedAt).max().orElse(-1);
        return writers.values().stream().anyMatch(txn -> txn.outcome() == OpType.FAIL && txn.returnedAt() < lastReadAt);
    }
}
