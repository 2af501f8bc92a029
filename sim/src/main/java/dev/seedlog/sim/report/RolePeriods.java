package dev.seedlog.sim.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks the periods in which each node held a role, such as being a replica of a partition. A fault on a node is
 * relevant to the role only if it occurred during such a period.
 */
final class RolePeriods {

    private record Period(String node, long fromNanos, long toNanos) {
    }

    private final List<Period> ended = new ArrayList<>();
    private final Map<String, Long> sinceNanos = new HashMap<>();

    /** A node has the role from now on, unless it has it already. */
    void add(String node, long nanos) {
        sinceNanos.putIfAbsent(node, nanos);
    }

    /** Exactly these nodes have the role from now on. */
    void set(Collection<String> nodes, long nanos) {
        sinceNanos.forEach((node, since) -> {
            if (!nodes.contains(node)) {
                ended.add(new Period(node, since, nanos));
            }
        });
        sinceNanos.keySet().retainAll(nodes);
        nodes.forEach(node -> add(node, nanos));
    }

    /** Whether a node had the role at a time. */
    boolean has(String node, long nanos) {
        return sinceNanos.getOrDefault(node, Long.MAX_VALUE) <= nanos || ended.stream()
                .anyMatch(period -> period.node.equals(node) && period.fromNanos <= nanos && nanos <= period.toNanos);
    }
}
