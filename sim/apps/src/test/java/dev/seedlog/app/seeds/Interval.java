package dev.seedlog.app.seeds;

import dev.seedlog.env.RandomSource;
import java.util.concurrent.TimeUnit;

/** A repeating interval of random length. With a mean of 0 it never elapses. */
final class Interval {

    private final RandomSource random;
    private final long meanNanos;
    private long endNanos;

    Interval(RandomSource random, long meanNanos) {
        this.random = random;
        this.meanNanos = meanNanos;
        this.endNanos = System.nanoTime() + generateNanos();
    }

    /** Whether the interval has elapsed. If so, the next one begins. */
    boolean hasElapsed() {
        if (meanNanos == 0 || System.nanoTime() - endNanos < 0) {
            return false;
        }
        endNanos = System.nanoTime() + generateNanos();
        return true;
    }

    /** Sleeps for one interval. */
    void sleep() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(generateNanos());
    }

    private long generateNanos() {
        return meanNanos / 1_000 * (100 + random.nextInt(1_800));
    }
}
