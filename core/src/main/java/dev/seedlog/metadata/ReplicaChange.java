package dev.seedlog.metadata;

import dev.seedlog.wire.IntList;
import java.util.List;

/**
 * A partition's replica list before and after a reassignment by the balancer.
 *
 * @param from the replicas before, preferred leader first
 * @param to the replicas after
 */
public record ReplicaChange(ReassignmentReason reason, IntList from, IntList to) {
    /** The change that remains while a cancellation waits to remove the added replicas. */
    public ReplicaChange cancelled() {
        return new ReplicaChange(reason, from, from);
    }

    /** Whether this change returns the partition to its original replicas. */
    public boolean isCancelled() {
        return from.equals(to);
    }

    /** The brokers that get a replica. */
    public List<Integer> added() {
        return to.stream().filter(broker -> !from.containsInt(broker)).toList();
    }

    /** The brokers that lose their replica. */
    public List<Integer> removed() {
        return from.stream().filter(broker -> !to.containsInt(broker)).toList();
    }
}
