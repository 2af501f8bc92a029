package dev.seedlog.sim.workload.client;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.workload.plan.ClientPlan;
import java.util.Map;

/** A consumer or a group member, which must reach the end of its partitions after the last write. */
public interface ReadingProgram {

    ClientPlan plan();

    /** The positions of its partitions; -1 if unknown. */
    Map<TopicPartition, Long> positions();

    /** Whether it is in a stable group, or needs none. */
    default boolean stable() {
        return true;
    }
}
