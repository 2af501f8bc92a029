package dev.seedlog.histories.share;

import dev.seedlog.histories.F;
import dev.seedlog.histories.Op;

/**
 * Bounds how fast a broker's clock can run relative to the history's timestamps. A broker measures acquisition locks
 * with its own clock, so a fast clock expires them early.
 *
 * <p>Injected drift lasts until {@code :heal}. The {@code :stop-clock-drift} entry does not reset the clock rate.
 */
final class ClockDrift {

    private static final F START = F.of("start-clock-drift");
    private static final int NATURAL_DRIFT_PERCENT = 1;
    /** The limit of the {@code clock-drift} fault. */
    private static final int INJECTED_DRIFT_PERCENT = 20;

    /** The time of the first injected drift. */
    private long startNanos = Long.MAX_VALUE;
    /** The time at which the last injected drift was healed. */
    private long endNanos = Long.MAX_VALUE;

    void onNemesis(Op op) {
        if (op.f().equals(START)) {
            startNanos = Math.min(startNanos, op.timeNanos());
            endNanos = Long.MAX_VALUE;
        } else if (op.f().equals(F.HEAL)) {
            endNanos = Math.min(endNanos, op.timeNanos());
        }
    }

    /** Returns the longest duration that a broker can have measured between two timestamps of the history. */
    long maxElapsedNanos(long fromNanos, long toNanos) {
        long elapsedNanos = toNanos - fromNanos;
        long driftingNanos = Math.max(0, Math.min(toNanos, endNanos) - Math.max(fromNanos, startNanos));
        return elapsedNanos + (elapsedNanos * NATURAL_DRIFT_PERCENT + driftingNanos * INJECTED_DRIFT_PERCENT) / 100;
    }
}
