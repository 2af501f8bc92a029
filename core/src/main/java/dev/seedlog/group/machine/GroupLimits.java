package dev.seedlog.group.machine;

import dev.seedlog.group.GroupSizes;
import dev.seedlog.machine.StateBudget;

/**
 * The limits for the groups of each partition. Large groups only get a part of the budget, so that a few of them cannot
 * keep all other groups from starting.
 *
 * @param all the limit for all groups
 * @param large the limit for the groups above {@link GroupSizes#MAX_SMALL_BYTES}
 */
public record GroupLimits(StateBudget all, StateBudget large) {

    /** New entries may use seven eighths of the budget, so a quarter is left for new small groups. */
    private static final double PART_OF_LARGE_GROUPS = 5.0 / 8;

    /** Divides a budget. */
    public static GroupLimits of(StateBudget all) {
        return new GroupLimits(all, all.part("large-group-bytes", PART_OF_LARGE_GROUPS));
    }
}
