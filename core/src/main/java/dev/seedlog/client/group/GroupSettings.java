package dev.seedlog.client.group;

import org.jspecify.annotations.Nullable;

/**
 * The settings of a group member.
 *
 * @param groupId {@code group.id}
 * @param instanceId {@code group.instance.id} of a static member
 * @param sessionTimeoutMs {@code session.timeout.ms}
 * @param rebalanceTimeoutMs time limit for a member to join again ({@code max.poll.interval.ms})
 * @param heartbeatIntervalMs {@code heartbeat.interval.ms}
 * @param protocol the assignor
 * @param fromEarliest whether to begin at the earliest record without a committed offset ({@code auto.offset.reset})
 * @param autoCommitIntervalMs {@code auto.commit.interval.ms}; it also commits before each rebalance; 0 disables both
 */
public record GroupSettings(String groupId, @Nullable String instanceId, int sessionTimeoutMs, int rebalanceTimeoutMs,
        int heartbeatIntervalMs, GroupProtocol protocol, boolean fromEarliest,
        int autoCommitIntervalMs) {
}
