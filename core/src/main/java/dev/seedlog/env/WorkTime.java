package dev.seedlog.env;

/** Measures how long a shard works on a request, excluding the time that the request spends waiting. */
public final class WorkTime {

    private static final long UNKNOWN = -1;

    private final Clock clock;
    private final long startNanos;
    private long totalNanos = UNKNOWN;

    /** Starts to measure. */
    public WorkTime(Clock clock) {
        this.clock = clock;
        this.startNanos = clock.workNanos();
    }

    /** The shard is done with the request, or has started to wait. */
    public void stop() {
        totalNanos = clock.workNanos() - startNanos;
    }

    /** The time until {@link #stop}, or until now. */
    public long nanos() {
        return totalNanos == UNKNOWN ? clock.workNanos() - startNanos : totalNanos;
    }
}
