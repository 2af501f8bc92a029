package dev.seedlog.group.streams;

import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.modern.ModernGroupConfig;

/**
 * The settings of streams groups. A group can override these defaults under their names without "group.":
 * <ul>
 * <li>{@code group.streams.session.timeout.ms}, from {@code group.streams.min.session.timeout.ms} to
 *     {@code group.streams.max.session.timeout.ms};
 * <li>{@code group.streams.heartbeat.interval.ms}, from {@code group.streams.min.heartbeat.interval.ms} to
 *     {@code group.streams.max.heartbeat.interval.ms};
 * <li>{@code group.streams.assignment.interval.ms}, from {@code group.streams.min.assignment.interval.ms} to
 *     {@code group.streams.max.assignment.interval.ms};
 * <li>{@code group.streams.num.standby.replicas}, up to {@code group.streams.max.standby.replicas};
 * <li>{@code group.streams.initial.rebalance.delay.ms}.
 * </ul>
 * {@code group.streams.max.size} is the same for all groups.
 */
final class StreamsGroupConfig extends ModernGroupConfig {

    private static final GroupConfigKey STANDBY_REPLICAS = GroupConfigKey.of("streams.num.standby.replicas");
    private static final GroupConfigKey INITIAL_DELAY_MS = GroupConfigKey.of("streams.initial.rebalance.delay.ms");

    StreamsGroupConfig(DynamicGroupConfig settings) {
        super(settings, StreamsGroup.TYPE_NAME);
    }

    int standbyReplicas(String groupId) {
        return settings().of(groupId, STANDBY_REPLICAS);
    }

    int initialDelayMs(String groupId) {
        return settings().of(groupId, INITIAL_DELAY_MS);
    }
}
