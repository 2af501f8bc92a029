package dev.seedlog.sim.workload;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.sim.workload.client.ClusterWork;
import dev.seedlog.sim.workload.partition.AuditorProgram;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives the end-of-run checks access to the workload clients, including any work that the clients have not finished.
 */
public interface Clients {

    /** Describes the pending work, or returns null. */
    @Nullable String unfinished();

    /**
     * Creates a client that reads all partitions.
     *
     * @param last whether there are no more writes
     */
    AuditorProgram auditor(boolean last);

    /** The results of the operators. */
    default ClusterWork clusterWork() {
        return new ClusterWork();
    }

    /** The longest timeout of their transactions; 0 without any. */
    default long transactionTimeoutMs() {
        return 0;
    }

    /** Whether a consumer has yet to notice a truncation, or to read the records that replaced the truncated ones. */
    default boolean hasStalePositions(AuditorProgram auditor) {
        return false;
    }

    /** Compares the records that consumers have read with those of the last auditor. */
    default void compare(AuditorProgram auditor) {
    }

    /** The consumers that have not reached these end offsets. */
    List<String> missing(Map<TopicPartition, Long> ends);
}
