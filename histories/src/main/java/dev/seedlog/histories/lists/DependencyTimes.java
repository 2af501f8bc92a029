package dev.seedlog.histories.lists;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Computes the real-time ordering edges between transactions. A new transaction gets edges only from the most recently
 * completed transactions, because earlier transactions precede it transitively. Each transaction therefore has at most
 * as many incoming edges as there are clients.
 */
final class DependencyTimes {

    private record Edge(long from, long to) {
    }

    private final Set<Long> front = new LinkedHashSet<>();
    private final Map<Long, List<Long>> before = new LinkedHashMap<>();
    private final List<Edge> edges = new ArrayList<>();

    /** Starts a transaction, ordering it after all completed transactions. */
    void invoked(long transaction) {
        before.put(transaction, List.copyOf(front));
    }

    /** The transaction took effect. New transactions need no edges to those before it. */
    void returned(long transaction) {
        List<Long> all = ended(transaction);
        all.forEach(front::remove);
        front.add(transaction);
    }

    /** The outcome is unknown: the transaction may have taken effect at any time since it started, or not at all. */
    List<Long> ended(long transaction) {
        List<Long> all = before.remove(transaction);
        requireNonNull(all).forEach(from -> edges.add(new Edge(from, transaction)));
        return all;
    }

    /**
     * Adds the edges between the transactions that may have taken effect.
     *
     * @param numbers the numbers of transactions by the index of their first entry
     */
    void addEdges(DependencyGraph graph, Map<Long, Integer> numbers) {
        for (Edge edge : edges) {
            Integer to = numbers.get(edge.to);
            if (to != null) {
                graph.add(requireNonNull(numbers.get(edge.from)), to, DependencyGraph.REALTIME);
            }
        }
    }
}
