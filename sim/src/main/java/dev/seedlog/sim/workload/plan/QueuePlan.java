package dev.seedlog.sim.workload.plan;

import dev.seedlog.client.ClientSettings;
import java.util.Map;
import java.util.TreeMap;

/**
 * Describes the behavior of a share group's admin client, which reads the group's progress and sometimes resets it.
 *
 * @param client the client settings
 * @param configs the group configuration, which is set before any topic is created
 * @param resetPercent the percentage of actions that stop the share consumers in order to alter offsets, delete offsets
 *     or delete the group
 */
public record QueuePlan(ClientSettings client, String groupId, Map<String, String> configs, int resetPercent)
        implements ClientPlan {

    // The names of some settings.
    public static final String OFFSET_RESET = "share.auto.offset.reset";
    public static final String LOCK_DURATION_MS = "share.record.lock.duration.ms";
    public static final String DELIVERY_LIMIT = "share.delivery.count.limit";
    public static final String ISOLATION_LEVEL = "share.isolation.level";
    public static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    /** Copies the settings. */
    public QueuePlan {
        configs = new TreeMap<>(configs);
    }
}
