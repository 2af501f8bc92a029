package dev.seedlog.group.streams;

import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.modern.ModernGroupConfig;
import java.util.List;

/**
 * Streams group settings. A group can override each of the following broker defaults, within the given bounds, by
 * setting a group config of the same name without the "group." prefix:
 *
 * <ul>
 * <li>{@code group.streams.session.timeout.ms}, from {@code group.streams.min.session.timeout.ms} to
 *     {@code group.streams.max.session.timeout.ms};
 * <li>{@code group.streams.heartbeat.interval.ms}, from {@code group.streams.min.heartbeat.interval.ms} to
 *     {@code group.streams.max.heartbeat.interval.ms};
 * <li>{@code group.streams.assignment.interval.ms}, from {@code group.streams.min.assignment.interval.ms} to
 *     {@code group.streams.max.assignment.interval.ms};
 * <li>{@code group.streams.num.standby.replicas}, up to {@code group.streams.max.standby.replicas};
 * <li>{@code group.streams.task.offset.interval.ms}, from {@code group.streams.min.task.offset.interval.ms};
 * <li>{@code group.streams.acceptable.recovery.lag};
 * <li>{@code group.streams.rack.aware.assignment.tags};
 * <li>{@code group.streams.initial.rebalance.delay.ms}.
 * </ul>
 * {@code group.streams.max.size} is the same for all groups.
 */
final class StreamsGroupConfig extends ModernGroupConfig {

    private static final GroupConfigKey STANDBY_REPLICAS = GroupConfigKey.of("streams.num.standby.replicas");
    private static final GroupConfigKey INITIAL_DELAY_MS = GroupConfigKey.of("streams.initial.rebalance.delay.ms");
    private static final GroupConfigKey TASK_OFFSET_INTERVAL_MS = GroupConfigKey.of("streams.task.offset.interval.ms");
    private static final GroupConfigKey RECOVERY_LAG = GroupConfigKey.of("streams.acceptable.recovery.lag");
    private static final GroupConfigKey REQUIRED_TAGS = GroupConfigKey.of("streams.rack.aware.assignment.tags");

    StreamsGroupConfig(DynamicGroupConfig settings) {
        super(settings, StreamsGroup.TYPE_NAME);
    }

    int standbyReplicas(String groupId) {
        return settings().of(groupId, STANDBY_REPLICAS);
    }

    int initialDelayMs(String groupId) {
        return settings().of(groupId, INITIAL_DELAY_MS);
    }

    int taskOffsetIntervalMs(String groupId) {
        return settings().of(groupId, TASK_OFFSET_INTERVAL_MS);
    }

    long acceptableRecoveryLag(String groupId) {
        return (Long) settings().valueOf(groupId, RECOVERY_LAG);
    }

    /** The keys of the client tags that each member should have. */
    List<String> requiredTags(String groupId) {
        return ((List<?>) settings().valueOf(groupId, REQUIRED_TAGS)).stream().map(String::valueOf).toList();
    }
}
