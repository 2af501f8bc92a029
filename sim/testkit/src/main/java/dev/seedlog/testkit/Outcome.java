package dev.seedlog.testkit;

import dev.seedlog.simjvm.Frames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run.
 *
 * @param plan its plan
 * @param failure the reason why it failed; null if it passed
 * @param endNanos the virtual time of its end
 * @param hash the hash of its trace, which has all bytes and times
 * @param faults the random faults that were injected, in words
 * @param journal its events
 * @param diagnosis the findings of the kit itself
 * @param failedAssumption the exception that has skipped the rest of the run
 */
record Outcome(FaultPlan plan, @Nullable Failure failure, long endNanos, long hash, List<String> faults,
        Journal journal, Diagnosis diagnosis, @Nullable RuntimeException failedAssumption) {

    /**
     * The reason why a run failed.
     *
     * @param text the reason in words
     * @param thrown the exception that shows where
     * @param isShrinkable whether faults may be the cause, and further runs are cheap
     */
    record Failure(String text, @Nullable Throwable thrown, boolean isShrinkable) {

        /** Failures with equal causes are the same bug. */
        String cause() {
            return thrown == null ? "" : thrown.getClass() + Frames.caller(thrown.getStackTrace());
        }
    }

    /**
     * The findings of the kit at the end of a run.
     *
     * @param stalls lines about the groups that are behind, if the run has failed
     * @param warnings the reasons why its verdict may be wrong
     */
    record Diagnosis(List<String> stalls, List<String> warnings) {
    }

    boolean failsLike(Outcome other) {
        return failure != null && other.failure != null && failure.cause().equals(other.failure.cause());
    }

    boolean repeats(Outcome other) {
        return hash == other.hash && (failure == null && other.failure == null || failsLike(other));
    }
}
