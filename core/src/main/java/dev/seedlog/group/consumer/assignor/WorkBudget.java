package dev.seedlog.group.consumer.assignor;

/**
 * Limits an assignor's search for a better assignment by step count instead of elapsed time, so that the result does
 * not depend on the host's speed.
 */
final class WorkBudget {
    private long remaining;

    WorkBudget(long steps) {
        remaining = steps;
    }

    static WorkBudget unlimited() {
        return new WorkBudget(Long.MAX_VALUE);
    }

    void spend(int steps) {
        remaining -= steps;
    }

    boolean isExhausted() {
        return remaining <= 0;
    }
}
