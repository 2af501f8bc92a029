package dev.seedlog.sim.fault;

import org.jspecify.annotations.Nullable;

/**
 * Describes whether an injected fault had an effect. The outcome can change until the run ends, because many faults
 * wait for a trigger.
 */
@FunctionalInterface
public interface FaultOutcome {

    /** The fault has had its effect. */
    FaultOutcome HIT = () -> null;
    /** The fault needs a running process. */
    FaultOutcome DOWN = skipped("the process is down");
    /** The {@link FaultBudget} has forbidden the fault. */
    FaultOutcome OVER_BUDGET = skipped("the fault budget forbids it, because acknowledged records could be lost");

    /** The reason why the fault has had no effect so far; null if it has had one. */
    @Nullable String missReason();

    /** A fault that was not injected. */
    static FaultOutcome skipped(String reason) {
        return () -> "skipped: " + reason;
    }

    /** A fault that was injected in vain. */
    static FaultOutcome hitNothing(String reason) {
        return () -> "had no effect: " + reason;
    }

    /** A fault of which only the first step happened. */
    static FaultOutcome incomplete(String reason) {
        return () -> "incomplete: " + reason;
    }

    /** An outcome that a later event decides. */
    final class Pending implements FaultOutcome {
        private FaultOutcome current;

        Pending(FaultOutcome untilDecided) {
            this.current = untilDecided;
        }

        void set(FaultOutcome outcome) {
            current = outcome;
        }

        @Override
        public @Nullable String missReason() {
            return current.missReason();
        }
    }
}
