package dev.seedlog.controller.plan;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.wire.IntList;
import java.util.Map;

/**
 * The goals of a plan. Brokers that are {@linkplain Availability#isEmptied emptied} are a goal of each plan.
 *
 * @param replicationFactors the wanted replication factors, by topic id
 * @param assignments the replicas that an operator has chosen, preferred leader first
 */
public record Goals(Scope scope, Map<Uuid, Integer> replicationFactors, Map<TopicPartitionId, IntList> assignments) {
    /** The moves that the planner adds by itself. */
    public enum Scope {
        /** None. */
        NOTHING,
        /** Moves off brokers whose disks are above their limit. */
        DISKS,
        /** These, and moves for racks, counts, bytes and leaders. */
        EVERYTHING
    }
}
