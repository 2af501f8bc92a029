package dev.seedlog.machine;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.Clock;

/** Budgets for tests of state machines. */
public final class TestBudgets {
    private TestBudgets() {
    }

    /** A budget that no test reaches. */
    public static UserBudget unlimited(Clock clock) {
        return of(Integer.MAX_VALUE, clock);
    }

    /** A budget with this limit. */
    public static UserBudget of(long maxBytes, Clock clock) {
        return of(maxBytes, 1, clock);
    }

    /** A budget whose setting is divided among so many partitions. */
    public static UserBudget of(long totalBytes, int partitions, Clock clock) {
        return new UserBudget(new StateBudget("test", BrokerConfigKeys.SEEDLOG_GROUP_STATE_MAX_BYTES, clock),
                () -> totalBytes, () -> partitions);
    }
}
