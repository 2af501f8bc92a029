package dev.seedlog.group;

import dev.seedlog.machine.StateMachineTimers;

/** The components that all group types share within one group coordinator. */
public record GroupContext(GroupConfig config, GroupEnv env, GroupStore groups, StateMachineTimers<GroupRecord> timers,
        GroupCoordinatorMetrics metrics) {
}
