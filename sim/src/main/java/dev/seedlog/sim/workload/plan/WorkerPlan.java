package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.share.ShareConsumerSettings;
import java.util.List;

/**
 * Describes the behavior of a share group member in a workload.
 *
 * @param client the client settings
 * @param settings the member's share group and fetch settings
 * @param topics the subscribed topics
 * @param meanLifeNanos the mean time until the member leaves or crashes; 0 for never
 * @param meanWorkNanos the mean time between acknowledgement rounds
 * @param failPercent the percentage of records that the member releases; the same percentage applies to rejecting and
 *     to renewing
 * @param stallPercent the percentage of rounds before which the member stalls until its acquisition locks expire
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
