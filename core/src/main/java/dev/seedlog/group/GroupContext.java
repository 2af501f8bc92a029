package dev.seedlog.group;

import dev.seedlog.machine.StateMachineTimers;

/** The components of one group coordinator that all group types share. */
public record GroupContext(GroupConfig config, GroupEnv env, GroupStore groups, StateMachineTimers<GroupRecord> timers,
        GroupCoordinatorMetrics metrics) {
}
