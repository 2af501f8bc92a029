package dev.seedlog.group.modern;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.GroupConfigKey;
import dev.seedlog.group.DynamicGroupConfig;

/**
 * The settings that consumer, share and streams groups each define under their own prefix, such as
 * {@code group.consumer.session.timeout.ms}. A group can override the timeouts and intervals within the broker's
 * limits.
 */
public class ModernGroupConfig {

    private final DynamicGroupConfig settings;
    private final GroupConfigKey sessionTimeoutMs;
    private final GroupConfigKey heartbeatIntervalMs;
    private final GroupConfigKey assignmentIntervalMs;
    private final ConfigKey maxSize;

    protected ModernGroupConfig(DynamicGroupConfig settings, String typeName) {
        this.settings = settings;
        sessionTimeoutMs = GroupConfigKey.of(typeName + ".session.timeout.ms");
        heartbeatIntervalMs = GroupConfigKey.of(typeName + ".heartbeat.interval.ms");
        assignmentIntervalMs = GroupConfigKey.of(typeName + ".assignment.interval.ms");
        maxSize = ConfigDefinition.BROKER.key("group." + typeName + ".max.size");
    }

    protected final DynamicGroupConfig settings() {
        return settings;
    }

    public final int sessionTimeoutMs(String groupId) {
        return settings.of(groupId, sessionTimeoutMs);
    }

    public final int heartbeatIntervalMs(String groupId) {
        return settings.of(groupId, heartbeatIntervalMs);
    }

    public final int assignmentIntervalMs(String groupId) {
        return settings.of(groupId, assignmentIntervalMs);
    }

    public final int maxSize() {
        return settings.broker().getInt(maxSize);
    }
}
