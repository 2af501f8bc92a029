package dev.seedlog.group;

import dev.seedlog.machine.MachineTimers;

/** The components of one group coordinator that all group types share. */
public record GroupContext(GroupConfig config, GroupEnv env, GroupStore groups, MachineTimers<GroupRecord> timers,
        GroupCoordinatorMetrics metrics) {
}
