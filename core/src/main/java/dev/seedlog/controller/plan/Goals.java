package dev.seedlog.controller.plan;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.IntList;
import java.util.Map;

/**
 * The goals that a reassignment plan should meet. Draining the brokers that
 * {@linkplain Availability#isEmptied must be emptied} is always an implicit goal.
 *
 * @param replicationFactors the wanted replication factors, by topic id
 * @param assignments the replicas that an operator has chosen, preferred leader first
 */
public record Goals(Scope scope, Map<Uuid, Integer> replicationFactors, Map<TopicPartitionId, IntList> assignments) {
    /** Which reassignments the planner adds beyond explicit requests. */
    public enum Scope {
        /** None. */
        NOTHING,
        /** Reassignments away from brokers that exceed their disk usage limit. */
        DISKS,
        /** As DISKS, plus reassignments that balance racks, replica counts, disk usage and leaders. */
        EVERYTHING
    }
}
