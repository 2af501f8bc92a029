package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.share.ShareConsumerSettings;
import java.util.List;

/**
 * Describes the behavior of a share group member in a workload.
 *
 * @param client its client settings
 * @param settings its group and its fetch settings
 * @param topics its subscription
 * @param meanLifeNanos the mean time until it leaves or crashes; 0 for never
 * @param meanWorkNanos the mean time between its rounds of acknowledgements
 * @param failPercent the percentage of records that the member releases; the same percentage applies to rejecting and
 *     to renewing
 * @param stallPercent the percentage of rounds before which the member stalls until its locks expire
 */
public record WorkerPlan(ClientSettings client, ShareConsumerSettings settings, List<String> topics, long meanLifeNanos,
        long meanWorkNanos, int failPercent, int stallPercent) implements ClientPlan {

    /** Copies the list. */
    public WorkerPlan {
        topics = List.copyOf(topics);
    }

    public String groupId() {
        return settings.groupId();
    }
}
