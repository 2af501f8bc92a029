package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.fetch.FetcherSettings;
import java.util.List;

/**
 * Describes the behavior of a consumer that is not in a group.
 *
 * @param client the client settings
 * @param settings the fetch settings
 * @param topics the topics
 * @param partitionPermille the probability that the consumer reads a given partition, in thousandths
 * @param fromEarliest whether the consumer starts at the earliest offset
 * @param meanSeekNanos the mean time between seeks or assignment changes; 0 for none
 */
public record ConsumerPlan(ClientSettings client, FetcherSettings settings, List<String> topics,
        int partitionPermille, boolean fromEarliest, long meanSeekNanos) implements ClientPlan {

    /** Copies the list. */
    public ConsumerPlan {
        topics = List.copyOf(topics);
    }
}
