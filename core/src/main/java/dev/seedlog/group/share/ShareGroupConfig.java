package dev.seedlog.group.share;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.group.DynamicGroupConfig;
import dev.seedlog.group.modern.ModernGroupConfig;

/**
 * Share group settings. A group can override each of the following broker defaults, within the given bounds, by setting
 * a group config of the same name without the "group." prefix:
 *
 * <ul>
 * <li>{@code group.share.session.timeout.ms}, from {@code group.share.min.session.timeout.ms} to
 *     {@code group.share.max.session.timeout.ms};
 * <li>{@code group.share.heartbeat.interval.ms}, from {@code group.share.min.heartbeat.interval.ms} to
 *     {@code group.share.max.heartbeat.interval.ms};
 * <li>{@code group.share.assignment.interval.ms}, from {@code group.share.min.assignment.interval.ms} to
 *     {@code group.share.max.assignment.interval.ms}.
 * </ul>
 * {@code group.share.max.size} is the same for all groups.
 */
final class ShareGroupConfig extends ModernGroupConfig {

    ShareGroupConfig(DynamicGroupConfig settings) {
        super(settings, ShareGroup.TYPE_NAME);
    }

    /**
     * {@code group.share.initialize.retry.interval.ms}: the wait for the result of a {@link StateChange}, and the
     * initial interval between verifications of a group's state.
     */
    int stateChangeTimeoutMs() {
        return settings().broker().getInt(BrokerConfigKeys.GROUP_SHARE_INITIALIZE_RETRY_INTERVAL_MS);
    }
}
