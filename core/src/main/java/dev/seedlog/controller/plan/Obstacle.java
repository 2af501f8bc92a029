package dev.seedlog.controller.plan;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.metadata.ReassignmentReason;
import org.jspecify.annotations.Nullable;

/**
 * Explains why the reassignment planner cannot meet a goal, such as draining a broker.
 *
 * @param partition null if the obstacle concerns a whole broker
 * @param brokerId the broker that a replica should leave. For a REQUESTED goal, this is the destination broker instead;
 *     for a REPLICATION_FACTOR goal, it is -1
 */
public record Obstacle(ReassignmentReason goal, @Nullable TopicPartition partition, int brokerId, Cause cause) {
    /** Why a replica cannot be reassigned. */
    public enum Cause {
        /** No replica can be copied, because the partition has no leader. */
        NO_LEADER,
        /** A reassignment is in progress. */
        REASSIGNING,
        /** There is no {@linkplain Availability#OPEN open} broker that does not already host the partition. */
        NO_BROKER,
        /** The open brokers are in racks that have the partition already. */
        LOSES_RACK,
        /** The suitable brokers are at the limit of their disks or replicas. */
        NO_SPACE
    }

    /** The partition or the broker, such as {@code orders-3} or {@code broker 2}. */
    public String subject() {
        return partition == null ? "broker " + brokerId : partition.toString();
    }

    /** The reason, as the rest of a sentence that begins with the {@link #subject}. */
    public String reason() {
        String limits = " below seedlog.balancer.max.disk.percent and seedlog.broker.max.replicas";
        if (partition == null) {
            return "is too full, and no other broker has capacity for its replicas" + limits;
        }
        boolean isChosen = goal == ReassignmentReason.REQUESTED;
        return switch (goal) {
            case EVACUATION -> "cannot leave broker " + brokerId;
            case REQUESTED -> "cannot move to broker " + brokerId;
            default -> "cannot change its replication factor";
        } + ", because " + switch (cause) {
            case NO_LEADER -> "it has no leader to copy from";
            case REASSIGNING -> "another reassignment is in progress";
            case NO_BROKER -> (isChosen ? "that broker is" : "all brokers without a replica of it are")
                    + " down, cordoned, in maintenance or being removed";
            case LOSES_RACK -> "it would span fewer racks: all available brokers are in racks that already have"
                    + " a replica";
            case NO_SPACE -> (isChosen ? "that broker has no capacity" : "no suitable broker has capacity") + limits;
        };
    }
}
