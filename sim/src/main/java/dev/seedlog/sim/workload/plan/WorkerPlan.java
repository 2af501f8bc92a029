package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.client.share.ShareConsumerSettings;
import java.util.List;

/**
 * The plan of a member of a share group.
 *
 * @param client its client settings
 * @param settings its group and its fetch settings
 * @param topics its subscription
 * @param meanLifeNanos the mean time until it leaves or crashes; 0 for never
 * @param meanWorkNanos the mean time between its rounds of acknowledgements
 * @param failPercent the share of records that it releases, rejects or renews, each
 * @param stallPercent the share of rounds before which it does nothing until its locks expire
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
