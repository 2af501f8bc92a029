package dev.seedlog.group.consumer.assignor;

/** Limits a search by its steps, so that the result does not depend on the machine. */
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
