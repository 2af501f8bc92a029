package dev.seedlog.controller.plan;

import java.util.List;

/**
 * The result of the {@link Planner}.
 *
 * @param moves the planned reassignments, most urgent first; at most one per partition
 * @param brokers the load of each broker before and after the reassignments, by id
 */
public record ReassignmentPlan(List<Move> moves, List<Obstacle> obstacles, List<BrokerChange> brokers) {
    /**
     * The load of a broker.
     *
     * @param leaders the partitions of which it is the preferred leader
     */
    public record Load(int replicas, int leaders, long sizeBytes) {
    }

    /** A broker's load before and after the plan. Both values treat running reassignments as complete. */
    public record BrokerChange(BrokerCapacity broker, Load before, Load after) {
    }

    /** The total number of bytes that the reassignments copy. */
    public long copiedBytes() {
        return moves.stream().mapToLong(Move::copiedBytes).sum();
    }
}
