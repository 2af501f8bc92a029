package dev.seedlog.sim.workload.client;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.workload.plan.ClientPlan;
import java.util.Map;

/**
 * A workload client (a standalone consumer or a group member) that must read its partitions to the end after producers
 * have stopped.
 */
public interface ReadingProgram {

    ClientPlan plan();

    /** The positions of its partitions; -1 if unknown. */
    Map<TopicPartition, Long> positions();

    /** Whether it is in a stable group, or needs none. */
    default boolean stable() {
        return true;
    }
}
