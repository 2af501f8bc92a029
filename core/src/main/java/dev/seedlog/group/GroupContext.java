package dev.seedlog.group;

import dev.seedlog.machine.MachineTimers;

/** The parts of one coordinator that all types of groups share. */
public record GroupContext(GroupConfig config, GroupEnv env, GroupStore groups, MachineTimers<GroupRecord> timers,
        GroupCoordinatorMetrics metrics) {
}
